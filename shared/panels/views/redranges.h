#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"
#include "panels/fields/viewcontext.h"

namespace mdash {

/// Adjacent red threshold steps. It includes `from` but not `to`, and has at least one of them.
struct RedRange
{
    std::optional<double> from{}, to{};
    friend bool operator==(const RedRange &, const RedRange &) = default;
};

struct RedSeries
{
    std::string name;
    Labels labels;
    std::vector<RedRange> ranges; // none if the panel hides it
};

struct QueryRedRanges
{
    std::string refId;
    std::vector<RedRange> usual{}; // also for series that appear later
    std::vector<RedSeries> series{};
    bool isTable = false; // a rule makes a series of each row

    /// The series whose ranges are not the usual ones.
    [[nodiscard]] std::vector<RedSeries> overridden() const;
};

/// Whether the panel reduces its series by `reduceOptions`.
[[nodiscard]] bool showsSingleValues(const PanelModel &panel);

/// The values that are in red threshold steps, after overrides, for each of @p refIds.
[[nodiscard]] std::vector<QueryRedRanges> redRangesOf(const PanelModel &panel, const Frames &data, const std::vector<std::string> &refIds,
                                                      const ViewContext &context, std::vector<Notice> &notices);

} // namespace mdash
