#pragma once

#include "api/cluster.h"
#include "models/keyedmodel.h"

#include <QWidget>

namespace mdash::console {

class RowsView;

/// A table with one column per node, filled cell by cell as responses arrive.
class NodeMatrix final : public QWidget
{
    Q_OBJECT

public:
    /// @p corner is the header of the row title column.
    NodeMatrix(QString name, QString corner, QWidget *parent);

    /// Sets the columns to the nodes of @p cluster. Nodes that are down are included only if @p withGone is set. If the nodes changed,
    /// drops all rows and returns true.
    bool setNodes(const ClusterReport &cluster, bool withGone);
    [[nodiscard]] const std::vector<MemberReport> &nodes() const { return m_nodes; }
    /// Rows keep the order in which they were first added.
    void addRow(const QString &key, const Cell &title);
    /// Does nothing if the row or the node does not exist.
    void set(const QString &key, const QString &nodeId, const Cell &cell);
    void setAll(const QString &key, const Cell &cell);
    void removeRows(const std::function<bool(const QString &key)> &isObsolete);

private:
    void createView();

    const QString m_name, m_corner;
    std::vector<MemberReport> m_nodes;
    std::vector<Row> m_rows;
    KeyedModel *m_model = nullptr; // owned by the view; both are recreated because a model's columns are fixed
    RowsView *m_view = nullptr;
    int m_added = 0;
};

} // namespace mdash::console
