#pragma once

#include "models/sourcekinds.h"
#include "panels/upgrade/jsontree.h"

#include <QWidget>

class QCheckBox;
class QFormLayout;

namespace mdash::console {

/// The fields of one data source, depending on its type. Secrets are write-only.
class SourceFields final : public QWidget
{
    Q_OBJECT

public:
    /// @p source is the data source as the API returns it.
    SourceFields(const JsonTree &source, const SourceType &type, QWidget *parent);

    /// Returns @p source with the user's edits applied. Everything else is kept, including values that have no field.
    [[nodiscard]] JsonTree appliedTo(JsonTree source) const;
    [[nodiscard]] bool isChanged() const { return appliedTo(JsonTree::object()) != JsonTree::object(); }
    /// Copies the input of @p other into the fields with the same key.
    void inherit(const SourceFields &other);

private:
    struct Entry
    {
        SourceSetting field;
        QWidget *widget = nullptr;
        QVariant first; // initial value
        QCheckBox *removal = nullptr; // only for a stored secret
    };

    void add(const SourceSetting &field, const JsonTree &source);
    /// The switch of the authentication method that @p field belongs to, if any.
    [[nodiscard]] const QCheckBox *switchOf(const SourceSetting &field) const;

    QFormLayout *m_form;
    std::vector<Entry> m_entries;
};

} // namespace mdash::console
