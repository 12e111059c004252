#pragma once

#include "api/cluster.h"
#include "models/keyedmodel.h"

#include <QWidget>

namespace mdash::console {

/// Diagram with the nodes on the left, the database on the right, and a line for each node that is connected to it.
class ClusterMap final : public QWidget
{
    Q_OBJECT

public:
    explicit ClusterMap(QWidget *parent = nullptr);

    /// @p database provides the database's state and the text below its name.
    void show(const ClusterReport &cluster, const Cell &database);
    using QWidget::show;
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void nodeClicked(const QString &name);

protected:
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QRectF placeOfNode(std::size_t number) const;
    void drawBox(QPainter &painter, const QRectF &place, State state, const QString &name, const QString &note) const;

    ClusterReport m_cluster;
    Cell m_database;
};

} // namespace mdash::console
