#include "features/dashboards/search/searchservice.h"

#include <algorithm>
#include <span>
#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What a caller may see, with the ids of folder chains worked out once per folder.
class Visibility
{
public:
    Visibility(const OrgContent &content, const CallerRights &rights, Right least)
        : m_content(content), m_rights(rights), m_least(least), m_uniform(rights.uniform())
    {
        for (const DashboardId id : rights.singledOut()) {
            if (const DashboardEntry *dashboard = content.dashboard(id))
                m_singledOut.insert(dashboard);
        }
    }

    [[nodiscard]] bool seesAll() const { return m_uniform && *m_uniform >= m_least; }
    [[nodiscard]] const QSet<const DashboardEntry *> &singledOut() const { return m_singledOut; }

    /// The dashboards of that folder, but for those that are singled out.
    bool seesInside(const QString &folderUid)
    {
        const auto known = m_inside.constFind(folderUid);
        if (known != m_inside.constEnd())
            return *known;
        return *m_inside.insert(folderUid, m_rights.allows(SecuredObject::dashboard({}, chain(folderUid)), m_least));
    }

    bool sees(const FolderEntry &folder)
    {
        if (m_uniform)
            return *m_uniform >= m_least;
        return m_rights.allows(SecuredObject::folder(folder.id, chain(folder.parentUid)), m_least);
    }

    bool sees(const DashboardEntry &dashboard)
    {
        if (m_uniform)
            return *m_uniform >= m_least;
        if (!m_singledOut.contains(&dashboard))
            return seesInside(dashboard.folderUid);
        return m_rights.allows(SecuredObject::dashboard(dashboard.id, chain(dashboard.folderUid)), m_least);
    }

private:
    const std::vector<FolderId> &chain(const QString &folderUid)
    {
        const auto known = m_chains.constFind(folderUid);
        if (known != m_chains.constEnd())
            return *known;
        std::vector<FolderId> ids;
        for (const FolderEntry *folder : m_content.path(folderUid))
            ids.push_back(folder->id);
        return *m_chains.insert(folderUid, std::move(ids));
    }

    const OrgContent &m_content;
    const CallerRights &m_rights;
    const Right m_least;
    const std::optional<Right> m_uniform;
    QHash<QString, std::vector<FolderId>> m_chains;
    QHash<QString, bool> m_inside;
    QSet<const DashboardEntry *> m_singledOut;
};

std::map<QString, int> visibleTagCounts(const OrgContent &content, Visibility visible)
{
    std::map<QString, int> counts;
    if (visible.seesAll()) {
        for (const auto &[tag, dashboards] : content.tagged().asKeyValueRange())
            counts[tag] = static_cast<int>(dashboards.size());
        return counts;
    }
    for (const auto &[folderUid, shelf] : content.shelves().asKeyValueRange()) {
        if (!visible.seesInside(folderUid))
            continue;
        for (const auto &[tag, count] : shelf.tagCounts.asKeyValueRange())
            counts[tag] += count;
    }
    for (const DashboardEntry *dashboard : visible.singledOut()) {
        const int correction = static_cast<int>(visible.sees(*dashboard)) - static_cast<int>(visible.seesInside(dashboard->folderUid));
        for (const QString &tag : dashboard->tags)
            counts[tag] += correction;
    }
    std::erase_if(counts, [](const auto &each) { return each.second == 0; });
    return counts;
}

/// One search over one organisation: takes what matches, page by page.
class Finder
{
public:
    Finder(const OrgContent &content, const SearchQuery &query, const CallerRights &rights, std::set<DashboardId> stars)
        : m_content(content), m_query(query), m_visible(content, rights, query.least), m_stars(std::move(stars)),
          m_folded(query.text.toCaseFolded()), m_skip(query.offset)
    {
        m_folderUids = QSet<QString>(query.folderUids.begin(), query.folderUids.end());
        for (const qint64 id : query.folderIds) {
            const FolderEntry *folder = content.folder(FolderId{id});
            m_folderUids.insert(id == 0 ? u"general"_s : folder ? folder->uid : u"?"_s);
        }
    }

    std::vector<SearchHit> run()
    {
        if (m_query.folders && m_query.tags.isEmpty() && !m_query.onlyStarred && m_query.dashboardIds.empty())
            findFolders();
        if (m_query.dashboards && !isFull())
            findDashboards();
        return std::move(m_hits);
    }

private:
    [[nodiscard]] bool isFull() const { return static_cast<qint64>(m_hits.size()) >= m_query.limit; }

    using Picked = std::vector<const DashboardEntry *>;
    using Sorted = std::span<const DashboardEntry *const>;
    static constexpr std::size_t few = 256; // checking this many costs less than finding a shorter list

    void findFolders()
    {
        if (m_folded.isEmpty())
            each(m_content.folders());
        else
            eachOfText(m_content.folderTitles(), m_content.folders());
    }

    /// Looks at as few as it can; matches() judges each.
    void findDashboards()
    {
        const std::size_t all = m_content.dashboards().size();
        if (m_query.onlyStarred || !m_query.dashboardIds.empty() || !m_query.dashboardUids.isEmpty())
            each(inOrder(named()));
        else if (const auto &kept = shortestKeptList(); kept.size() <= few)
            eachKept(kept);
        else if (const auto rare = ofRareText())
            each(*rare);
        else if (auto shelves = ofFewFolders(std::min(kept.size() - 1, all / 16)))
            eachMerged(std::move(*shelves));
        else if (!m_folded.isEmpty() && kept.size() == all)
            eachOfText(m_content.dashboardTitles(), m_content.dashboards());
        else
            eachKept(kept);
    }

    /// Where all of the list match, the pages before are not looked at.
    void eachKept(Sorted kept)
    {
        if (m_visible.seesAll() && m_folded.isEmpty() && m_folderUids.size() + m_query.tags.size() <= 1) {
            const std::size_t left = kept.size() - std::min(kept.size(), static_cast<std::size_t>(std::exchange(m_skip, 0)));
            kept = m_query.descending ? kept.first(left) : kept.last(left);
        }
        each(kept);
    }

    static bool isBefore(const DashboardEntry *a, const DashboardEntry *b)
    {
        return a->foldedTitle != b->foldedTitle ? a->foldedTitle < b->foldedTitle : a->uid < b->uid;
    }

    static Picked inOrder(Picked picked)
    {
        std::erase(picked, nullptr);
        std::ranges::sort(picked, isBefore);
        picked.erase(std::unique(picked.begin(), picked.end()), picked.end());
        return picked;
    }

    [[nodiscard]] Picked named() const
    {
        Picked picked;
        for (const qint64 id : m_query.dashboardIds)
            picked.push_back(m_content.dashboard(DashboardId{id}));
        for (const QString &uid : m_query.dashboardUids)
            picked.push_back(m_content.dashboard(uid));
        if (m_query.onlyStarred) {
            for (const DashboardId id : m_stars)
                picked.push_back(m_content.dashboard(id));
        }
        return picked;
    }

    [[nodiscard]] const OrgContent::Dashboards &shortestKeptList() const
    {
        static const OrgContent::Dashboards none;
        const OrgContent::Dashboards *shortest = &m_content.dashboards();
        if (m_folderUids.size() == 1) {
            const QString uid = m_folderUids.values().value(0);
            const auto shelf = m_content.shelves().constFind(uid == "general"_L1 ? QString() : uid);
            shortest = shelf == m_content.shelves().constEnd() ? &none : &shelf->dashboards;
        }
        for (const QString &tag : m_query.tags) {
            const auto alike = m_content.tagged().constFind(tag);
            if (alike == m_content.tagged().constEnd())
                return none;
            if (alike->size() < shortest->size())
                shortest = &*alike;
        }
        return *shortest;
    }

    /// The dashboards whose title contains the text, if they are few.
    [[nodiscard]] std::optional<Picked> ofRareText() const
    {
        if (m_folded.isEmpty())
            return std::nullopt;
        Picked picked;
        m_content.dashboardTitles().find(m_folded, false, [&](std::size_t at) {
            picked.push_back(m_content.dashboards()[at]);
            return picked.size() < few;
        });
        return picked.size() < few ? std::optional(std::move(picked)) : std::nullopt;
    }

    /// Lists of what is singled out or in wanted and visible folders; nothing if that is more than @p most dashboards.
    std::optional<std::vector<Sorted>> ofFewFolders(std::size_t most)
    {
        auto count = static_cast<std::size_t>(m_visible.singledOut().size());
        if (count > most || (m_visible.seesAll() && m_folderUids.size() <= 1))
            return std::nullopt;
        std::vector<Sorted> lists;
        for (const auto &[folderUid, shelf] : m_content.shelves().asKeyValueRange()) {
            if (!isInWantedFolder(folderUid) || !m_visible.seesInside(folderUid))
                continue;
            count += shelf.dashboards.size();
            if (count > most)
                return std::nullopt;
            lists.emplace_back(shelf.dashboards);
        }
        for (const DashboardEntry *const &dashboard : m_visible.singledOut()) {
            if (!m_visible.seesInside(dashboard->folderUid))
                lists.emplace_back(&dashboard, 1);
        }
        return lists;
    }

    /// Merges only as far as the page reaches. The lists are disjoint, and none is empty.
    void eachMerged(std::vector<Sorted> lists)
    {
        const bool descending = m_query.descending;
        const auto isLater = [&](Sorted a, Sorted b) { return descending ? isBefore(a.back(), b.back()) : isBefore(b.front(), a.front()); };
        std::ranges::make_heap(lists, isLater);
        while (!lists.empty() && !isFull()) {
            std::ranges::pop_heap(lists, isLater);
            Sorted &next = lists.back();
            each(descending ? next.last(1) : next.first(1));
            next = next.subspan(descending ? 0 : 1, next.size() - 1);
            if (next.empty())
                lists.pop_back();
            else
                std::ranges::push_heap(lists, isLater);
        }
    }

    template<class Entries>
    void each(const Entries &entries)
    {
        const auto consider = [&](const auto &entry) {
            if (matches(*entry))
                take(*entry);
        };
        if (m_query.descending) {
            for (auto it = entries.rbegin(); it != entries.rend() && !isFull(); ++it)
                consider(*it);
        } else {
            for (auto it = entries.begin(); it != entries.end() && !isFull(); ++it)
                consider(*it);
        }
    }

    template<class Entry>
    void take(const Entry &entry)
    {
        if (m_skip > 0)
            --m_skip;
        else
            m_hits.push_back(hit(entry));
    }

    /// Goes from title to title that holds the text.
    template<class Entries>
    void eachOfText(const TitleText &titles, const Entries &entries)
    {
        titles.find(m_folded, m_query.descending, [&](std::size_t at) {
            each(std::span(entries).subspan(at, 1));
            return !isFull();
        });
    }

    [[nodiscard]] bool isInWantedFolder(const QString &folderUid) const
    {
        return m_folderUids.isEmpty() || m_folderUids.contains(folderUid.isEmpty() ? u"general"_s : folderUid);
    }

    bool matches(const FolderEntry &folder)
    {
        return isInWantedFolder(folder.parentUid) && (m_query.dashboardUids.isEmpty() || m_query.dashboardUids.contains(folder.uid)) &&
               (m_folded.isEmpty() || folder.title.toCaseFolded().contains(m_folded)) && m_visible.sees(folder);
    }

    bool matches(const DashboardEntry &dashboard)
    {
        const auto isWanted = [&](const auto &list, const auto &value) {
            return list.empty() || std::find(list.begin(), list.end(), value) != list.end();
        };
        return isInWantedFolder(dashboard.folderUid) && isWanted(m_query.dashboardIds, dashboard.id.value) &&
               isWanted(m_query.dashboardUids, dashboard.uid) && (m_folded.isEmpty() || dashboard.foldedTitle.contains(m_folded)) &&
               std::all_of(m_query.tags.begin(), m_query.tags.end(), [&](const QString &tag) { return dashboard.tags.contains(tag); }) &&
               (!m_query.onlyStarred || m_stars.contains(dashboard.id)) && m_visible.sees(dashboard);
    }

    [[nodiscard]] SearchHit hit(const FolderEntry &folder) const
    {
        SearchHit hit{.isFolder = true, .id = folder.id.value, .uid = folder.uid, .title = folder.title, .slug = folder.slug};
        place(hit, folder.parentUid);
        return hit;
    }

    [[nodiscard]] SearchHit hit(const DashboardEntry &dashboard) const
    {
        SearchHit hit{.id = dashboard.id.value,
                      .uid = dashboard.uid,
                      .title = dashboard.title,
                      .slug = dashboard.slug,
                      .tags = dashboard.tags,
                      .isStarred = m_stars.contains(dashboard.id),
                      .version = dashboard.version};
        place(hit, dashboard.folderUid);
        return hit;
    }

    void place(SearchHit &hit, const QString &folderUid) const
    {
        if (const FolderEntry *folder = m_content.folder(folderUid)) {
            hit.folderId = folder->id;
            hit.folderUid = folder->uid;
            hit.folderTitle = folder->title;
            hit.folderSlug = folder->slug;
        }
    }

    const OrgContent &m_content;
    const SearchQuery &m_query;
    Visibility m_visible;
    std::set<DashboardId> m_stars;
    QString m_folded;
    QSet<QString> m_folderUids; // empty: any
    qint64 m_skip;
    std::vector<SearchHit> m_hits;
};

} // namespace

Result<std::vector<SearchHit>> SearchService::search(const Principal &caller, const SearchQuery &query)
{
    const auto rights = m_permissions.rightsOf(caller);
    if (!rights)
        return tl::unexpected(rights.error());
    std::set<DashboardId> stars;
    if (caller.userId.isSet()) {
        const auto starred = m_dashboards.starredBy(caller.orgId, caller.userId);
        if (!starred)
            return tl::unexpected(starred.error());
        stars.insert(starred->begin(), starred->end());
    }
    return m_catalogue.read(m_content, caller.orgId,
                            [&](const OrgContent &content) { return Finder(content, query, *rights, std::move(stars)).run(); });
}

Result<QStringList> SearchService::withSubfolders(OrgId orgId, const QStringList &folderUids)
{
    const QSet<QString> wanted(folderUids.begin(), folderUids.end());
    const auto isWanted = [&](const FolderEntry *folder) { return wanted.contains(folder->uid); };
    return m_catalogue.read(m_content, orgId, [&](const OrgContent &content) {
        QStringList uids = folderUids;
        for (const auto &folder : content.folders()) {
            if (wanted.contains(u"general"_s) || std::ranges::any_of(content.path(folder->parentUid), isWanted))
                uids.append(folder->uid);
        }
        return uids;
    });
}

Result<std::map<QString, int>> SearchService::tags(const Principal &caller)
{
    const auto rights = m_permissions.rightsOf(caller);
    if (!rights)
        return tl::unexpected(rights.error());
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        return visibleTagCounts(content, Visibility(content, *rights, Right::View));
    });
}

Result<QStringList> SearchService::uids(const Principal &caller, const std::vector<DashboardId> &ids)
{
    const auto rights = m_permissions.rightsOf(caller);
    if (!rights)
        return tl::unexpected(rights.error());
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        QStringList uids;
        Visibility visible(content, *rights, Right::View);
        for (const DashboardId id : ids) {
            const DashboardEntry *dashboard = content.dashboard(id);
            if (dashboard && visible.sees(*dashboard))
                uids.append(dashboard->uid);
        }
        return uids;
    });
}

} // namespace mdash
