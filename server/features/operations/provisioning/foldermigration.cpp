#include "features/operations/provisioning/foldermigration.h"

#include "base/try.h"
#include "features/dashboards/folders/folderrules.h"
#include "platform/cluster/previousrelease.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<bool> FlattenedFolders::mayMove()
{
    return previousReleaseMayRun(m_database).map(std::logical_not());
}

Result<void> FlattenedFolders::mirror(const std::vector<DashboardProvider> &providers, const std::function<void(const QString &)> &tell)
{
    const bool isDue = TRY(m_places.hasFlattened().and_then([&](bool hasAny) { return hasAny ? mayMove() : Result<bool>(false); }));
    if (!isDue)
        return {};
    Directories directories;
    for (const DashboardProvider &provider : providers) {
        if (provider.hasFoldersFromFiles)
            TRY(collect(provider, directories));
    }
    for (const auto &[name, directory] : directories) {
        const auto moved = move(name, directories);
        if (!moved && moved.error().code == ErrorCode::Unavailable)
            return moved;
        if (!moved)
            tell(u"the dashboards of the directory %1 stay in the folder \"%2\": %3"_s.arg(name.second.join(u'/'), directory.flat.title,
                                                                                           QString(moved.error().detail)));
    }
    return {};
}

Result<void> FlattenedFolders::collect(const DashboardProvider &provider, Directories &directories)
{
    const OrgId orgId = provider.orgId;
    const auto dashboards = TRY(DashboardsStore(m_database).provisionedBy(orgId, provider.name));
    std::map<QStringList, QStringList> byDirectory;
    for (const DashboardsStore::Provisioned &dashboard : dashboards)
        byDirectory[directoriesOf(dashboard.externalId)].append(dashboard.uid);
    for (const auto &[titles, uids] : byDirectory) {
        const auto remembered = TRY(m_places.folder(orgId, {titles}));
        if (!remembered || !remembered->isFlattened)
            continue;
        const auto flat = TRY(m_foldersStore.find(orgId, remembered->id));
        if (!flat || !flat->parentUid.isEmpty()) // a user has chosen its place since
            continue;
        Directory &directory = directories[{orgId, titles}];
        directory.flat = *flat;
        directory.access = TRY(m_permissions.accessTo(orgId, SecuredObject::folder(flat->id)));
        directory.dashboards += uids;
    }
    return {};
}

Result<SecuredObject> FlattenedFolders::secured(OrgId orgId, const QString &folderUid)
{
    std::vector<FolderId> path = TRY(m_foldersStore.path(orgId, folderUid).map(idsOf));
    if (path.empty())
        return folderNotFound();
    const FolderId id = path.back();
    path.pop_back();
    return SecuredObject::folder(id, std::move(path));
}

/// A folder that has to be created gets @p access.
Result<FolderEntry> FlattenedFolders::obtain(OrgId orgId, const QString &parentUid, const QString &title, const ObjectAccess &access)
{
    const auto existing = TRY(m_foldersStore.findByTitle(orgId, parentUid, title));
    if (existing)
        return *existing;
    const auto grant = [&]() -> Result<void> {
        const auto created = TRY(m_foldersStore.findByTitle(orgId, parentUid, title));
        const SecuredObject folder = TRY(secured(orgId, created.value_or(FolderEntry()).uid));
        return m_permissions.giveAccess(orgId, folder, access);
    };
    return m_folders.create(provisioner(orgId), {.title = title, .parentUid = parentUid, .needsUniqueTitle = true}, grant)
        .map([](const FolderView &view) { return view.folder; });
}

Result<void> FlattenedFolders::move(const Name &name, const Directories &directories)
{
    const OrgId orgId = name.first;
    const Directory &directory = directories.at(name);
    FolderEntry target;
    for (qsizetype depth = 1; depth <= name.second.size(); ++depth) {
        const QStringList titles = name.second.first(depth);
        ObjectAccess common = directory.access; // what is below inherits it
        for (const auto &[other, below] : directories) {
            if (other.first == orgId && other.second.mid(0, depth) == titles)
                narrowAccessTo(common, below.access);
        }
        const auto known = TRY(titles == name.second ? Result<std::optional<FolderEntry>>() : m_provisioned.recall(orgId, {titles}));
        target = TRY(known ? Result<FolderEntry>(*known) : obtain(orgId, target.uid, titles.last().trimmed(), common));
        if (titles != name.second)
            TRY(m_provisioned.remember(orgId, {titles}, target.uid));
        const SecuredObject folder = TRY(secured(orgId, target.uid));
        const ObjectAccess inherited = TRY(m_permissions.accessTo(orgId, folder));
        if (!isWithin(inherited, directory.access))
            return fail(ErrorCode::Conflict, u"the folder \"%1\" would give more access to them"_s.arg(target.title));
    }
    for (const QString &uid : directory.dashboards)
        TRY(moveDashboard(orgId, uid, directory.flat.uid, target.uid));
    return m_places.remember(orgId, {name.second}, {target.id});
}

Result<void> FlattenedFolders::moveDashboard(OrgId orgId, const QString &uid, const QString &fromUid, const QString &toUid)
{
    const DashboardView dashboard = TRY(m_dashboards.get(provisioner(orgId), uid));
    const auto record = TRY(DashboardsStore(m_database).findToSave(orgId, uid));
    if (!record || record->entry.folderUid != fromUid || record->hasAlerts) // the rules of its panels would move with it
        return {};
    SaveDashboard save{.model = *dashboard.body, .folderUid = toUid, .overwrite = true, .isProvisioning = true};
    save.message = userText("provisioning.fromFile", u"Provisioned from a file"_s);
    save.beforeCommit = [&](Transaction &, const DashboardEntry &entry) -> Result<void> {
        const ObjectAccess before = TRY(m_permissions.accessTo(orgId, DashboardsService::secured(dashboard)));
        const auto path = TRY(m_foldersStore.path(orgId, toUid));
        return m_permissions.giveAccess(orgId, SecuredObject::dashboard(entry.id, idsOf(path)), before);
    };
    return m_dashboards.save(provisioner(orgId), save).map([](const SavedDashboard &) {});
}

} // namespace mdash
