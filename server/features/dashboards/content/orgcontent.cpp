#include "features/dashboards/content/orgcontent.h"

#include "features/dashboards/content/slug.h"

#include <algorithm>

namespace mdash {
namespace {

constexpr int deepestFolder = 64; // against a cycle in damaged data

QString sortKey(const FolderEntry &folder) { return folder.title.toCaseFolded(); }
QString sortKey(const DashboardEntry &dashboard) { return dashboard.foldedTitle; }

template<class Pointer, class Entry>
auto placeOf(std::vector<Pointer> &entries, const Entry &entry)
{
    const auto key = std::pair(sortKey(entry), entry.uid);
    return std::lower_bound(entries.begin(), entries.end(), key,
                            [](const auto &each, const auto &wanted) { return std::pair(sortKey(*each), each->uid) < wanted; });
}

/// Where @p entry stood.
template<class Pointer>
std::size_t eraseFrom(std::vector<Pointer> &entries, const Pointer &entry)
{
    const auto place = placeOf(entries, *entry);
    Q_ASSERT(place != entries.end() && *place == entry);
    return static_cast<std::size_t>(entries.erase(place) - entries.begin());
}

template<class Pointer>
void sortByTitle(std::vector<Pointer> &entries)
{
    std::sort(entries.begin(), entries.end(), [](const auto &a, const auto &b) {
        return std::pair(sortKey(*a), a->uid) < std::pair(sortKey(*b), b->uid);
    });
}

} // namespace

void OrgContent::assign(std::vector<FolderEntry> folders, std::vector<DashboardEntry> dashboards)
{
    *this = {};
    for (FolderEntry &folder : folders)
        m_foldersByTitle.push_back(add(std::move(folder)));
    for (DashboardEntry &dashboard : dashboards) {
        if (!m_dashboards.contains(dashboard.uid)) // replacing an entry would leave its pointer dangling
            m_dashboardsByTitle.push_back(add(std::move(dashboard)));
    }
    sortByTitle(m_foldersByTitle);
    sortByTitle(m_dashboardsByTitle);
    for (const auto &folder : m_foldersByTitle)
        m_folderTitles.insert(m_folderTitles.size(), sortKey(*folder));
    for (const auto &dashboard : m_dashboardsByTitle) {
        m_dashboardTitles.insert(m_dashboardTitles.size(), dashboard->foldedTitle);
        shelve(dashboard);
    }
}

void OrgContent::shelve(const DashboardEntry *entry)
{
    Shelf &shelf = m_shelves[entry->folderUid];
    shelf.dashboards.insert(placeOf(shelf.dashboards, *entry), entry);
    for (const QString &tag : entry->tags) {
        ++shelf.tagCounts[tag];
        Dashboards &alike = m_tagged[tag];
        alike.insert(placeOf(alike, *entry), entry);
    }
}

void OrgContent::unshelve(const DashboardEntry *entry)
{
    Shelf &shelf = m_shelves[entry->folderUid];
    for (const QString &tag : entry->tags) {
        if (--shelf.tagCounts[tag] == 0)
            shelf.tagCounts.remove(tag);
        eraseFrom(m_tagged[tag], entry);
        if (m_tagged[tag].empty())
            m_tagged.remove(tag);
    }
    eraseFrom(shelf.dashboards, entry);
    if (shelf.dashboards.empty())
        m_shelves.remove(entry->folderUid);
}

std::shared_ptr<const FolderEntry> OrgContent::add(FolderEntry folder)
{
    folder.slug = slugOf(folder.title);
    auto entry = std::make_shared<const FolderEntry>(std::move(folder));
    m_folderUids.insert(entry->id.value, entry->uid);
    m_folders.insert(entry->uid, entry);
    return entry;
}

const DashboardEntry *OrgContent::add(DashboardEntry dashboard)
{
    dashboard.foldedTitle = dashboard.title.toCaseFolded();
    dashboard.slug = slugOf(dashboard.title);
    dashboard.tags.removeDuplicates();
    auto entry = std::make_shared<const DashboardEntry>(std::move(dashboard));
    m_dashboardUids.insert(entry->id.value, entry->uid);
    m_dashboards.insert(entry->uid, entry);
    return entry.get();
}

void OrgContent::put(FolderEntry folder)
{
    removeFolder(folder.uid);
    const auto entry = add(std::move(folder));
    const auto place = m_foldersByTitle.insert(placeOf(m_foldersByTitle, *entry), entry);
    m_folderTitles.insert(static_cast<std::size_t>(place - m_foldersByTitle.begin()), sortKey(*entry));
}

void OrgContent::put(DashboardEntry dashboard)
{
    removeDashboard(dashboard.uid);
    const auto entry = add(std::move(dashboard));
    const auto place = m_dashboardsByTitle.insert(placeOf(m_dashboardsByTitle, *entry), entry);
    m_dashboardTitles.insert(static_cast<std::size_t>(place - m_dashboardsByTitle.begin()), entry->foldedTitle);
    shelve(entry);
}

void OrgContent::removeFolder(const QString &uid)
{
    const auto entry = m_folders.take(uid);
    if (!entry)
        return;
    m_folderTitles.erase(eraseFrom(m_foldersByTitle, entry));
    m_folderUids.remove(entry->id.value);
}

void OrgContent::removeDashboard(const QString &uid)
{
    const auto entry = m_dashboards.take(uid);
    if (!entry)
        return;
    m_dashboardTitles.erase(eraseFrom(m_dashboardsByTitle, entry.get()));
    m_dashboardUids.remove(entry->id.value);
    unshelve(entry.get());
}

const FolderEntry *OrgContent::folder(const QString &uid) const
{
    return m_folders.value(uid).get();
}

const FolderEntry *OrgContent::folder(FolderId id) const
{
    return folder(m_folderUids.value(id.value));
}

const DashboardEntry *OrgContent::dashboard(const QString &uid) const
{
    return m_dashboards.value(uid).get();
}

const DashboardEntry *OrgContent::dashboard(DashboardId id) const
{
    return dashboard(m_dashboardUids.value(id.value));
}

std::vector<const FolderEntry *> OrgContent::path(const QString &folderUid) const
{
    std::vector<const FolderEntry *> chain;
    for (const FolderEntry *each = folder(folderUid); each && chain.size() < deepestFolder; each = folder(each->parentUid))
        chain.push_back(each);
    std::reverse(chain.begin(), chain.end());
    return chain;
}

} // namespace mdash
