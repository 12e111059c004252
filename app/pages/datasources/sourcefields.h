#pragma once

#include "models/sourcekinds.h"
#include "panels/upgrade/jsontree.h"

#include <QWidget>

class QCheckBox;
class QFormLayout;

namespace mdash::console {

/// The fields of one data source, as its type has them. Secrets are only written.
class SourceFields final : public QWidget
{
    Q_OBJECT

public:
    /// @p source as the API answers it.
    SourceFields(const JsonTree &source, QWidget *parent);

    /// @p source with what was changed here; all else stays, also what has no field.
    [[nodiscard]] JsonTree appliedTo(JsonTree source) const;
    [[nodiscard]] bool isChanged() const { return appliedTo(JsonTree::object()) != JsonTree::object(); }
    /// Takes over what was typed into fields of the same name.
    void inherit(const SourceFields &other);

private:
    struct Entry
    {
        SourceField field;
        QWidget *widget = nullptr;
        QVariant first; // its value before anything was typed
        QCheckBox *removal = nullptr; // of a stored secret
    };

    void add(const SourceField &field, const JsonTree &source);

    QFormLayout *m_form;
    std::vector<Entry> m_entries;
};

} // namespace mdash::console
