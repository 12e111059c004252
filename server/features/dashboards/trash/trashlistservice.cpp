#include "features/dashboards/trash/trashlistservice.h"

#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "features/dashboards/search/searchservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const FolderEntry *liveFolderOf(const TrashItem &item, const OrgContent &content)
{
    const FolderEntry *folder = item.folderId ? content.folder(*item.folderId) : content.folder(item.folderUid);
    return folder && item.wasIn(folder->id.value, folder->uid, folder->createdAt) ? folder : nullptr;
}

bool mayRestore(const Principal &caller, const CallerRights &permissions, const OrgContent &content, const TrashItem &item)
{
    if (caller.userId.isSet() && item.deletedById == caller.userId)
        return true;
    const FolderEntry *folder = liveFolderOf(item, content);
    if (!folder)
        return item.roles.of(caller.role) >= Right::Edit;
    std::vector<FolderId> parents;
    for (const FolderEntry *each : content.path(folder->parentUid))
        parents.push_back(each->id);
    return permissions.allows(SecuredObject::folder(folder->id, std::move(parents)), Right::Edit);
}

bool isTrashItemWanted(const TrashItem &item, const SearchQuery &query)
{
    const auto isOneOf = [](const auto &wanted, const auto &value) { return wanted.empty() || std::ranges::count(wanted, value) > 0; };
    const auto hasTag = [&](const QString &tag) { return item.tags.contains(tag); };
    return (item.isFolder() ? query.folders : query.dashboards) && !query.onlyStarred &&
           item.title.contains(query.text.trimmed(), Qt::CaseInsensitive) && std::ranges::all_of(query.tags, hasTag) &&
           isOneOf(query.dashboardUids, item.uid) && isOneOf(query.dashboardIds, item.id) &&
           isOneOf(query.folderUids, item.folderUid.isEmpty() ? u"general"_s : item.folderUid) &&
           isOneOf(query.folderIds, item.folderId.value_or(FolderId{}).value);
}

SearchHit hitOfTrashItem(const TrashItem &item, const OrgContent &content)
{
    SearchHit hit{item.isFolder(), item.id, item.uid, item.title, slugOf(item.title), item.tags};
    hit.folderId = item.folderId.value_or(FolderId{});
    hit.folderUid = item.folderUid;
    if (const FolderEntry *folder = liveFolderOf(item, content)) {
        hit.folderId = folder->id;
        hit.folderUid = folder->uid;
        hit.folderTitle = folder->title;
        hit.folderSlug = folder->slug;
    }
    return hit;
}

} // namespace

Result<std::vector<TrashItem>> TrashListService::list(const Principal &caller, const TrashStore::Filter &filter)
{
    auto items = m_store.list(caller.orgId, filter);
    if (!items || items->empty() || caller.role == OrgRole::Admin)
        return items;
    const CallerRights permissions = TRY(m_permissions.rightsOf(caller));
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::erase_if(*items, [&](const TrashItem &item) { return !mayRestore(caller, permissions, content, item); });
        return *std::move(items);
    });
}

Result<TrashItem> TrashListService::find(const Principal &caller, ContentKind kind, qint64 id)
{
    if (id <= 0)
        return notInTrash();
    const std::vector<TrashItem> items = TRY(list(caller, {.kind = kind, .id = id}));
    return items.empty() ? notInTrash() : Result<TrashItem>(items.front());
}

Result<std::vector<SearchHit>> TrashListService::search(const Principal &caller, const SearchQuery &query)
{
    const auto items = TRY(list(caller, {}));
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::vector<SearchHit> hits;
        std::set<std::pair<ContentKind, QString>> seen;
        for (const TrashItem &item : items) {
            if (seen.emplace(item.kind, item.uid).second && isTrashItemWanted(item, query))
                hits.push_back(hitOfTrashItem(item, content));
        }
        std::ranges::stable_sort(hits, [&](const SearchHit &a, const SearchHit &b) {
            const int order = a.title.compare(b.title, Qt::CaseInsensitive);
            return a.isFolder != b.isFolder ? a.isFolder : (query.descending ? order > 0 : order < 0);
        });
        const qint64 first = std::min<qint64>(query.offset, std::ssize(hits)),
                     count = std::min<qint64>(query.limit, std::ssize(hits) - first);
        return std::vector<SearchHit>(hits.begin() + first, hits.begin() + first + count);
    });
}

Result<std::vector<TrashItem>> TrashListService::foldersAbove(const Principal &caller, TrashItem item)
{
    constexpr std::size_t maxDepth = 64; // guards against a cycle in corrupt data
    std::vector<TrashItem> above;
    while (!item.folderUid.isEmpty() && above.size() < maxDepth) {
        const auto folders = TRY(item.folderId ? list(caller, {.kind = ContentKind::Folder, .id = item.folderId->value})
                                               : list(caller, {.kind = ContentKind::Folder, .uid = item.folderUid}));
        const auto parent =
            std::ranges::find_if(folders, [&](const TrashItem &each) { return item.wasIn(each.id, each.uid, each.createdAt); });
        if (parent == folders.end() || parent->isUidInUse)
            break;
        item = *above.insert(above.begin(), *parent);
    }
    return above;
}

Result<std::vector<TrashItem>> TrashListService::restoredWith(const Principal &caller, const TrashItem &item, bool withFoldersAbove)
{
    auto items = withFoldersAbove ? foldersAbove(caller, item) : Result<std::vector<TrashItem>>();
    const auto others = item.isFolder() ? m_store.list(caller.orgId, {.seq = item.seq}) : Result<std::vector<TrashItem>>();
    if (!items || !others)
        return items ? others : items;
    std::multimap<QString, const TrashItem *> byFolder;
    for (const TrashItem &each : *others)
        byFolder.emplace(each.folderUid, &each);
    items->push_back(item);
    for (std::size_t next = items->size() - 1; next < items->size(); ++next) {
        if (!items->at(next).isFolder())
            continue;
        for (auto [inside, end] = byFolder.equal_range(items->at(next).uid); inside != end; ++inside)
            items->push_back(*inside->second);
    }
    std::ranges::stable_partition(*items, &TrashItem::isFolder); // a dashboard may use the library panels of any of them
    return items;
}

} // namespace mdash
