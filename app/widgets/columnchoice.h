#pragma once

#include "models/keyedmodel.h"

#include <QJsonObject>

class QMenu;
class QTreeView;

namespace mdash::console {

/// The user's column settings for a table: visibility, order, widths and sort column. Owned by the table.
class ColumnChoice final : public QObject
{
    Q_OBJECT

public:
    ColumnChoice(QTreeView &view, const std::vector<Column> &columns);

    /// The width that the user dragged the column to, or 0.
    [[nodiscard]] int width(int column) const;
    /// Adds a check box for each column.
    void addToMenu(QMenu &menu);

    /// A key that is equal for tables with the same columns, in any language.
    [[nodiscard]] QString kind() const { return m_ids.join(u','); }
    [[nodiscard]] QJsonObject state() const;
    /// Columns that the table does not have are ignored.
    void restore(const QJsonObject &state);

Q_SIGNALS:
    void changed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setShown(int column, bool isShown);
    [[nodiscard]] int columnOf(const QJsonValue &id) const;

    QTreeView &m_view;
    QStringList m_ids, m_hidden; // `m_hidden` excludes columns that the page hides
    QJsonObject m_widths; // by column id
    int m_dragged = -1;
};

} // namespace mdash::console
