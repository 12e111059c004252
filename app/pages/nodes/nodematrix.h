#pragma once

#include "api/cluster.h"
#include "models/keyedmodel.h"

#include <QWidget>

namespace mdash::console {

class RowsView;

/// A table with a column for each node, filled cell by cell as answers come.
class NodeMatrix final : public QWidget
{
    Q_OBJECT

public:
    /// @p corner heads the rows' titles.
    NodeMatrix(QString name, QString corner, QWidget *parent);

    /// Those that are not gone, and with @p withGone all. True if they are others than before: then all rows are dropped.
    bool setNodes(const ClusterReport &cluster, bool withGone);
    [[nodiscard]] const std::vector<MemberReport> &nodes() const { return m_nodes; }
    /// Rows keep the order of their first call.
    void addRow(const QString &key, const Cell &title);
    /// Of a row or a node that is not there, nothing.
    void set(const QString &key, const QString &nodeId, const Cell &cell);
    void setAll(const QString &key, const Cell &cell);
    void removeRows(const std::function<bool(const QString &key)> &isObsolete);

private:
    void makeView();

    const QString m_name, m_corner;
    std::vector<MemberReport> m_nodes;
    std::vector<Row> m_rows;
    KeyedModel *m_model = nullptr; // its columns are fixed, so it is made anew with its view, which owns it
    RowsView *m_view = nullptr;
    int m_added = 0;
};

} // namespace mdash::console
