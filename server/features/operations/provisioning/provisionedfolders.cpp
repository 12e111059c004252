#include "features/operations/provisioning/provisionedfolders.h"

#include "base/try.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/dashboards/trash/trashservice.h"
#include "features/operations/provisioning/provisionedkind.h"
#include "platform/crypto/random.h"

#include <QLoggingCategory>

Q_DECLARE_LOGGING_CATEGORY(lcProvisioning)

namespace mdash {

void narrowAccessTo(ObjectAccess &access, const ObjectAccess &limit)
{
    std::erase_if(access, [&](const auto &each) { return !limit.contains(each.first); });
    for (auto &[grantee, right] : access)
        right = std::min(right, limit.at(grantee));
}

Result<void> ProvisionedFolders::prepareMove(OrgId orgId, const QString &fromUid, const QString &toUid, DashboardId topLevelObject)
{
    if (m_created.empty() || fromUid == toUid)
        return {};
    std::vector<FolderId> from = TRY(m_folders.path(orgId, fromUid).map(idsOf));
    const SecuredObject origin =
        from.empty() ? SecuredObject::dashboard(topLevelObject, {}) : SecuredObject::folder(from.back(), {from.begin(), from.end() - 1});
    const ObjectAccess before = TRY(m_permissions.accessTo(orgId, origin));
    const std::vector<FolderId> to = TRY(m_folders.path(orgId, toUid).map(idsOf));
    for (auto folder = to.begin(); folder != to.end(); ++folder) {
        if (!m_created.contains(*folder))
            continue;
        ObjectAccess access = m_created.at(*folder).value_or(before);
        narrowAccessTo(access, before);
        if (access == m_created.at(*folder))
            continue;
        const SecuredObject target = SecuredObject::folder(*folder, {to.begin(), folder});
        TRY(m_permissions.replace(orgId, target, {}));
        TRY(m_database.transact([&](Transaction &) { return m_permissions.giveAccess(orgId, target, access); }));
        const bool isNarrowed = m_created.at(*folder).has_value();
        m_created[*folder] = std::move(access);
        if (isNarrowed)
            TRY(restoreAccessBelow(orgId, *folder));
    }
    return {};
}

/// They may have inherited what @p parent has just lost.
Result<void> ProvisionedFolders::restoreAccessBelow(OrgId orgId, FolderId parent)
{
    const auto narrowed = TRY(m_folders.find(orgId, parent));
    qCWarning(lcProvisioning) << "the new folder" << narrowed.value_or(FolderEntry()).title
                              << "is open only to those who could read all that moved into it: review its permissions";
    for (const auto &[id, access] : m_created) {
        const auto folder = TRY(m_folders.find(orgId, id));
        if (!folder || !access)
            continue;
        std::vector<FolderId> above = TRY(m_folders.path(orgId, folder->parentUid).map(idsOf));
        const SecuredObject target = SecuredObject::folder(id, above);
        const ObjectAccess &wanted = *access;
        if (std::ranges::count(above, parent) > 0)
            TRY(m_database.transact([&](Transaction &) { return m_permissions.giveAccess(orgId, target, wanted); }));
    }
    return {};
}

Result<bool> ProvisionedFolders::wouldOpen(OrgId orgId, DashboardId id, const QString &fromUid, const QString &toUid)
{
    if (fromUid == toUid || toUid.isEmpty()) // a move to the top level keeps the readers
        return false;
    const auto accessIn = [&](const QString &folderUid) {
        return m_folders.path(orgId, folderUid).map(idsOf).and_then([&](const std::vector<FolderId> &path) {
            return m_permissions.accessTo(orgId, SecuredObject::dashboard(id, path));
        });
    };
    const ObjectAccess before = TRY(accessIn(fromUid));
    const ObjectAccess after = TRY(accessIn(toUid));
    if (before.contains({.role = OrgRole::Viewer}))
        return false;
    return std::ranges::any_of(after, [&](const auto &each) { return each.first.role != OrgRole::Admin && !before.contains(each.first); });
}

Result<std::optional<FolderEntry>> ProvisionedFolders::recall(OrgId orgId, const FolderName &name)
{
    const auto remembered = TRY(m_places.folder(orgId, name));
    if (!remembered)
        return std::nullopt;
    if (auto folder = m_folders.find(orgId, remembered->id); !folder || *folder)
        return folder;
    const auto restored = m_trash.restoreProvisioned(provisioner(orgId), remembered->id);
    if (!restored && restored.error().code != ErrorCode::NotFound && restored.error().code != ErrorCode::Conflict)
        return tl::unexpected(restored.error());
    return m_folders.find(orgId, remembered->id);
}

Result<void> ProvisionedFolders::remember(OrgId orgId, const FolderName &name, const QString &uid)
{
    const auto folder = TRY(m_folders.find(orgId, uid));
    const auto remembered = TRY(m_places.folder(orgId, name));
    return !folder || (remembered && remembered->id == folder->id) ? Result<void>() : m_places.remember(orgId, name, {folder->id});
}

Result<QString> ProvisionedFolders::obtain(OrgId orgId, const FolderName &name)
{
    if (name.titles.isEmpty())
        return QString();
    std::optional<FolderEntry> folder;
    if (!name.uid.isEmpty())
        folder = TRY(m_folders.find(orgId, name.uid));
    if (!folder)
        folder = TRY(recall(orgId, name));
    if (!folder) {
        const QString parentUid = TRY(obtain(orgId, {name.titles.first(name.titles.size() - 1)}));
        const NewFolder wanted{.uid = name.uid, .title = name.titles.last().trimmed(), .parentUid = parentUid};
        const auto lost = TRY(m_places.folder(orgId, name));
        folder = TRY(findOrCreate(orgId, wanted, lost.has_value()));
    }
    TRY(remember(orgId, name, folder->uid));
    return folder->uid;
}

Result<FolderEntry> ProvisionedFolders::findOrCreate(OrgId orgId, NewFolder wanted, bool replacesLost)
{
    const auto titled = TRY(m_folders.findByTitle(orgId, wanted.parentUid, wanted.title));
    if (titled && wanted.uid.isEmpty())
        return *titled;
    wanted.needsUniqueTitle = wanted.uid.isEmpty();
    if (wanted.uid.isEmpty())
        wanted.uid = randomUid();
    const auto close = [&]() -> Result<void> {
        if (!replacesLost || !wanted.parentUid.isEmpty())
            return {};
        qCWarning(lcProvisioning) << "the deleted folder" << wanted.title << "is created again, for Admins only: grant access to it";
        const auto folder = TRY(m_folders.find(orgId, wanted.uid));
        return m_permissions.giveAccess(orgId, SecuredObject::folder(folder.value_or(FolderEntry()).id), {});
    };
    const auto created = m_service.create(provisioner(orgId), wanted, close);
    if (!created && created.error().code == ErrorCode::Conflict) { // its title is in use, or another node has just created it
        auto theirs = TRY(m_folders.find(orgId, wanted.uid));
        if (!theirs)
            theirs = TRY(m_folders.findByTitle(orgId, wanted.parentUid, wanted.title));
        if (theirs)
            return *theirs;
    }
    if (created && !replacesLost)
        m_created.emplace(created->folder.id, std::nullopt);
    return created.map([](const FolderView &view) { return view.folder; });
}

} // namespace mdash
