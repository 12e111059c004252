// Imports dashboards and library panels.
#include "api/describedjson.h"
#include "base/try.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/api/grafanaimport/contentdestination.h"
#include "features/api/grafanaimport/importsteps.h"
#include "features/api/grafanaimport/unifiedstorage.h"
#include "features/dashboards/content/slug.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/library/libraryservice.h"
#include "panels/upgrade/dashboardforms.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Saving a dashboard creates rules from its `alert` blocks. They are paused, because Grafana either migrated these blocks long ago and
/// left them in the dashboard, or still sends notifications for them.
Result<void> pauseRulesOfPanels(Database &database, Transaction &transaction, const Principal &caller, const QString &dashboardUid)
{
    AlertRulesStore store(database);
    const auto change = TRY(store.nextChange(transaction, caller.orgId));
    auto rules = TRY(store.list(caller.orgId, {.dashboardUid = dashboardUid, .isOfPanel = true}));
    for (AlertRule &rule : rules) {
        rule.isPaused = true;
        TRY(store.update(rule, change, caller.login));
    }
    return {};
}

Result<void> saveImportedDashboard(GrafanaImportRun &run, const ImportedOrganisation &org, const ContentDestination &destination,
                                   std::string json, bool hasAlerts)
{
    Database &database = run.deps.database;
    const Principal caller = org.caller();
    SaveDashboard command{.model = std::move(json), .folderUid = destination.folderUid, .folderId = {}, .message = {}};
    command.overwrite = command.isProvisioning = true; // allows duplicate titles and ignores quotas
    command.beforeCommit = [&](Transaction &transaction, const DashboardEntry &entry) -> Result<void> {
        if (entry.version > 1)
            return skippedBecause(u"a dashboard with the same uid was created during the import"_s);
        TRY(destination.grantOn(database, org.id, SecuredObject::Kind::Dashboard, entry.id.value));
        return hasAlerts ? pauseRulesOfPanels(database, transaction, caller, entry.uid) : Result<void>();
    };
    return run.deps.dashboards.save(caller, command).map([](const SavedDashboard &) {});
}

Result<void> addImportedDashboard(GrafanaImportRun &run, const ImportedOrganisation &org, const SourceContent &content,
                                  const ContentDestination &destination, GrafanaImportSubject &subject)
{
    QString title = content.title.trimmed();
    if (title.isEmpty())
        return dashboardTitleEmpty();
    if (const auto problem = problemWithUid(content.uid))
        return skippedBecause(*problem);
    const auto document = JsonDocument::parse(content.json);
    if (!document || !document->root().isObject())
        return skippedBecause(u"its JSON cannot be parsed: "_s + (document ? UserText(u"expected an object"_s) : document.error().detail));
    const auto flat = TRY(flatDashboard(document->root(), content.json));
    const auto isFolders = TRY(hasFolderNamed(run, org.id, destination.folderUid, title));
    if (isFolders)
        title = renamedForImport(subject, content.uid);
    const bool hasAlerts = hasPanelAlerts(dashboardFormOf(document->root()).spec);
    if (hasAlerts)
        subject.changes.append(u"the legacy alerts in its panels become paused rules"_s);
    return run.write([&] {
        const auto json =
            withMembersOfObject(flat, {{"id", "null"}, {"uid", jsonOf(content.uid)}, {"title", jsonOf(title)}, {"version", "0"}});
        return saveImportedDashboard(run, org, destination, json, hasAlerts);
    });
}

Result<ImportOutcome> importDashboard(GrafanaImportRun &run, const ImportedOrganisation &org, const SourceContent &content,
                                      GrafanaImportSubject &subject)
{
    const auto present = DashboardsStore(run.deps.database).findToSave(org.id, content.uid);
    if (!present || *present)
        return present.map([](const auto &) { return ImportOutcome::Present; });
    if (!content.problem.isEmpty())
        return skippedBecause(content.problem);
    const ContentDestination destination = TRY(destinationOfContent(run, org, content, subject));
    return addImportedDashboard(run, org, content, destination, subject).map([] { return ImportOutcome::Added; });
}

Result<ImportOutcome> importLibraryElement(GrafanaImportRun &run, const ForeignRow &row, const ImportedOrganisation &org,
                                           GrafanaImportSubject &subject)
{
    LibraryStore store(run.deps.database);
    const auto present = store.count(org.id, {.uid = row.text("uid")});
    if (!present || *present > 0)
        return present.map([](qint64) { return ImportOutcome::Present; });
    const auto folder = TRY(run.usableFolder(org, run.folderUidOfRow(row)));
    const auto model = TRY(JsonDocument::parse(row.utf8("model")));
    const ImportedFolder *member = folder;
    LibraryElement element{.kind = row.integer("kind"), .folder = {.id = member ? member->id.value : 0}};
    TRY(applyLibraryDraft({.uid = row.text("uid"), .name = subject.name, .model = model.root()}, element));
    const qint64 duplicates =
        TRY(store.count(org.id, {.name = element.name, .kind = element.kind, .folderIds = std::set{element.folder.id}}));
    if (duplicates > 0)
        element.name = renamedForImport(subject, element.uid);
    TRY(run.write([&] { return store.insert(org.id, element, {}); }));
    return ImportOutcome::Added;
}

} // namespace

Result<void> importLibrary(GrafanaImportRun &run)
{
    return run.importEach({.table = "library_element", .pageSize = 100}, u"library panel"_s,
                          std::bind_front(importLibraryElement, std::ref(run)));
}

Result<void> importDashboards(GrafanaImportRun &run)
{
    std::set<std::pair<qint64, QString>> seen; // Grafana may write to both legacy and unified storage
    const auto take = [&](const SourceContent &content) -> Result<void> {
        const ImportedOrganisation *org = run.organisation(content.orgId);
        if (!org || !seen.emplace(content.orgId, content.uid).second)
            return {};
        GrafanaImportSubject subject{org->name, u"dashboard"_s, content.title};
        const auto outcome = importDashboard(run, *org, content, subject);
        return run.recordOutcome(subject, outcome);
    };
    // The query does not filter on is_folder: with that index, each page would sort all rows.
    const auto importRow = [&](const ForeignRow &row) {
        return row.boolean("is_folder") ? Result<void>() : take(contentOfSourceRow(run, row));
    };
    TRY((run.isUnified ? Result<void>() : run.source.forEach({.table = "dashboard", .pageSize = 25}, importRow)));
    return forEachUnifiedContent(run.source, false, take);
}

} // namespace mdash
