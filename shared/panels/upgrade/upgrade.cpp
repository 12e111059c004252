#include "panels/upgrade/upgrade.h"

#include "base/commontexts.h"
#include "base/utf8.h"
#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/dashboardupgrades.h"
#include "panels/upgrade/modelreader.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString libraryPanelNameInHtml(const JsonTree &panel)
{
    return fromUtf8(panel["libraryPanel"]["name"].text(panel["libraryPanel"]["uid"].text())).toHtmlEscaped();
}

void replaceWithText(JsonTree &panel, const QString &html)
{
    panel.set("type", "text").set("options", JsonTree::object({{"mode", "html"}, {"content", html.toStdString()}}));
}

/// A panel keeps its place and its repeat; all else is the library's.
void resolveLibrary(JsonTree &dashboard, const LibraryModels &library)
{
    qint64 room = 16 << 20;
    forEachPanel(dashboard, [&](JsonTree &panel) {
        if (!panel["libraryPanel"]["uid"].truthy())
            return;
        const auto found = library.find(panel["libraryPanel"]["uid"].text());
        if (found == library.end()) {
            if (!panel["type"].truthy() || panel["type"].text() == "library-panel-ref")
                replaceWithText(panel, u"The library panel \"%1\" was not found."_s.arg(libraryPanelNameInHtml(panel)));
        } else if ((room -= std::ssize(found->second)) < 0) {
            replaceWithText(
                panel, u"The library panel \"%1\" was skipped: the library panels of a dashboard are limited to 16 MiB in total."_s.arg(
                           libraryPanelNameInHtml(panel)));
        } else if (const auto document = JsonDocument::parse(found->second)) {
            JsonTree model = v2::without(JsonTree(document->root()), {"id", "repeatPanelId", "v2"});
            v2::copyMembers(panel, model,
                            {"id", "gridPos", "libraryPanel", "repeat", "repeatDirection", "maxPerRow", "repeatPanelId", "v2"});
            panel = std::move(model);
        }
    });
}

/// Without a @p library, its panels stay references.
void runUpgrades(JsonTree &dashboard, const LibraryModels *library)
{
    const JsonTree &stated = dashboard["schemaVersion"];
    const int schemaVersion = stated.isNumber() ? static_cast<int>(std::clamp<qint64>(stated.integer(), 0, 10'000)) : 0;
    resolveInputs(dashboard);
    upgradeRows(dashboard);
    resolveElements(dashboard);
    if (library)
        resolveLibrary(dashboard, *library);
    assignIds(dashboard);
    upgradeVariables(dashboard, schemaVersion);
    upgradeSettings(dashboard);
    upgradePanels(dashboard, schemaVersion);
}

} // namespace

JsonTree upgradedClassic(JsonTree dashboard)
{
    runUpgrades(dashboard, nullptr);
    forEachPanel(dashboard, [](JsonTree &panel) { panel.remove("sourceType"); });
    dashboard.set("schemaVersion", std::max<std::int64_t>(newestSchemaVersion, dashboard["schemaVersion"].integer()));
    return dashboard;
}

Result<DashboardModelPtr> upgradeDashboard(std::string_view json, const LibraryModels &library)
{
    const auto stored = JsonDocument::parse(json);
    if (!stored)
        return tl::unexpected(stored.error());
    const DashboardForm form = dashboardFormOf(stored->root());
    if (!form.spec.isObject())
        return fail(ErrorCode::InvalidInput, withLabel(u"dashboard"_s, userText("json.notObject", u"expected a JSON object"_s)));
    auto classic = form.isV2 ? v2::toClassic(v2::readSpec(form.spec), v2::Reader::Engine) : v2::Converted{JsonTree(form.spec), {}, {}};
    classic.dashboard.set("uid", form.resource["metadata"]["name"].string(form.spec["uid"].string()));
    runUpgrades(classic.dashboard, &library);

    auto document = JsonDocument::parse(classic.dashboard.json(), {.bytes = 64u << 20});
    if (!document)
        return tl::unexpected(document.error());
    auto model = std::make_shared<DashboardModel>(std::move(*document));
    model->notices = std::move(classic.lost);
    model->isV2 = form.isV2;
    readModel(*model);
    return DashboardModelPtr(std::move(model));
}

} // namespace mdash
