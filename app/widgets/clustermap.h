#pragma once

#include "api/cluster.h"
#include "models/keyedmodel.h"

#include <QWidget>

namespace mdash::console {

/// Diagram of the load balancer, the nodes and the database, from left to right, with lines for their connections.
class ClusterMap final : public QWidget
{
    Q_OBJECT

public:
    explicit ClusterMap(QWidget *parent = nullptr);

    /// @p database provides the database's state and the text below its name.
    void show(const ClusterReport &cluster, const Cell &database);
    /// Without a text in @p balancer, the map has no load balancer.
    void showBalancer(const Cell &balancer);
    using QWidget::show;
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void nodeClicked(const QString &name);

protected:
    bool event(QEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QRectF placeOfNode(std::size_t number) const;
    [[nodiscard]] bool hasBalancer() const { return !m_balancer.text.isEmpty(); }
    /// The place of a box that is centred vertically in @p column.
    [[nodiscard]] QRectF placeInColumn(int column) const;
    void describe();
    void drawLine(QPainter &painter, const QRectF &left, const QRectF &right, State state) const;
    void drawBox(QPainter &painter, const QRectF &place, State state, const QString &name, const QString &note) const;

    ClusterReport m_cluster;
    Cell m_database, m_balancer;
};

} // namespace mdash::console
