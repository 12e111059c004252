#pragma once

#include "features/dashboards/content/changelogstore.h"
#include "features/dashboards/content/orgcontent.h"
#include "model/principal.h"
#include "model/rolepermissions.h"

#include <map>
#include <set>
#include <span>

namespace mdash {

/// A deleted folder or dashboard that can be restored.
struct TrashItem
{
    ContentKind kind = ContentKind::Dashboard;
    qint64 id = 0;
    QString uid, title, folderUid;
    QStringList tags;
    int version = 0;
    qint64 seq = 0; // content number of the deletion, shared by everything that was deleted with it
    qint64 createdAt = 0, deletedAt = 0; // database ms
    UserId deletedById;
    QString deletedBy; // login
    /// 0 at the top level. Unset for an item of which only the latest version is left.
    std::optional<FolderId> folderId;
    RolePermissions roles; // at the time of deletion
    bool isUidInUse = false; // by a newer object

    [[nodiscard]] bool isFolder() const { return kind == ContentKind::Folder; }
    /// Whether the item was in that folder, rather than in another one with the same uid.
    [[nodiscard]] bool wasIn(qint64 otherId, const QString &otherUid, qint64 otherCreatedAt) const
    {
        return folderId ? folderId->value == otherId : folderUid == otherUid && otherCreatedAt <= deletedAt;
    }
};

/// The trash for folders and dashboards: their deletions in content_change, and the tables trash_*. Write only in a transaction that has
/// taken the organisation's content number.
class TrashStore
{
public:
    static constexpr qint64 retention = 30 * 86'400'000LL; // ms

    explicit TrashStore(Database &database) : m_database(database) {}

    struct Deletion
    {
        OrgId orgId;
        qint64 seq = 0;
        UserId by;
    };
    /// Call before the objects' rows, their folders, their alert rules and their library elements are deleted.
    Result<void> add(const Deletion &deletion, ContentKind kind, const std::map<qint64, RolePermissions> &rolesById);

    /// Fields that are 0 or empty do not filter.
    struct Filter
    {
        std::optional<ContentKind> kind{};
        qint64 id = 0, seq = 0;
        QString uid{};
    };
    /// Most recently deleted first.
    [[nodiscard]] Result<std::vector<TrashItem>> list(OrgId orgId, const Filter &filter);
    /// Fails with InvalidInput if a deleted object had @p uid, unless the caller is an administrator. Deleted content is visible through
    /// any sufficiently old live object with its former owner's uid, so an old object must not take that uid.
    [[nodiscard]] Result<void> checkUidChange(const Principal &caller, ContentKind kind, const QString &uid);
    /// The JSON of those dashboards that are still in the trash, by id.
    [[nodiscard]] Result<std::map<qint64, std::string>> dataOfDashboards(const SqlValues &ids);
    /// By the id of the item, for those that have any.
    [[nodiscard]] Result<std::map<qint64, std::vector<qint64>>> ruleIds(ContentKind kind, const SqlValues &ids);

    /// What becomes active again when an item is restored.
    struct Attachments
    {
        std::optional<bool> isPublicLinkEnabled; // unset: no public link
        QStringList ruleTitles;
    };
    using AttachmentsByItem = std::map<std::pair<ContentKind, qint64>, Attachments>;
    [[nodiscard]] Result<AttachmentsByItem> attachments(OrgId orgId);

    /// Reinserts the rows of @p items, which are of one kind, with the id, uid, title, folder and tags that they have there. Moves their
    /// public links or library elements back. Returns the ids of the items that lose some, because their uid or token is in use. Fails with
    /// NotFound if an item is no longer in the trash.
    Result<std::set<qint64>> restore(OrgId orgId, std::span<const TrashItem> items, qint64 seq);
    /// Deletes the items permanently. Their deletions stay in content_change for checkUidChange(), empty and with a negated kind. Fails
    /// with NotFound like restore().
    Result<void> remove(OrgId orgId, ContentKind kind, const SqlValues &ids);
    /// Deletes the retained data of at most @p maxItems expired items. Returns their number.
    Result<qint64> purge(qint64 maxItems);

private:
    Result<void> insertFolders(OrgId orgId, std::span<const TrashItem> items, qint64 seq);
    Result<void> insertDashboards(OrgId orgId, std::span<const TrashItem> items, qint64 seq);
    Result<void> forget(ContentKind kind, const SqlValues &ids);
    Result<void> deleteRetained(OrgId orgId, ContentKind kind, const SqlValues &ids);

    Database &m_database;
};

[[nodiscard]] tl::unexpected<Error> notInTrash();

} // namespace mdash
