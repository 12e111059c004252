#include "features/api/transfer/contentimport.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/api/transfer/grantmapping.h"
#include "features/api/transfer/sourcemapping.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/dashboards/library/libraryreferences.h"
#include "model/accessdenied.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/dashboardupgrades.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A folder of the importing organisation, or its top level.
struct ImportPlace
{
    QString uid;
    PlaceAccess access;
    FolderId id{};

    /// The top level passes nothing on to folders and dashboards.
    [[nodiscard]] const PlaceAccess *inherited() const { return uid.isEmpty() ? nullptr : &access; }
};

Result<void> requireImportPermission(const PlaceAccess &access, const QString &action)
{
    return access.callerPermission >= Right::Edit ? Result<void>() : tl::unexpected(accessDenied(action));
}

Result<void> checkImportedFolders(const ContentExport &content)
{
    constexpr int maxDepth = 32; // bounds the recursion; creating a folder has a lower limit
    QHash<QString, int> depths{{QString(), 0}};
    const auto requireListed = [&](const QString &field, const QString &uid) -> Result<void> {
        if (depths.value(uid, maxDepth) < maxDepth)
            return {};
        return fail(ErrorCode::InvalidInput,
                    userText("transfer.folderNotListed",
                             u"%1 is \"%2\": expected a folder that is listed earlier and not nested too deeply"_s, field, uid.left(100)));
    };
    for (const ExportedFolder &folder : content.folders) {
        TRY(requireListed(u"folders.parentUid"_s, folder.parentUid));
        if (depths.contains(folder.uid))
            return fail(ErrorCode::InvalidInput,
                        userText("transfer.folderUidNotUnique", u"folders.uid is \"%1\": expected a uid that is unique and not empty"_s,
                                 folder.uid.left(100)));
        depths.insert(folder.uid, depths.value(folder.parentUid) + 1);
    }
    for (const ExportedLibraryPanel &panel : content.libraryPanels)
        TRY(requireListed(u"libraryPanels.folderUid"_s, panel.folderUid));
    for (const ExportedDashboard &dashboard : content.dashboards)
        TRY(requireListed(u"dashboards.folderUid"_s, dashboard.folderUid));
    return {};
}

/// A provisioned dashboard can still have `__inputs`. Without values, they are resolved as when it is viewed.
Result<std::string> flatImportedDashboard(const ExportedDashboard &dashboard)
{
    const JsonDocument given = TRY(JsonDocument::parse(dashboard.dashboard.text));
    if (!dashboard.inputs.empty() || !given.root()["__inputs"].exists())
        return flatDashboard(given.root(), dashboard.dashboard.text);
    JsonTree resolved(given.root());
    resolveInputs(resolved);
    return resolved.json();
}

class ContentImporter
{
public:
    ContentImporter(const TransferDependencies &deps, const Principal &caller, const ContentImport &request, SourceMapping sources,
                    ImportMode mode)
        : m_deps(deps), m_caller(caller), m_request(request), m_sources(std::move(sources)), m_grants(deps, caller, request),
          m_writes(mode == ImportMode::Write)
    {}

    Result<ContentImportResult> run()
    {
        const ImportPlace destination = TRY(existingPlace(folderUidOf(m_request.folderUid)));
        m_places.emplace(QString(), destination);
        QSet<QString> withContents; // such a folder is created when something in it is
        for (const ExportedFolder &folder : m_request.folders) {
            m_folders.insert(folder.uid, &folder);
            withContents.insert(folder.parentUid);
        }
        for (const ExportedDashboard &dashboard : m_request.dashboards)
            m_dashboardUids.insert(dashboard.uid);
        for (const ExportedLibraryPanel &panel : m_request.libraryPanels) {
            ImportedItem item{u"libraryPanel"_s, panel.uid, panel.name};
            m_panels[panel.uid] = record(item, importPanel(panel, item));
            TRY(m_canContinue);
            withContents.insert(panel.folderUid);
        }
        for (const ExportedDashboard &dashboard : m_request.dashboards) {
            ImportedItem item{u"dashboard"_s, dashboard.uid, dashboard.title};
            std::ignore = record(item, importDashboard(dashboard, item));
            TRY(m_canContinue);
            withContents.insert(dashboard.folderUid);
        }
        for (const ExportedFolder &folder : m_request.folders) {
            if (!withContents.contains(folder.uid))
                std::ignore = placeOf(folder.uid);
            TRY(m_canContinue);
        }
        return std::move(m_result);
    }

private:
    /// Adds @p item to the result. Returns @p outcome as the items that depend on this one report it.
    template<class Value>
    Result<Value> record(ImportedItem &item, Result<Value> outcome)
    {
        if (!outcome) {
            Error &error = outcome.error();
            if (m_canContinue && (error.code == ErrorCode::Unavailable || error.code == ErrorCode::Internal))
                m_canContinue = tl::unexpected(error);
            item = {.kind = item.kind, .uid = item.uid, .title = item.title, .result = u"failed"_s, .notes = {error.detail}};
            error.detail = withLabel(item.title.left(100), error.detail);
            ++m_result.failed;
        }
        m_result.items.push_back(item);
        return outcome;
    }

    Result<ImportPlace> existingPlace(const QString &uid)
    {
        auto path = TRY(m_deps.foldersStore.path(m_caller.orgId, uid));
        if (path.empty() && !uid.isEmpty())
            return folderNotFound();
        const FolderId id = path.empty() ? FolderId() : path.back().id;
        if (!path.empty())
            path.pop_back();
        auto access = TRY(m_grants.accessTo(SecuredObject::folder(id, idsOf(path))));
        return ImportPlace{uid, std::move(access), id};
    }

    /// Imports the folder @p exportedUid when it is first needed.
    Result<ImportPlace> placeOf(const QString &exportedUid)
    {
        if (const auto known = m_places.find(exportedUid); known != m_places.end())
            return known->second;
        const ExportedFolder &folder = *m_folders.value(exportedUid);
        ImportedItem item{u"folder"_s, folder.uid, folder.title};
        return m_places[exportedUid] = record(item, importFolder(folder, item));
    }

    Result<ImportPlace> importFolder(const ExportedFolder &folder, ImportedItem &item)
    {
        const ImportPlace parent = TRY(placeOf(folder.parentUid));
        const QString title = TRY(checkedFolderTitle(folder.title));
        const auto sameUid = TRY(m_deps.foldersStore.find(m_caller.orgId, folder.uid));
        auto existing = TRY(m_deps.foldersStore.findByTitle(m_caller.orgId, parent.uid, title));
        if (sameUid && sameUid->parentUid == parent.uid && sameUid->title == title)
            existing = sameUid;
        else if (existing && !sameUid && m_folders.contains(existing->uid) && m_deps.folders.allowsEqualTitles())
            existing.reset(); // another folder of this import
        if (existing) {
            const ImportPlace place = TRY(existingPlace(existing->uid));
            item.result = u"exists"_s;
            item.importedUid = place.access.callerPermission >= Right::View ? place.uid : QString();
            return place;
        }
        TRY(requireImportPermission(parent.access, u"folders:create"_s));
        const GrantPlan plan = TRY(m_grants.plan(folder, parent.inherited(), item));
        ImportPlace place{sameUid ? randomUid() : folder.uid, plan.access};
        item.result = u"created"_s;
        if (!m_writes)
            return place;
        const auto writeGrants = [&]() -> Result<void> {
            const auto created = TRY(m_deps.foldersStore.find(m_caller.orgId, place.uid));
            place.id = created.value().id;
            return m_grants.write(plan, SecuredObject::Kind::Folder, place.id.value);
        };
        TRY(m_deps.folders.create(m_caller, {place.uid, title, folder.description, parent.uid}, writeGrants));
        item.importedUid = place.uid;
        return place;
    }

    Result<bool> hasLibraryPanel(const QString &uid)
    {
        return m_deps.libraryStore.count(m_caller.orgId, {.uid = uid}).map([](qint64 count) { return count > 0; });
    }

    /// An existing panel is never replaced, because that would change other dashboards.
    Result<void> importPanel(const ExportedLibraryPanel &panel, ImportedItem &item)
    {
        const JsonDocument exported = TRY(JsonDocument::parse(panel.model.text));
        if (panel.uid.isEmpty() || !exported.root().isObject())
            return fail(ErrorCode::InvalidInput, userText("transfer.invalidLibraryPanel", u"A library panel needs a uid and a model."_s));
        const JsonDocument model = TRY(JsonDocument::parse(m_sources.apply(exported.root(), item.notes)));
        const bool exists = TRY(hasLibraryPanel(panel.uid));
        item.result = exists ? u"exists"_s : u"created"_s;
        item.importedUid = panel.uid;
        if (exists) {
            item.notes.clear();
            if (const auto stored = m_deps.library.get(m_caller, panel.uid); !stored || stored->model != model.root().json())
                item.notes.append(
                    userText("transfer.libraryPanelKept", u"A different library panel with this uid exists and is used instead."_s));
            return {};
        }
        const ImportPlace place = TRY(placeOf(panel.folderUid));
        TRY(requireImportPermission(place.access, u"library.panels:create"_s));
        if (const ExportedFolder *folder = m_folders.value(panel.folderUid))
            TRY(m_grants.requireNoWiderAccess(*folder, place.access));
        if (!m_writes)
            return {};
        LibraryDraft draft{.uid = panel.uid, .name = panel.name, .model = model.root(), .folderUid = place.uid};
        const qint64 sameName = TRY(m_deps.libraryStore.count(m_caller.orgId, {.name = panel.name, .folderIds = std::set{place.id.value}}));
        if (sameName > 0)
            draft.name = u"%1 (%2)"_s.arg(panel.name.left(200), panel.uid);
        TRY(m_deps.library.create(m_caller, draft));
        return {};
    }

    Result<void> importDashboard(const ExportedDashboard &dashboard, ImportedItem &item)
    {
        const auto sameUid = TRY(m_deps.dashboardsStore.findToSave(m_caller.orgId, dashboard.uid));
        if (sameUid)
            return importOverExisting(dashboard, sameUid->entry.uid, item);
        const ImportPlace place = TRY(placeOf(dashboard.folderUid));
        TRY(requireImportPermission(place.access, u"dashboards:create"_s));
        const auto sameTitle = TRY(m_deps.dashboardsStore.findByTitle(m_caller.orgId, place.uid, dashboard.title.trimmed()));
        if (sameTitle && !m_dashboardUids.contains(sameTitle->uid))
            return importOverExisting(dashboard, sameTitle->uid, item);
        if (sameTitle && !m_deps.folders.allowsEqualTitles()) // another dashboard of this import
            return dashboardTitleTaken();
        const GrantPlan plan = TRY(m_grants.plan(dashboard, place.inherited(), item));
        const auto writeGrants = [&](const DashboardEntry &saved) {
            return m_grants.write(plan, SecuredObject::Kind::Dashboard, saved.id.value);
        };
        item.result = u"created"_s;
        item.importedUid = dashboard.uid;
        return save(dashboard, {.folderUid = place.uid, .beforeCommit = writeGrants}, item);
    }

    Result<void> importOverExisting(const ExportedDashboard &dashboard, const QString &uid, ImportedItem &item)
    {
        const DashboardView existing = TRY(m_deps.dashboards.get(m_caller, uid));
        item.result = m_request.overwrite ? u"replaced"_s : u"exists"_s;
        item.importedUid = uid;
        if (!m_request.overwrite)
            return {};
        const PlaceAccess access = TRY(m_grants.accessTo(DashboardsService::secured(existing)));
        TRY(requireImportPermission(access, u"dashboards:write"_s));
        if (dashboard.permissions || uid != dashboard.uid) // an export without permissions may still update its own dashboard
            TRY(m_grants.requireNoWiderAccess(dashboard, access));
        const auto requireSame = [&](const DashboardEntry &saved) { // if it was just deleted, a new one would lack its permissions
            return saved.id == existing.record.entry.id ? Result<void>() : dashboardVersionMismatch();
        };
        return save(dashboard, {.folderUid = existing.record.entry.folderUid, .overwrite = true, .beforeCommit = requireSame}, item);
    }

    Result<void> checkLibraryPanels(const QStringList &uids, ImportedItem &item)
    {
        for (const QString &uid : uids) {
            const auto imported = m_panels.find(uid);
            const bool exists = TRY(imported == m_panels.end() ? hasLibraryPanel(uid) : imported->second.map([] { return true; }));
            if (!exists)
                item.notes.append(userText("transfer.libraryPanelMissing",
                                           u"The library panel %1 is neither in the export nor in this organisation."_s, uid));
        }
        return {};
    }

    Result<void> save(const ExportedDashboard &dashboard, ImportDashboard command, ImportedItem &item)
    {
        const std::string flat = TRY(flatImportedDashboard(dashboard));
        // No dashboard has version 0, so one that was created in the meantime is not overwritten.
        const JsonDocument named = TRY(JsonDocument::parse(
            withMembersOfObject(flat, {{"uid", jsonOf(item.importedUid)}, {"title", jsonOf(dashboard.title)}, {"version", "0"}})));
        TRY(checkLibraryPanels(libraryUidsIn(named.root()), item));
        const JsonDocument mapped = TRY(JsonDocument::parse(m_sources.apply(named.root(), item.notes)));
        if (!m_writes)
            return {};
        command.model = mapped.root();
        for (const DashboardInput &input : dashboard.inputs)
            command.inputs.push_back(
                {input.name.toStdString(), input.type.toStdString(), input.pluginId.toStdString(), input.value.toStdString()});
        const SavedDashboard saved = TRY(m_deps.importer.import(m_caller, command));
        item.importedUid = saved.entry.uid;
        return {};
    }

    const TransferDependencies &m_deps;
    const Principal &m_caller;
    const ContentImport &m_request;
    const SourceMapping m_sources;
    GrantMapping m_grants;
    const bool m_writes;
    QHash<QString, const ExportedFolder *> m_folders; // this and the next two are keyed by the uid in the request
    std::map<QString, Result<ImportPlace>> m_places;
    std::map<QString, Result<void>> m_panels;
    QSet<QString> m_dashboardUids;
    Result<void> m_canContinue; // the first error that is not an item's own, which ends the import
    ContentImportResult m_result;
};

} // namespace

Result<ContentImportResult> importContent(const TransferDependencies &deps, const Principal &caller, const ContentImport &request,
                                          ImportMode mode)
{
    TRY(checkImportedFolders(request));
    DataSourceList local = TRY(deps.sources.dataSources(caller.orgId));
    SourceMapping sources = TRY(SourceMapping::of(request.dataSources, std::move(local)));
    return ContentImporter(deps, caller, request, std::move(sources), mode).run();
}

} // namespace mdash
