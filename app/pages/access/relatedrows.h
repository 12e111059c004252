#pragma once

#include "pages/access/accesschange.h"

#include <QWidget>

class QVBoxLayout;

namespace mdash::console {

class ActionBar;
class RowActions;
class RowsView;

/// A tab beside the main list that shows rows related to the selected object, with their actions.
class RelatedRows : public QWidget
{
    Q_OBJECT

public:
    /// @p title is the tab title. @p none is the text shown when there are no rows.
    RelatedRows(ClusterClient &client, QWidget &page, const QString &title, std::vector<Column> columns, const QString &none);

    /// `%1` in @p path is replaced by the selected id. Without `%1`, the rows are independent of the selection.
    template<class Response, class RowsOf>
    void readFrom(const QString &path, RowsOf rowsOf)
    {
        m_path = path;
        m_rowsOf = [rowsOf](const ApiResponse &response) { return parseResponse<Response>(response).map(rowsOf); };
    }
    /// Reloads the rows. @p id is 0 unless exactly one row of the main list is selected.
    virtual void showFor(qint64 id);

    [[nodiscard]] RowActions &rowActions() const { return *m_actions; }
    [[nodiscard]] RowsView &view() const { return *m_view; }

protected:
    void put(const std::vector<Row> &rows, const QString &whenEmpty);
    [[nodiscard]] QVBoxLayout &column() const { return *m_layout; }
    [[nodiscard]] ClusterClient &client() const { return m_client; }

private:
    void addRowAction(QAction *action);

    ClusterClient &m_client;
    KeyedModel m_rows;
    RowsView *m_view;
    ActionBar *m_buttons;
    RowActions *m_actions;
    QVBoxLayout *m_layout;
    QString m_none, m_path, m_requestedPath;
    std::function<Result<std::vector<Row>>(const ApiResponse &)> m_rowsOf;
};

} // namespace mdash::console
