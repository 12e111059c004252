#pragma once

#include "base/clock.h"
#include "base/json.h"
#include "base/timerange.h"
#include "panels/views/datachoice.h"
#include "panels/views/tablefilter.h"

#include <QTimeZone>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mdash {

inline constexpr std::size_t mostPanels = 500; // of one request

/// A panel that the page shows.
struct WantedPanel
{
    qint64 id = 0;
    std::optional<int> repeatIndex;
    int width = 640;  // pixels
    int height = 320;
    std::string etag; // of the view that the page has; or empty
    std::optional<int> frame{}; // that the viewer chose in a table
    bool allRows = false;
    std::vector<view::TableFilter> footerFilters{};

    [[nodiscard]] bool isCacheable() const { return !allRows && footerFilters.empty(); }
};

enum class QueryDestination { Explore, Rule };

/// What a page asks for: view::ViewRequest of shared/api/views/viewstream.h. A member that affects the result must be part
/// of a key in viewcache.cpp.
struct ViewRequest
{
    std::string from, to; // empty: the dashboard's own
    std::string timezone;    // empty: the dashboard's own
    std::string browserZone; // what a dashboard means that says "browser" or nothing
    std::string weekStart;   // the same of the week's first day, as preferences have it: sunday, saturday, monday
    std::map<std::string, std::vector<std::string>> variables;
    std::optional<std::vector<WantedPanel>> panels; // in order; absent: all, or those of the window
    std::optional<std::pair<double, double>> window; // width and height in pixels: only what stands in the first window
    std::map<qint64, bool> openRows;
    std::map<std::pair<qint64, std::vector<std::string>>, bool> openRowClones; // by id and values, see view::RowClone
    std::map<std::string, bool> annotationSwitches;
    std::map<std::string, std::string> tabs; // see SectionChoice
    qint64 reveal = 0;
    std::optional<int> revealedClone;
    bool everyTab = false;
    bool everyRow = false; // collapsed rows are open; not part of the HTTP API
    bool isForRecipients = false; // errors read as for a Viewer, whoever the caller is; not part of the HTTP API
    bool hasUntrustedVariables = false; // treated as a Viewer's input, whoever the caller is; not part of the HTTP API
    std::optional<std::string> cloneValues; // chooses the clone of `panels` by its values, each followed by "$"; not part of the HTTP API
    bool inspect = false;
    std::optional<DataChoice> data{}; // implies `inspect`
    std::optional<QueryDestination> exportTo{}; // implies `inspect`
    bool panelsOnly = false;
    bool reuse = false;
    std::optional<TimePoint> now; // with reuse, or the moment of the page that a snapshot or an image repeats
    bool stages = false;
    std::optional<TimeRange> loadedRange; // for variables that refresh only on dashboard load; absent: the present range
    qint64 shownVersion = 0; // this and the following: see view::ShownState
    std::map<std::string, std::vector<std::string>> shownVariables;
    std::vector<std::string> changedVariables;
    bool hasTimeChanged = false;
    std::string compareWith{};
    std::string rounded{}; // names the ends of a locked range that followed the clock: `from`, `to` or both
    Millis variablesAge{0}; // in no key, because a view with older options is not shared
};

/// Fails with InvalidInput that names the member, what it is and what was expected; at most 500 panels.
[[nodiscard]] Result<ViewRequest> readViewRequest(const JsonValue &json);

/// Reads the member or parameter `now`, in Unix milliseconds. Fails with InvalidInput.
[[nodiscard]] Result<std::optional<TimePoint>> readViewMoment(const JsonValue &now);

/// The zone named @p name: an IANA name, "utc", or "" and "browser", which are UTC where nobody says better.
/// Fails with InvalidInput.
[[nodiscard]] Result<QTimeZone> zoneNamed(std::string_view name);

} // namespace mdash
