#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/dashboards/content/slug.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/datasources/queries/querymodel.h"
#include "features/grafanaimport/contentchanges.h"
#include "features/grafanaimport/importsteps.h"
#include "features/grafanaimport/unifiedstorage.h"
#include "panels/upgrade/dashboardforms.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString importedDashboardKind = u"dashboard"_s;

/// Saving a dashboard creates rules from its `alert` blocks. They are paused, because Grafana either migrated these blocks long ago and
/// left them in the dashboard, or still sends notifications for them.
Result<void> pauseRulesOfPanels(Database &database, Transaction &transaction, const Principal &caller, const QString &dashboardUid)
{
    AlertRulesStore store(database);
    const auto change = TRY(store.nextChange(transaction, caller.orgId));
    auto rules = TRY(store.list(caller.orgId, {.dashboardUid = dashboardUid, .isOfPanel = true}));
    for (AlertRule &rule : rules)
        rule.isPaused = true;
    return store.updateEach(rules, change, caller.login);
}

/// A dashboard as it is saved and compared.
struct DashboardText
{
    std::string json; // with the id and version of a new one
    bool hasAlerts = false;
};

Result<DashboardText> dashboardTextOf(const std::string &stored, const QString &uid, const QString &title)
{
    const auto document = JsonDocument::parse(stored);
    if (!document || !document->root().isObject())
        return skippedBecause(u"its JSON cannot be parsed: "_s + (document ? UserText(u"expected an object"_s) : document.error().detail));
    const auto flat = TRY(flatDashboard(document->root(), stored));
    return DashboardText{withMembersOfObject(flat, {{"id", "null"}, {"uid", jsonOf(uid)}, {"title", jsonOf(title)}, {"version", "0"}}),
                         hasPanelAlerts(dashboardFormOf(document->root()).spec)};
}

class DashboardImporter
{
public:
    DashboardImporter(GrafanaImportRun &run, const ImportedOrganisation &org, QString uid, GrafanaImportSubject &subject)
        : m_run(run), m_org(org), m_uid(std::move(uid)), m_subject(subject)
    {}
    Result<ImportOutcome> import(const SourceContent &content);
    /// With `--update`, moves it to the trash.
    Result<void> compareDeleted();

private:
    using LastStep = std::function<Result<void>(const DashboardEntry &)>;
    Result<std::optional<DashboardRecord>> find() { return m_store.findToSave(m_org.id, m_uid); }
    Result<DashboardEntry> entry();
    Result<DashboardText> ownText(const DashboardEntry &entry);
    Result<ComparedValue> ours();
    Result<void> save(const DashboardText &text, const QString &folderUid, const LastStep &last = {}, int firstVersion = 1);
    Result<std::vector<ImportedVersion>> earlierVersions(const SourceContent &content);
    Result<void> add(const SourceContent &content, const ContentDestination &destination, DashboardText text);
    Result<void> compare(const DashboardText &text, const ContentDestination &destination, Presence presence);

    GrafanaImportRun &m_run;
    const ImportedOrganisation &m_org;
    const QString m_uid;
    GrafanaImportSubject &m_subject;
    const ImportRecordId m_id{m_org.id, importedDashboardKind, m_uid};
    DashboardsStore m_store{m_run.deps.database};
};

Result<DashboardEntry> DashboardImporter::entry()
{
    const std::optional<DashboardRecord> record = TRY(find());
    if (!record || record->isProvisioned)
        return skippedBecause(u"it is provisioned from a file here, or has just been deleted"_s);
    return record->entry;
}

Result<DashboardText> DashboardImporter::ownText(const DashboardEntry &entry)
{
    const auto data = TRY(m_store.data(entry.id, entry.version));
    return dashboardTextOf(data.value_or("{}"), m_uid, entry.title);
}

Result<ComparedValue> DashboardImporter::ours()
{
    const std::optional<DashboardRecord> record = TRY(find());
    if (!record)
        return std::nullopt;
    const DashboardText text = TRY(ownText(record->entry));
    return fromUtf8(text.json);
}

Result<void> DashboardImporter::save(const DashboardText &text, const QString &folderUid, const LastStep &last, int firstVersion)
{
    const Principal caller = m_org.caller();
    const std::optional<DashboardRecord> present = TRY(find());
    const bool pausesRules = text.hasAlerts && !(present && present->hasAlerts);
    SaveDashboard command{.model = text.json, .folderUid = folderUid, .message = u"Updated from Grafana"_s, .firstVersion = firstVersion};
    command.overwrite = command.isProvisioning = true; // allows duplicate titles and ignores quotas
    command.beforeCommit = [&](Transaction &transaction, const DashboardEntry &entry) -> Result<void> {
        if (entry.version != (present ? present->entry.version + 1 : firstVersion))
            return skippedBecause(u"a dashboard with the same uid was saved during the import"_s);
        TRY(last ? last(entry) : Result<void>());
        return pausesRules ? pauseRulesOfPanels(m_run.deps.database, transaction, caller, entry.uid) : Result<void>();
    };
    return m_run.deps.dashboards.save(caller, command).map([](const SavedDashboard &) {});
}

Result<std::vector<ImportedVersion>> DashboardImporter::earlierVersions(const SourceContent &content)
{
    constexpr qsizetype longestMessage = 500;
    std::map<int, ImportedVersion> versions; // Grafana may have a number twice
    TRY(m_run.source.forEach({"dashboard_version", {{"dashboard_id", content.id}}, "id", 25}, [&](const ForeignRow &row) {
        const int number = static_cast<int>(row.integer("version"));
        const auto text = dashboardTextOf(row.utf8("data"), m_uid, jsonOrEmpty(row.utf8("data")).root()["title"].text());
        const auto author = m_run.users.find(row.integer("created_by"));
        if (!text)
            m_subject.changes.append(u"its version %1 is left out, because it cannot be read"_s.arg(number));
        else if (number > 0 && number < content.version)
            versions[number] = {number, row.time("created").value_or(std::nullopt).value_or(0),
                                author == m_run.users.end() ? UserId() : author->second, row.text("message").left(longestMessage),
                                text->json};
        return Result<void>();
    }));
    std::vector<ImportedVersion> all;
    std::ranges::transform(versions, std::back_inserter(all), [](auto &each) { return std::move(each.second); });
    return all;
}

Result<void> DashboardImporter::add(const SourceContent &content, const ContentDestination &destination, DashboardText text)
{
    TRY(m_run.history.checkMayAdd(m_id, m_subject));
    const bool hasFolder = TRY(hasFolderNamed(m_run, m_org.id, destination.folderUid, content.title.trimmed()));
    if (hasFolder && !m_run.deps.folders.allowsEqualTitles())
        text.json = withMembersOfObject(text.json, {{"title", jsonOf(renamedForImport(m_subject, m_uid))}});
    if (text.hasAlerts)
        m_subject.changes.append(u"the legacy alerts in its panels become paused rules"_s);
    const std::vector<ImportedVersion> versions = TRY(earlierVersions(content));
    const auto complete = [&](const DashboardEntry &entry) -> Result<void> {
        for (ImportedVersion version : versions) {
            version.json =
                withMembersOfObject(version.json, {{"id", std::to_string(entry.id.value)}, {"version", std::to_string(version.version)}});
            TRY(GrafanaImportStore(m_run.deps.database).insertVersion(entry.id, version));
        }
        return destination.grantOn(m_run.deps.database, m_org.id, SecuredObject::Kind::Dashboard, entry.id.value);
    };
    return m_run.write([&] { return save(text, destination.folderUid, complete, versions.empty() ? 1 : content.version); });
}

Result<void> DashboardImporter::compare(const DashboardText &text, const ContentDestination &destination, Presence presence)
{
    const auto update = [&]() -> Result<void> {
        const DashboardEntry present = TRY(entry());
        return save(text, present.folderUid);
    };
    TRY(m_run.history.compare(
        m_subject, {.id = m_id, .presence = presence, .theirs = fromUtf8(text.json), .ours = [this] { return ours(); }, .update = update}));
    const auto findLocal = [&]() -> Result<std::optional<LocalContent>> {
        const std::optional<DashboardRecord> record = TRY(find());
        return record ? std::optional(LocalContent{SecuredObject::Kind::Dashboard, record->entry.id.value, record->entry.folderUid})
                      : std::nullopt;
    };
    const auto move = [&](const BeforeCommit &last) -> Result<void> {
        const DashboardEntry present = TRY(entry());
        const DashboardText own = TRY(ownText(present));
        return save(own, destination.folderUid, [&](const DashboardEntry &) { return last(); });
    };
    return compareAccess(m_run, m_subject, m_id, presence, destination, {findLocal, move});
}

Result<ImportOutcome> DashboardImporter::import(const SourceContent &content)
{
    const std::optional<DashboardRecord> present = TRY(find());
    if (!content.problem.isEmpty())
        return skippedBecause(content.problem);
    const ContentDestination destination = TRY(destinationOfContent(m_run, m_org, content, m_subject));
    if (content.title.trimmed().isEmpty())
        return dashboardTitleEmpty();
    if (const auto problem = problemWithUid(m_uid))
        return skippedBecause(*problem);
    const DashboardText text = TRY(dashboardTextOf(content.json, m_uid, content.title.trimmed()));
    if (!present)
        TRY(add(content, destination, text));
    const ImportOutcome outcome = present ? ImportOutcome::Present : ImportOutcome::Added;
    TRY(compare(text, destination, present && present->isProvisioned ? Presence::Foreign : presenceOf(outcome)));
    if (!m_run.history.isForeign(m_id)) {
        const std::optional<DashboardRecord> saved = TRY(find());
        m_run.dashboards[{m_org.sourceId, m_uid}] = {&m_org, saved ? saved->entry.id : DashboardId{-1}, m_uid, content.title};
    }
    return outcome;
}

Result<void> DashboardImporter::compareDeleted()
{
    const auto remove = [&] { return m_run.deps.dashboards.remove(m_org.caller(), m_uid).map([](const DashboardEntry &) {}); };
    return m_run.history.compare(m_subject, {.id = m_id, .ours = [this] { return ours(); }, .update = remove});
}

} // namespace

Result<void> importDashboards(GrafanaImportRun &run)
{
    std::set<std::pair<qint64, QString>> seen; // Grafana may write to both legacy and unified storage
    const auto take = [&](const SourceContent &content) -> Result<void> {
        const ImportedOrganisation *org = run.organisation(content.orgId);
        if (!org || !seen.emplace(content.orgId, content.uid).second)
            return {};
        GrafanaImportSubject subject{org->name, importedDashboardKind, content.title};
        const auto outcome = DashboardImporter(run, *org, content.uid, subject).import(content);
        if (!outcome && content.problem != deletedInGrafanaProblem)
            run.history.markUnreadable(content.uid);
        return run.recordOutcome(subject, outcome);
    };
    // The query does not filter on is_folder: with that index, each page would sort all rows.
    const auto importRow = [&](const ForeignRow &row) {
        const SourceContent content = contentOfSourceRow(run, row);
        run.dashboardUids[content.id] = {content.orgId, content.uid};
        if (row.text("uid").isEmpty())
            run.history.markUnreadable(importedDashboardKind); // it may be any of them
        return content.isFolder ? Result<void>() : take(content);
    };
    TRY((run.isUnified ? Result<void>() : run.source.forEach({.table = "dashboard", .pageSize = 25}, importRow)));
    TRY(forEachUnifiedContent(run.source, false, take));
    return run.forEachDeleted(run.isUnified ? "resource" : "dashboard", importedDashboardKind,
                              [&](const ImportedOrganisation &org, const ImportRecord &record) {
                                  GrafanaImportSubject subject{org.name, importedDashboardKind, record.name};
                                  return DashboardImporter(run, org, record.id.key, subject).compareDeleted();
                              });
}

} // namespace mdash
