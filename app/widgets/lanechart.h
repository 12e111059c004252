#pragma once

#include "models/keyedmodel.h"

#include <QWidget>

namespace mdash::console {

/// Lanes of bands, such as the states of several things over time. It has no keyboard focus, so show the same data as text too.
class LaneChart : public QWidget
{
    Q_OBJECT

public:
    struct Band
    {
        qint64 from = 0, to = 0;
        Cell state; // the text is drawn if it fits; a band with a series has that colour
    };
    struct Lane
    {
        QString name, tip;
        std::vector<Band> bands; // a band covers those before it
    };
    enum class Axis { None, Time };

    LaneChart(Axis axis, QWidget *parent);

    /// With Axis::Time, all numbers are epoch ms.
    void setLanes(std::vector<Lane> lanes, qint64 from, qint64 to);
    [[nodiscard]] const std::vector<Lane> &lanes() const { return m_lanes; }
    /// Draws a marker line at @p epochMs. 0 removes it.
    void mark(qint64 epochMs);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QRect laneRect(std::size_t lane) const;
    [[nodiscard]] int xOf(qint64 value) const;
    [[nodiscard]] QRect bandRect(std::size_t lane, const Band &band) const;
    void drawAxis(QPainter &painter) const;
    void drawBand(QPainter &painter, const QRect &place, int uncoveredWidth, const Cell &cell) const;
    [[nodiscard]] QString tipAt(const QPoint &point) const;

    const Axis m_axis;
    std::vector<Lane> m_lanes;
    qint64 m_from = 0, m_to = 1, m_marked = 0;
    int m_nameWidth = 0; // of the widest name, with its margins
};

} // namespace mdash::console
