#pragma once

#include "pages/overview/chaincolumns.h"

#include <QWidget>

namespace mdash::console {

/// Draws the chain in columns: load balancer, nodes, database, data sources and contact points. A click or an arrow key selects a box.
/// With Ctrl, a click or Space adds it to the selection. Enter or a double-click opens it, and Esc clears the selection.
class ClusterMap final : public QWidget
{
    Q_OBJECT

public:
    explicit ClusterMap(QWidget *parent = nullptr);

    void setBoxes(std::vector<ChainBox> boxes);
    [[nodiscard]] std::vector<ChainBox> selected() const;
    /// Where the box with this title is drawn. Empty if it is in a group.
    [[nodiscard]] QRectF placeOf(const QString &title) const;
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void selectionChanged();
    void opened(const mdash::console::ChainBox &box);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    struct Placed
    {
        const ChainBox *box; // in m_columns
        QRectF place;
        int column;
    };

    void arrange();
    [[nodiscard]] std::vector<Placed> placed() const;
    [[nodiscard]] bool isCurrent(const ChainBox &box) const { return box.id == m_current.id && box.kind == m_current.kind; }
    [[nodiscard]] std::optional<ChainBox> boxAt(const QPointF &point) const;
    [[nodiscard]] std::optional<ChainBox> neighbour(int key) const;
    void setCurrent(const ChainBox &box);
    void revealCurrent();
    void choose(const ChainBox &box, bool isAdded);
    void drawLines(QPainter &painter, const std::vector<Placed> &all) const;
    void drawBox(QPainter &painter, const Placed &each) const;

    std::vector<ChainBox> m_boxes;
    std::vector<ChainColumn> m_columns;
    std::set<ChainPart::Kind> m_expanded;
    QStringList m_selectedIds;
    ChainBox m_current; // has the keyboard focus
};

} // namespace mdash::console
