#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"
#include "panels/fields/viewcontext.h"

namespace mdash {

/// Adjacent red threshold steps. It includes `from` but not `to`.
class RedRange
{
public:
    /// Throws std::invalid_argument if it has neither bound.
    RedRange(std::optional<double> from, std::optional<double> to);

    [[nodiscard]] const std::optional<double> &from() const { return m_from; }
    [[nodiscard]] const std::optional<double> &to() const { return m_to; }
    friend bool operator==(const RedRange &, const RedRange &) = default;

private:
    std::optional<double> m_from, m_to;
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
