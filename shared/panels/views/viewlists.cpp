#include "panels/views/viewbuilders.h"

#include <algorithm>

namespace mdash {
namespace {

constexpr double mostItems = 1000;
constexpr double usualItems = 10;

std::vector<std::string> tagsOf(const ViewInput &input)
{
    std::vector<std::string> tags;
    for (const JsonValue &tag : input.options()["tags"].elements())
        tags.push_back(input.context.replaced(tag.string()));
    return tags;
}

std::size_t limitOf(const JsonValue &given)
{
    return static_cast<std::size_t>(std::clamp(given.number(usualItems), 1.0, mostItems));
}

} // namespace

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
    body.limit = limitOf(input.options()["limit"]);
    body.tags = tagsOf(input);
    view.body = std::move(body);
}

} // namespace mdash
