#pragma once

#include "models/keyedmodel.h"

#include <QJsonObject>

class QMenu;
class QTreeView;

namespace mdash::console {

/// What a person chose of a table's columns: which, in what order, how wide, and by which it is sorted. Belongs to the table.
class ColumnChoice final : public QObject
{
    Q_OBJECT

public:
    ColumnChoice(QTreeView &view, const std::vector<Column> &columns);

    /// To which it was dragged; 0: it was not.
    [[nodiscard]] int width(int column) const;
    /// Adds a check box for each column.
    void offerIn(QMenu &menu);

    /// The same for tables with the same columns, in any language.
    [[nodiscard]] QString kind() const { return m_ids.join(u','); }
    [[nodiscard]] QJsonObject state() const;
    /// Columns that the table does not have are left out.
    void restore(const QJsonObject &state);

Q_SIGNALS:
    void changed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setShown(int column, bool isShown);
    [[nodiscard]] int columnOf(const QJsonValue &id) const;

    QTreeView &m_view;
    QStringList m_ids, m_hidden; // not those that the page hides
    QJsonObject m_widths; // by id
    int m_dragged = -1;
};

} // namespace mdash::console
