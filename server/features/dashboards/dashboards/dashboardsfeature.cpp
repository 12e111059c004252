#include "features/dashboards/dashboards/dashboardsfeature.h"

#include "base/textfile.h"
#include "features/dashboards/dashboards/dashboardtext.h"
#include "platform/cluster/eventbus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

int versionsToKeep(const Settings &settings)
{
    return static_cast<int>(settings.integer(u"dashboards"_s, u"versions_to_keep"_s));
}

/// The configured home dashboard, or the built-in one.
std::string readHome(const QString &configured)
{
    const auto json = readTextFile(configured.isEmpty() ? u":/dashboards/home.json"_s : configured, 16).and_then(dashboardInText);
    if (json)
        return *json;
    qWarning().noquote() << "[dashboards] default_home_dashboard_path:" << configured
                         << "is not a readable dashboard; using the built-in one:" << json.error().detail;
    return configured.isEmpty() ? "{}" : readHome({});
}

DashboardSettings dashboardSettings(const Settings &settings, QuotasService &quotas)
{
    return {versionsToKeep(settings), settings.duration(u"dashboards"_s, u"min_refresh_interval"_s),
            [&quotas](const Principal &caller) { return quotas.requireRoom(caller, u"dashboard"_s); },
            settings.boolean(u"quota"_s, u"enabled"_s), settings.boolean(u"dashboards"_s, u"allow_equal_titles"_s)};
}

HomeDashboardOf chosenHome(PreferencesService &preferences)
{
    return [&preferences](const Principal &caller) {
        return preferences.effectiveFor(caller).map([](const Preferences &chosen) { return chosen.homeDashboardUid; });
    };
}

} // namespace

DashboardsNode::DashboardsNode(NodeBase &node) : home(readHome(node.settings->path(u"dashboards"_s, u"default_home_dashboard_path"_s))) {}

std::vector<PeriodicJob> DashboardsNode::jobs(NodeBase &node)
{
    return {guardedJob(u"dashboard-versions"_s, std::chrono::hours(1), [versions = versionsToKeep(*node.settings)](Database &database) {
        return DashboardsStore(database).pruneAllVersions(versions, Jobs::batchRows);
    })};
}

/// Cached dashboards are served while the database is unavailable, until a node changes them or their permissions.
void DashboardsNode::follow(EventBus &bus)
{
    for (const QString &topic : {u"session"_s, u"team"_s, u"org"_s, u"permission"_s, u"folder"_s})
        bus.subscribe(topic, [this](const ReceivedEvent &) { memory.seen.clear(); });
    bus.subscribe(u"dashboard"_s, [this](const ReceivedEvent &event) { memory.seen.forget(event.payload.section(u' ', 0, 0)); });
    bus.subscribe({}, [this](const ReceivedEvent &event) { memory.seen.noteEvent(event.id); });
    bus.onResync([this] { memory.seen.clear(); });
}

void DashboardsNode::forget()
{
    memory.bodies.clear();
    memory.seen.distrust();
}

DashboardsWorker::DashboardsWorker(WorkerBase &worker, Dependencies deps)
    : service(worker.database, deps.get<ContentWorker>().dashboards, deps.get<ContentWorker>().folders, deps.get<ContentWorker>().tree,
              deps.get<PermissionsWorker>().service, deps.get<DashboardsNode>().memory,
              dashboardSettings(*worker.node.settings, deps.get<QuotasWorker>().service)),
      importer(service), routes(service, importer, deps.get<DashboardsNode>().memory.answers,
                                chosenHome(deps.get<PreferencesWorker>().service), worker.node.subUrl(), deps.get<DashboardsNode>().home)
{}

} // namespace mdash
