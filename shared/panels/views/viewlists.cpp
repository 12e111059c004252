#include "panels/views/viewbuilders.h"

#include "panels/variables/interpolate.h"

#include <algorithm>
#include <array>

namespace mdash {
namespace {

constexpr double maxItems = 1000;
constexpr double defaultItems = 10;

std::vector<std::string> tagsOf(const ViewInput &input)
{
    std::vector<std::string> tags;
    for (const JsonValue &tag : input.options()["tags"].elements())
        tags.push_back(input.context.replaced(tag.string()));
    return tags;
}

std::size_t limitOf(const JsonValue &given)
{
    return static_cast<std::size_t>(std::clamp(given.number(defaultItems), 1.0, maxItems));
}

/// Legacy alerting used different state names, and its earliest versions stored them as a list.
std::vector<std::string> alertStatesIn(const JsonValue &filter)
{
    if (filter.isNull())
        return {"firing", "pending", "error"};
    static const std::map<std::string_view, std::string> words{
        {"firing", "firing"}, {"alerting", "firing"}, {"pending", "pending"}, {"normal", "normal"},
        {"ok", "normal"},     {"inactive", "normal"}, {"error", "error"},     {"execution_error", "error"},
        {"noData", "nodata"}, {"no_data", "nodata"},  {"paused", "paused"}};
    const std::vector<JsonValue> listed = filter.elements();
    std::vector<std::string> states;
    for (const auto &word : words) {
        const bool isListed = std::ranges::any_of(listed, [&](const JsonValue &each) { return each.string() == word.first; });
        if ((isListed || filter[word.first].boolean()) && std::ranges::find(states, word.second) == states.end())
            states.push_back(word.second);
    }
    return states;
}

} // namespace

void buildAlertList(const ViewInput &input, PanelView &view)
{
    constexpr std::array orders{"name", "nameDescending", "importance", "oldest", "newest"};
    const JsonValue options = input.options();
    const std::string_view matchers = options["alertInstanceLabelFilter"].string();
    view::ListBody body;
    body.of = "alerts";
    body.limit = limitOf(options["maxItems"]);
    body.query = input.context.replaced(options["alertName"].string());
    body.folderUid = options["folder"]["uid"].string();
    body.states = alertStatesIn(options["stateFilter"]);
    body.matchers = interpolateQuery(matchers, Scope(input.context.scope), QueryLanguage::PromQl).value_or(std::string(matchers));
    body.ofDashboard = options["dashboardAlerts"].boolean();
    body.order = orders[static_cast<std::size_t>(std::clamp<qint64>(options["sortOrder"].integer(1), 1, std::ssize(orders)) - 1)];
    for (const JsonValue &label : options["groupMode"].string() == "custom" ? options["groupBy"].elements() : std::vector<JsonValue>())
        body.groupBy.emplace_back(label.string());
    body.countOnly = options["viewMode"].string() == "stat";
    view.body = std::move(body);
}

void buildDashboardList(const ViewInput &input, PanelView &view)
{
    const JsonValue options = input.options();
    view::ListBody body;
    body.of = "dashboards";
    body.starred = options["showStarred"].boolean(true);
    body.recent = options["showRecentlyViewed"].boolean();
    body.found = options["showSearch"].boolean();
    body.headings = options["showHeadings"].boolean(true);
    body.keepTime = options["keepTime"].boolean();
    body.keepVariables = options["includeVars"].boolean();
    body.limit = limitOf(options["maxItems"]);
    body.query = input.context.replaced(options["query"].string());
    body.tags = tagsOf(input);
    body.folderUid = options["folderUID"].string();
    view.body = std::move(body);
}

void buildAnnotationList(const ViewInput &input, PanelView &view)
{
    view::ListBody body;
    body.of = "annotations";
    body.ofDashboard = input.options()["onlyFromThisDashboard"].boolean();
    body.keepTime = input.options()["onlyInTimeRange"].boolean();
    body.limit = limitOf(input.options()["limit"]);
    body.tags = tagsOf(input);
    view.body = std::move(body);
}

} // namespace mdash
