#pragma once

#include "base/clock.h"
#include "base/dateformats.h"
#include "base/timerange.h"
#include "frames/valueformat.h"
#include "panels/links/exploretarget.h"
#include "panels/variables/scope.h"
#include "panels/views/tablefilter.h"

#include <QTimeZone>

#include <optional>
#include <string>

namespace mdash {

class RowSink;

/// What a view is built for: one panel instance on one page. Holds references; lives as long as the call.
struct ViewContext
{
    TimeRange range;
    QTimeZone zone = QTimeZone::utc();
    TimePoint now;
    int width = 640; // pixels of the panel
    int height = 320;
    bool inspect = false;         // all points, nothing reduced
    const Scope *scope = nullptr; // variables and built-ins; nullptr: nothing is replaced
    UserText timeInfo; // words beside the title, such as "last 6 hours"
    std::optional<int> frame{}; // that the viewer chose in a table
    RowSink *allRows = nullptr; // takes the rows of a table in place of its body
    ExploreTargets exploreTargets{}; // empty: links to Explore are left out
    std::vector<view::TableFilter> footerFilters{};
    const DateFormats *dateFormats = nullptr; // null: the built-in ones
    qint64 timeShiftMs = 0;

    [[nodiscard]] FormatContext format() const { return {zone, now}; }
    /// @p text with its variables replaced by their values as shown to people.
    [[nodiscard]] std::string replaced(std::string_view text) const;
    /// @p text with its variables replaced by what data has: their values, several as `{a,b}`.
    [[nodiscard]] std::string withValues(std::string_view text) const;
};

} // namespace mdash
