#include "features/dashboards/folders/foldersservice.h"

#include "base/try.h"
#include "features/dashboards/folders/folderrules.h"
#include "platform/crypto/random.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// General as clients ask for it.
FolderEntry generalFolder()
{
    FolderEntry folder;
    folder.title = u"General"_s;
    folder.uid = generalFolderUid;
    return folder;
}

} // namespace

std::vector<FolderId> idsOf(const std::vector<FolderEntry> &path)
{
    std::vector<FolderId> ids;
    for (const FolderEntry &folder : path)
        ids.push_back(folder.id);
    return ids;
}

SecuredObject FoldersService::Found::secured() const
{
    return SecuredObject::folder(folder.id, idsOf(parents));
}

FoldersService::FoldersService(Database &database, FoldersStore &folders, DashboardsStore &dashboards, ContentStore &content,
                               ContentCatalogue &catalogue, PermissionsService &permissions, bool allowsEqualTitles)
    : m_database(database), m_folders(folders), m_dashboards(dashboards), m_content(content), m_catalogue(catalogue),
      m_permissions(permissions), m_allowsEqualTitles(allowsEqualTitles)
{
}

Result<FoldersService::Found> FoldersService::find(const Principal &caller, const QString &uid, Right least, const QString &action)
{
    auto path = m_folders.path(caller.orgId, uid);
    if (!path)
        return tl::unexpected(path.error());
    if (path->empty())
        return folderNotFound();
    Found found;
    found.folder = std::move(path->back());
    path->pop_back();
    found.parents = std::move(*path);
    if (auto allowed = m_permissions.require(caller, found.secured(), least, action); !allowed)
        return tl::unexpected(allowed.error());
    return found;
}

Result<FolderView> FoldersService::view(const Principal &caller, Found found)
{
    FolderView view;
    const SecuredObject secured = found.secured();
    const auto right = m_permissions.rightOn(caller, secured);
    if (!right)
        return tl::unexpected(right.error());
    const auto own = m_permissions.hasOwnGrants(caller.orgId, secured);
    if (!own)
        return tl::unexpected(own.error());
    const auto logins = m_folders.logins({found.folder.createdBy, found.folder.updatedBy});
    if (!logins)
        return tl::unexpected(logins.error());
    view.right = *right;
    view.hasOwnGrants = *own;
    view.createdBy = logins->value(found.folder.createdBy.value, u"Anonymous"_s);
    view.updatedBy = logins->value(found.folder.updatedBy.value, u"Anonymous"_s);
    view.folder = std::move(found.folder);
    view.parents = std::move(found.parents);
    return view;
}

Result<FolderView> FoldersService::get(const Principal &caller, const QString &uid)
{
    if (uid == generalFolderUid) {
        FolderView general;
        general.folder = generalFolder();
        general.createdBy = general.updatedBy = u"Anonymous"_s;
        general.right = caller.role == OrgRole::Admin ? Right::Admin : caller.role == OrgRole::Editor ? Right::Edit : Right::View;
        return general;
    }
    return find(caller, uid, Right::View, u"folders:read"_s).and_then([&](Found found) { return view(caller, std::move(found)); });
}

Result<FolderView> FoldersService::getById(const Principal &caller, FolderId id)
{
    if (!id.isSet())
        return get(caller, generalFolderUid);
    const auto folder = m_folders.find(caller.orgId, id);
    if (!folder)
        return tl::unexpected(folder.error());
    if (!*folder)
        return folderNotFound();
    return get(caller, (*folder)->uid);
}

Result<std::vector<FolderEntry>> FoldersService::list(const Principal &caller, const QString &wantedParent, Right least, qint64 limit, qint64 offset)
{
    const QString parentUid = folderUidOf(wantedParent);
    const auto rights = m_permissions.rightsOf(caller);
    if (!rights)
        return tl::unexpected(rights.error());
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::vector<FolderEntry> found;
        std::vector<FolderId> parents;
        for (const FolderEntry *parent : content.path(parentUid))
            parents.push_back(parent->id);
        qint64 skip = offset;
        for (const auto &folder : content.folders()) {
            if (folder->parentUid != parentUid || !rights->allows(SecuredObject::folder(folder->id, parents), least) || skip-- > 0)
                continue;
            if (static_cast<qint64>(found.size()) == limit)
                break;
            found.push_back(*folder);
        }
        return found;
    });
}

Result<void> FoldersService::requireCreateIn(const Principal &caller, const QString &parentUid)
{
    if (!parentUid.isEmpty())
        return find(caller, parentUid, Right::Edit, u"folders:create"_s).map([](const Found &) {});
    if (caller.role < OrgRole::Editor)
        return fail(ErrorCode::Forbidden, userText("access.denied", u"Access denied"_s));
    return {};
}

Result<FolderView> FoldersService::create(const Principal &caller, const NewFolder &wanted, const BeforeCommit &last)
{
    FolderEntry folder;
    const auto title = checkedFolderTitle(wanted.title);
    if (!title)
        return tl::unexpected(title.error());
    if (const auto good = checkFolderUid(wanted.uid); !good)
        return tl::unexpected(good.error());
    folder.title = *title;
    folder.uid = wanted.uid.isEmpty() ? randomUid() : wanted.uid;
    folder.description = wanted.description;
    folder.parentUid = folderUidOf(wanted.parentUid);
    folder.createdBy = caller.userId;
    if (const auto allowed = requireCreateIn(caller, folder.parentUid); !allowed)
        return tl::unexpected(allowed.error());
    const auto made = m_database.transact([&](Transaction &transaction) -> Result<FolderId> {
        const auto seq = m_content.nextSequence(caller.orgId);
        if (!seq)
            return tl::unexpected(seq.error());
        const auto taken = m_folders.find(caller.orgId, folder.uid);
        if (!taken)
            return tl::unexpected(taken.error());
        if (*taken)
            return folderUidTaken();
        if (auto free = checkPlace(caller.orgId, folder, 1); !free)
            return tl::unexpected(free.error());
        if (wanted.needsUniqueTitle)
            TRY(checkNoFolderHasTitle(caller.orgId, folder));
        const auto id = m_folders.insert(caller.orgId, folder, *seq);
        if (!id)
            return id;
        folder.id = *id;
        if (folder.parentUid.isEmpty()) {
            if (auto granted = m_permissions.grantCreator(caller, SecuredObject::folder(*id)); !granted)
                return tl::unexpected(granted.error());
        }
        transaction.publish(u"folder"_s, folder.uid);
        const auto noted = m_changes.recordWritten(ContentKind::Folder, id->value);
        return (noted && last ? last() : noted).map([&] { return *id; });
    });
    return namingTheConflict(made).and_then([&](FolderId) { return get(caller, folder.uid); });
}

Result<void> FoldersService::checkNoFolderHasTitle(OrgId orgId, const FolderEntry &folder)
{
    const qint64 number = TRY(m_folders.titleNumber(orgId, folder));
    return number == 0 ? Result<void>() : folderNameTaken();
}

/// Call with the organisation's next content number taken: until the commit nobody else writes there.
Result<void> FoldersService::checkPlace(OrgId orgId, const FolderEntry &folder, std::size_t levels)
{
    constexpr std::size_t mostLevels = 16;
    if (!m_allowsEqualTitles) {
        TRY(checkNoFolderHasTitle(orgId, folder));
        const auto dashboard = TRY(m_dashboards.findByTitle(orgId, folder.parentUid, folder.title));
        if (dashboard)
            return folderNameTaken();
    }
    const auto above = m_folders.path(orgId, folder.parentUid);
    if (!above)
        return tl::unexpected(above.error());
    if (above->size() + levels > mostLevels)
        return fail(ErrorCode::InvalidInput,
                    userText("folders.nestedTooDeeply", u"folders can be nested at most %1 levels deep, and this would result in %2"_s,
                             mostLevels, above->size() + levels),
                    u"folders.tooDeep"_s);
    return {};
}

Result<void> FoldersService::changeUid(const Principal &caller, const QString &formerUid, const QString &uid, qint64 seq)
{
    const OrgId orgId = caller.orgId;
    const auto taken = m_folders.find(orgId, uid);
    if (!taken)
        return tl::unexpected(taken.error());
    if (*taken)
        return folderUidTaken();
    return TrashStore(m_database)
        .checkUidChange(caller, ContentKind::Folder, uid)
        .and_then([&] { return m_folders.renameParent(orgId, formerUid, uid, seq); })
        .and_then([&] { return m_dashboards.renameFolder(orgId, formerUid, uid, seq); })
        .and_then([&] { return m_content.noteDeleted(orgId, seq, {ObjectRef::Kind::Folder, formerUid}); });
}

Result<FolderView> FoldersService::update(const Principal &caller, const QString &uid, const FolderChange &change, const BeforeCommit &last)
{
    auto found = find(caller, uid, Right::Edit, u"folders:write"_s);
    if (!found)
        return tl::unexpected(found.error());
    FolderEntry folder = found->folder;
    if (change.title) {
        const auto title = checkedFolderTitle(*change.title);
        if (!title)
            return tl::unexpected(title.error());
        folder.title = *title;
    }
    if (const auto good = checkFolderUid(change.uid); !good)
        return tl::unexpected(good.error());
    if (!change.uid.isEmpty())
        folder.uid = change.uid;
    folder.description = change.description.value_or(folder.description);
    folder.parentUid = folderUidOf(change.parentUid.value_or(folder.parentUid));
    const FolderEntry &stored = found->folder;
    const bool isRepeated =
        stored.version > 1 && change.version == stored.version - 1 && stored.updatedBy == caller.userId &&
        std::tie(folder.uid, folder.title, folder.description) == std::tie(stored.uid, stored.title, stored.description);
    if (!change.overwrite && isRepeated) // as a balancer does when the first answer was lost
        return get(caller, uid);
    if (!change.overwrite && change.version != folder.version)
        return folderChangedByOthers();
    return write(caller, *found, folder, last);
}

/// As checkPlace(), for a folder that has a new parent.
Result<void> FoldersService::checkMove(OrgId orgId, const FolderEntry &folder)
{
    const auto path = m_folders.path(orgId, folder.parentUid);
    if (!path)
        return tl::unexpected(path.error());
    if (std::ranges::count(*path, folder.id, &FolderEntry::id) > 0)
        return fail(ErrorCode::InvalidInput,
                    userText("folders.circularMove", u"a folder cannot be moved into itself or one of its subfolders"_s));
    return m_folders.descendants(orgId, folder.uid).and_then([&](const std::vector<FolderEntry> &below) {
        return checkPlace(orgId, folder, folderLevels(folder, below));
    });
}

Result<FolderView> FoldersService::write(const Principal &caller, const Found &found, FolderEntry folder, const BeforeCommit &last)
{
    const FolderEntry &former = found.folder;
    const bool isMoved = folder.parentUid != former.parentUid, hasNewTitle = folder.title != former.title;
    if (const auto allowed = isMoved ? requireCreateIn(caller, folder.parentUid) : Result<void>(); !allowed)
        return tl::unexpected(allowed.error());
    folder.updatedBy = caller.userId;
    const auto written = m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto seq = m_content.nextSequence(caller.orgId); // from here on nobody else moves folders of this organisation
        if (!seq)
            return tl::unexpected(seq.error());
        auto done = isMoved ? checkMove(caller.orgId, folder) : hasNewTitle ? checkPlace(caller.orgId, folder, 1) : Result<void>();
        if (done && folder.uid != former.uid)
            done = changeUid(caller, former.uid, folder.uid, *seq);
        done = done.and_then([&] { return m_folders.update(caller.orgId, folder, folder.version, *seq); }).and_then([&](bool isUpdated) {
            return isUpdated ? m_changes.recordWritten(ContentKind::Folder, folder.id.value) : folderChangedByOthers();
        });
        transaction.publish(u"folder"_s, folder.uid);
        if (done && isMoved && folder.parentUid.isEmpty())
            done = m_permissions.keepAccess(caller.orgId, found.secured());
        if (done && m_alertRules && (hasNewTitle || isMoved || folder.uid != former.uid))
            done = m_alertRules->rename(transaction, caller.orgId, former.uid, folder.uid);
        return done && last ? last() : done;
    });
    return namingTheConflict(written).and_then([&] { return get(caller, folder.uid); });
}

Result<FolderView> FoldersService::move(const Principal &caller, const QString &uid, const QString &parentUid)
{
    auto found = find(caller, uid, Right::Edit, u"folders:write"_s);
    if (!found)
        return tl::unexpected(found.error());
    FolderEntry folder = found->folder;
    folder.parentUid = folderUidOf(parentUid);
    return folder.parentUid == found->folder.parentUid ? get(caller, uid) : write(caller, *found, folder, {});
}

Result<void> FoldersService::removeAlertRules(Transaction &transaction, const Principal &caller, const SqlValues &folderUids, bool isWanted)
{
    if (!m_alertRules)
        return {};
    const qint64 rules = TRY(m_alertRules->count(caller.orgId, folderUids));
    if (rules > 0 && !isWanted)
        return fail(ErrorCode::InvalidInput,
                    userText("folders.containsAlertRules", u"folder cannot be deleted: folder contains alert rules"_s),
                    u"folders.containsAlertRules"_s);
    return m_alertRules->remove(transaction, caller.orgId, folderUids, caller.login);
}

Result<void> FoldersService::addToTrash(const TrashStore::Deletion &deletion, const std::vector<FolderEntry> &folders,
                                        const std::vector<DashboardEntry> &dashboards)
{
    const FolderEntry &top = folders.front();
    const std::vector<FolderId> toTop = TRY(m_folders.path(deletion.orgId, top.uid).map(idsOf));
    if (toTop.empty() || toTop.back() != top.id)
        return folderNotFound(); // deleted meanwhile
    QHash<QString, std::vector<FolderId>> paths{{top.uid, toTop}};
    std::vector<SecuredObject> subfolders, inside;
    for (const FolderEntry &folder : std::span(folders).subspan(1)) {
        std::vector<FolderId> path = paths.value(folder.parentUid);
        subfolders.push_back(SecuredObject::folder(folder.id, path));
        path.push_back(folder.id);
        paths.insert(folder.uid, std::move(path));
    }
    inside.reserve(dashboards.size());
    for (const DashboardEntry &dashboard : dashboards)
        inside.push_back(SecuredObject::dashboard(dashboard.id, paths.value(dashboard.folderUid)));
    const auto add = [&](ContentKind kind, const std::vector<SecuredObject> &objects) -> Result<void> {
        const auto roles = TRY(m_permissions.suspend(deletion.orgId, objects));
        return TrashStore(m_database).add(deletion, kind, roles);
    };
    TRY(add(ContentKind::Dashboard, inside)); // contents first: the trash notes the permissions that they inherit
    TRY(add(ContentKind::Folder, subfolders));
    return add(ContentKind::Folder, {SecuredObject::folder(top.id, {toTop.begin(), toTop.end() - 1})});
}

Result<void> FoldersService::removeTree(Transaction &transaction, const Principal &caller, const FolderEntry &folder, bool withAlertRules)
{
    const qint64 seq = TRY(m_content.nextSequence(caller.orgId));
    std::vector<FolderEntry> folders = TRY(m_folders.descendants(caller.orgId, folder.uid));
    folders.insert(folders.begin(), folder);
    const SqlValues uids = keysOf(folders, &FolderEntry::uid);
    const std::vector<DashboardEntry> dashboards = TRY(m_dashboards.inFolders(caller.orgId, uids));
    TRY(addToTrash({caller.orgId, seq, caller.userId}, folders, dashboards));
    TRY(removeAlertRules(transaction, caller, uids, withAlertRules));
    const auto removeLibrary = [&] {
        return m_library ? m_library->remove(transaction, caller.orgId, uids, caller.login) : Result<void>();
    };
    const auto removeDashboards = [&] { return m_dashboards.remove(caller.orgId, keysOf(dashboards, &DashboardEntry::id)); };
    // A forced deletion is not blocked by the library panels of its own dashboards.
    TRY(withAlertRules ? removeDashboards().and_then(removeLibrary) : removeLibrary().and_then(removeDashboards));
    return m_folders.remove(caller.orgId, keysOf(folders, &FolderEntry::id));
}

Result<FolderEntry> FoldersService::remove(const Principal &caller, const QString &uid, bool withAlertRules, const BeforeCommit &last)
{
    auto found = find(caller, uid, Right::Edit, u"folders:delete"_s);
    if (!found)
        return tl::unexpected(found.error());
    const auto done = m_database.transact([&](Transaction &transaction) {
        transaction.publish(u"folder"_s, uid);
        const auto removed = removeTree(transaction, caller, found->folder, withAlertRules);
        return removed && last ? last() : removed;
    });
    if (!done)
        return tl::unexpected(done.error());
    return std::move(found->folder);
}

Result<FolderCounts> FoldersService::counts(const Principal &caller, const QString &uid)
{
    if (auto found = find(caller, uid, Right::View, u"folders:read"_s); !found)
        return tl::unexpected(found.error());
    QStringList inside{uid};
    auto counts = m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        FolderCounts all;
        const auto isInside = [&](const QString &folderUid) {
            const auto path = content.path(folderUid);
            return std::any_of(path.begin(), path.end(), [&](const FolderEntry *each) { return each->uid == uid; });
        };
        for (const auto &folder : content.folders()) {
            if (isInside(folder->parentUid))
                inside.append(folder->uid);
        }
        all.folders = inside.size() - 1;
        for (const auto &[folderUid, shelf] : content.shelves().asKeyValueRange())
            all.dashboards += isInside(folderUid) ? std::ssize(shelf.dashboards) : 0;
        return all;
    });
    if (counts && m_alertRules)
        counts->alertRules = TRY(m_alertRules->count(caller.orgId, keysOf(inside)));
    if (counts && m_library)
        counts->libraryPanels = TRY(m_library->count(caller.orgId, keysOf(inside)));
    return counts;
}

Result<std::pair<FolderEntry, SecuredObject>> FoldersService::administrated(const Principal &caller, const QString &uid)
{
    return find(caller, uid, Right::Admin, u"folders.permissions:write"_s).map([](Found found) {
        SecuredObject secured = found.secured();
        return std::pair(std::move(found.folder), std::move(secured));
    });
}

} // namespace mdash
