#pragma once

#include "models/alertingrows.h"

#include <QWidget>

namespace mdash::console {

/// The states of a rule's instances over time, with one lane per instance and one band per state. The table beside it shows the same data
/// as text.
class StateTimeline final : public QWidget
{
    Q_OBJECT

public:
    explicit StateTimeline(QWidget *parent);

    /// @p changes is sorted newest first. @p isCut means that older changes were omitted. The timeline ends at @p now and covers @p spanMs,
    /// or all changes if that is 0.
    void setChanges(const std::vector<StateChange> &changes, bool isCut, qint64 now, qint64 spanMs);
    /// Draws a marker line at @p epochMs. 0 removes it.
    void mark(qint64 epochMs);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    struct Band
    {
        qint64 from = 0, to = 0;
        Cell state;
    };
    struct Lane
    {
        AlertLabels labels;
        QString name;
        std::vector<Band> bands; // newest first
    };

    void nameLanes();
    [[nodiscard]] int laneHeight() const;
    [[nodiscard]] QRect laneRect(std::size_t lane) const;
    [[nodiscard]] int xOf(qint64 epochMs) const;
    [[nodiscard]] QRect bandRect(std::size_t lane, const Band &band) const;
    void drawAxis(QPainter &painter) const;
    void drawBand(QPainter &painter, const QRect &place, const Cell &state) const;
    [[nodiscard]] QString tipAt(const QPoint &point) const;

    std::vector<Lane> m_lanes;
    qint64 m_from = 0, m_to = 1, m_marked = 0;
};

} // namespace mdash::console
