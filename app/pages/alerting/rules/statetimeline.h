#pragma once

#include "models/alertingrows.h"
#include "widgets/lanechart.h"

namespace mdash::console {

/// The states of a rule's instances over time, with one lane per instance and one band per state. The table beside it shows the same data
/// as text.
class StateTimeline final : public LaneChart
{
    Q_OBJECT

public:
    explicit StateTimeline(QWidget *parent);

    /// @p changes is sorted newest first. @p isCut means that older changes were omitted. The timeline ends at @p now and covers @p spanMs,
    /// or all changes if that is 0.
    void setChanges(const std::vector<StateChange> &changes, bool isCut, qint64 now, qint64 spanMs);
};

} // namespace mdash::console
