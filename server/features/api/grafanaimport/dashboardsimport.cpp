// Dashboards, and the library panels that they show.
#include "api/describedjson.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/content/slug.h"
#include "features/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboardsservice.h"
#include "features/library/libraryservice.h"
#include "features/takeover/contentplace.h"
#include "features/takeover/takeoversteps.h"
#include "features/takeover/unifiedstorage.h"
#include "panels/upgrade/dashboardforms.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A save makes rules of `alert` blocks. Grafana leaves those in a dashboard when it has long made rules of them, or tells by them still.
Result<void> pauseRulesOfPanels(Database &database, Transaction &transaction, const Principal &caller, const QString &dashboardUid)
{
    AlertRulesStore store(database);
    const auto change = store.nextChange(transaction, caller.orgId);
    auto rules = change.and_then([&](qint64) { return store.list(caller.orgId, {.dashboardUid = dashboardUid, .isOfPanel = true}); });
    if (!rules)
        return tl::unexpected(rules.error());
    for (AlertRule &rule : *rules) {
        rule.isPaused = true;
        if (const auto paused = store.update(rule, *change, caller.login); !paused)
            return tl::unexpected(paused.error());
    }
    return {};
}

Result<void> saveTakenDashboard(TakeoverRun &run, const TakenOrganisation &org, const ContentPlace &place, std::string json, bool hasAlerts)
{
    Database &database = run.means.database;
    const Principal caller = org.caller();
    SaveDashboard command{.model = std::move(json), .folderUid = place.folderUid, .folderId = {}, .message = {}};
    command.overwrite = command.isProvisioning = true; // titles may be equal, and quotas do not count
    command.beforeCommit = [&](Transaction &transaction, const DashboardEntry &entry) -> Result<void> {
        if (entry.version > 1)
            return leftOutBecause(u"a dashboard with its uid was made here meanwhile"_s);
        return place.grantOn(database, org.id, SecuredObject::Kind::Dashboard, entry.id.value).and_then([&] {
            return hasAlerts ? pauseRulesOfPanels(database, transaction, caller, entry.uid) : Result<void>();
        });
    };
    return run.means.dashboards.save(caller, command).map([](const SavedDashboard &) {});
}

Result<void> addTakenDashboard(TakeoverRun &run, const TakenOrganisation &org, const SourceContent &content, const ContentPlace &place,
                               TakeoverSubject &subject)
{
    QString title = content.title.trimmed();
    if (title.isEmpty())
        return dashboardTitleEmpty();
    if (const auto problem = problemWithUid(content.uid))
        return leftOutBecause(*problem);
    const auto document = JsonDocument::parse(content.json);
    if (!document || !document->root().isObject())
        return leftOutBecause(u"its JSON cannot be read: "_s + (document ? u"expected an object"_s : document.error().detail));
    const auto flat = flatDashboard(document->root(), content.json);
    const auto isFolders = flat.and_then([&](const std::string &) { return hasFolderCalled(run, org.id, place.folderUid, title); });
    if (!isFolders)
        return tl::unexpected(isFolders.error());
    if (*isFolders)
        title = renamedForTakeover(subject, content.uid);
    const bool hasAlerts = hasPanelAlerts(dashboardFormOf(document->root()).spec);
    if (hasAlerts)
        subject.changes.append(u"the legacy alerts in its panels become paused rules"_s);
    return run.write([&] {
        const auto json =
            withMembersOfObject(*flat, {{"id", "null"}, {"uid", jsonOf(content.uid)}, {"title", jsonOf(title)}, {"version", "0"}});
        return saveTakenDashboard(run, org, place, json, hasAlerts);
    });
}

Result<Taken> takeDashboard(TakeoverRun &run, const TakenOrganisation &org, const SourceContent &content, TakeoverSubject &subject)
{
    const auto present = DashboardsStore(run.means.database).findToSave(org.id, content.uid);
    if (!present || *present)
        return present.map([](const auto &) { return Taken::Present; });
    if (!content.problem.isEmpty())
        return leftOutBecause(content.problem);
    return placeOfContent(run, org, content, subject)
        .and_then([&](const ContentPlace &place) { return addTakenDashboard(run, org, content, place, subject); })
        .map([] { return Taken::Added; });
}

Result<Taken> takeLibraryElement(TakeoverRun &run, const ForeignRow &row, const TakenOrganisation &org, TakeoverSubject &subject)
{
    LibraryStore store(run.means.database);
    const auto present = store.count(org.id, {.uid = row.text("uid")});
    if (!present || *present > 0)
        return present.map([](qint64) { return Taken::Present; });
    const auto folder = run.usableFolder(org, run.folderUidOfRow(row));
    const auto model = folder.and_then([&](const TakenFolder *) { return JsonDocument::parse(row.utf8("model")); });
    if (!model)
        return tl::unexpected(model.error());
    const TakenFolder *holder = *folder;
    LibraryElement element{.kind = row.integer("kind"), .folder = {.id = holder ? holder->id.value : 0}};
    return applyLibraryDraft({.uid = row.text("uid"), .name = subject.name, .model = model->root()}, element)
        .and_then(
            [&] { return store.count(org.id, {.name = element.name, .kind = element.kind, .folderIds = std::set{element.folder.id}}); })
        .and_then([&](qint64 namesakes) {
            if (namesakes > 0)
                element.name = renamedForTakeover(subject, element.uid);
            return run.write([&] { return store.insert(org.id, element, {}); });
        })
        .map([] { return Taken::Added; });
}

} // namespace

Result<void> takeOverLibrary(TakeoverRun &run)
{
    return run.takeEach({.table = "library_element", .pageSize = 100}, u"library panel"_s,
                        std::bind_front(takeLibraryElement, std::ref(run)));
}

Result<void> takeOverDashboards(TakeoverRun &run)
{
    std::set<std::pair<qint64, QString>> seen; // Grafana may write both storages
    const auto take = [&](const SourceContent &content) -> Result<void> {
        const TakenOrganisation *org = run.organisation(content.orgId);
        if (!org || !seen.emplace(content.orgId, content.uid).second)
            return {};
        TakeoverSubject subject{org->name, u"dashboard"_s, content.title};
        const auto outcome = takeDashboard(run, *org, content, subject);
        return run.settle(subject, outcome);
    };
    // No condition on is_folder: its index would have each page sort all rows.
    const auto takeRow = [&](const ForeignRow &row) { return row.truth("is_folder") ? Result<void>() : take(contentOfTheirRow(run, row)); };
    return (run.isUnified ? Result<void>() : run.source.forEach({.table = "dashboard", .pageSize = 25}, takeRow)).and_then([&] {
        return forEachUnifiedContent(run.source, false, take);
    });
}

} // namespace mdash
