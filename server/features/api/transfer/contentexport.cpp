#include "features/api/transfer/contentexport.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/dashboards/library/libraryreferences.h"
#include "panels/queries/sourcereferences.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Only an Admin of an object may read its permissions. Others learn no more than that every member can view it.
ExportedAccess exportedAccessOf(const std::vector<ObjectGrant> &grants, Right callerPermission)
{
    const bool hasRolesOnly = callerPermission < Right::Admin;
    if (hasRolesOnly && std::ranges::none_of(grants, [](const ObjectGrant &each) { return each.grantee.role == OrgRole::Viewer; }))
        return {};
    std::vector<ExportedGrant> permissions;
    for (const ObjectGrant &grant : grants) {
        if (!hasRolesOnly || grant.grantee.role != OrgRole::None)
            permissions.push_back(GranteeNamesStore::exported(grant));
    }
    return {std::move(permissions), hasRolesOnly};
}

class ContentExporter
{
public:
    ContentExporter(const TransferDependencies &deps, const Principal &caller, CallerRights rights)
        : m_deps(deps), m_caller(caller), m_rights(std::move(rights))
    {}

    Result<ContentExport> run(const ExportSelection &selection)
    {
        m_sources = TRY(m_deps.sources.dataSources(m_caller.orgId));
        if (selection.dashboardUid.isEmpty()) {
            TRY(addTree(selection));
        } else {
            const DashboardView view = TRY(m_deps.dashboards.get(m_caller, selection.dashboardUid));
            TRY(addDashboards({&view.record.entry, 1}));
        }
        const auto grants = TRY(m_deps.permissions.grantsOnEach(m_caller.orgId, m_securedFolders));
        for (std::size_t i = 0; i < m_folders.size(); ++i) {
            const FolderEntry &folder = m_folders[i];
            TRY(append(m_export.folders, {exportedAccessOf(grants[i], m_rights.on(m_securedFolders[i])), folder.uid, folder.title,
                                          folder.description, folder.parentUid}));
        }
        return std::move(m_export);
    }

private:
    Result<void> addTree(const ExportSelection &selection)
    {
        if (!selection.folderUid.isEmpty())
            TRY(m_deps.folders.get(m_caller, selection.folderUid));
        const auto below = TRY(m_deps.foldersStore.descendants(m_caller.orgId, selection.folderUid));
        QStringList folderUids{selection.folderUid};
        for (const FolderEntry &folder : below) {
            folderUids.append(folder.uid);
            m_readFolders.emplace(folder.uid, folder);
        }
        for (const QString &uid : folderUids)
            TRY(addFolder(uid));
        const auto entries =
            TRY(m_deps.dashboardsStore.inFolders(m_caller.orgId, selection.hasDashboards ? keysOf(folderUids) : SqlValues()));
        constexpr std::size_t batch = 32; // their JSON is in memory together
        for (std::size_t first = 0; first < entries.size(); first += batch)
            TRY(addDashboards(std::span(entries).subspan(first, std::min(batch, entries.size() - first))));
        return addLibraryPanels({.folderUids = selection.folderUid.isEmpty() ? QStringList() : folderUids});
    }

    /// From the root down to that folder.
    Result<std::vector<FolderId>> pathTo(QString uid)
    {
        constexpr std::size_t deepest = 64; // against a cycle in damaged data
        std::vector<FolderId> path;
        while (!uid.isEmpty() && path.size() < deepest) {
            if (!m_readFolders.contains(uid)) {
                const auto folder = TRY(m_deps.foldersStore.find(m_caller.orgId, uid));
                if (!folder)
                    break;
                m_readFolders.emplace(uid, *folder);
            }
            path.insert(path.begin(), m_readFolders.at(uid).id);
            uid = m_readFolders.at(uid).parentUid;
        }
        return path;
    }

    /// Adds the folder after those above it. Returns @p uid, or an empty string if the caller cannot see the folder.
    Result<QString> addFolder(const QString &uid)
    {
        if (m_folderUids.contains(uid))
            return uid;
        const std::vector<FolderId> path = TRY(pathTo(uid));
        if (path.empty())
            return QString();
        SecuredObject secured = SecuredObject::folder(path.back(), {path.begin(), path.end() - 1});
        if (!m_rights.allows(secured, Right::View))
            return QString();
        m_folderUids.insert(uid);
        FolderEntry folder = m_readFolders.at(uid);
        folder.parentUid = TRY(addFolder(folder.parentUid));
        m_folders.push_back(std::move(folder));
        m_securedFolders.push_back(std::move(secured));
        return uid;
    }

    /// Leaves out those that the caller cannot see, or that are gone.
    Result<void> addDashboards(std::span<const DashboardEntry> entries)
    {
        std::vector<const DashboardEntry *> visible;
        std::vector<SecuredObject> secured;
        for (const DashboardEntry &entry : entries) {
            auto path = TRY(pathTo(entry.folderUid));
            const bool isFolderGone = path.empty() && !entry.folderUid.isEmpty();
            if (SecuredObject object = SecuredObject::dashboard(entry.id, std::move(path));
                !isFolderGone && m_rights.allows(object, Right::View)) {
                visible.push_back(&entry);
                secured.push_back(std::move(object));
            }
        }
        const auto grants = TRY(m_deps.permissions.grantsOnEach(m_caller.orgId, secured));
        const auto bodies = TRY(m_deps.dashboardsStore.currentData(keysOf(secured, &SecuredObject::id)));
        for (std::size_t i = 0; i < visible.size(); ++i) {
            if (const auto body = bodies.find(visible[i]->id); body != bodies.end())
                TRY(addDashboard(*visible[i], body->second, exportedAccessOf(grants[i], m_rights.on(secured[i]))));
        }
        return {};
    }

    Result<void> addDashboard(const DashboardEntry &entry, const std::string &body, ExportedAccess access)
    {
        const JsonDocument document = TRY(JsonDocument::parse(body));
        ExportedDashboard exported{std::move(access), entry.uid, entry.title};
        exported.folderUid = TRY(addFolder(entry.folderUid));
        exported.dashboard.text = withPresentNames(document.root(), body);
        for (const QString &uid : libraryUidsIn(document.root())) {
            exported.libraryPanelUids.push_back(uid);
            if (!m_panelUids.contains(uid))
                TRY(addLibraryPanels({.uid = uid}));
        }
        addSourcesOf(document.root());
        return append(m_export.dashboards, std::move(exported));
    }

    Result<void> addLibraryPanels(LibrarySearch wanted)
    {
        wanted.kind = LibraryElement::panel;
        for (qint64 total = 1; wanted.offset < total; wanted.offset += wanted.limit) {
            const LibraryPage page = TRY(m_deps.library.search(m_caller, wanted));
            total = page.total;
            for (const LibraryElement &element : page.elements) {
                if (!m_panelUids.insert(element.uid).second)
                    continue;
                const JsonDocument model = TRY(JsonDocument::parse(element.model));
                addSourcesOf(model.root());
                TRY(addFolder(element.folder.uid));
                TRY(append(m_export.libraryPanels,
                           {element.uid, element.name, element.folder.uid, {withPresentNames(model.root(), element.model)}}));
            }
        }
        return {};
    }

    /// Another server does not know the former names of data sources. @p text is that of @p json.
    [[nodiscard]] std::string withPresentNames(const JsonValue &json, const std::string &text) const
    {
        const auto renamed = [this](const SourceRef &ref) {
            const DataSourceEntry *source = m_sources.find(ref);
            return source && source->wasNamed(ref.uid) ? source : nullptr;
        };
        return std::ranges::any_of(sourceReferencesIn(json), renamed) ? withReplacedSources(json, renamed) : text;
    }

    void addSourcesOf(const JsonValue &json)
    {
        for (const SourceRef &ref : sourceReferencesIn(json)) {
            if (const DataSourceEntry *source = m_sources.find(ref); source && m_sourceUids.insert(source->uid).second)
                m_export.dataSources.push_back({source->uid, source->name, source->type});
        }
    }

    template<class Item>
    Result<void> append(std::vector<Item> &list, Item item)
    {
        constexpr std::size_t maxMiB = maxTransferMiB - 2; // leaves room for the data sources and the options of an import
        m_bytes += jsonOf(item).size();
        if (m_bytes > maxMiB << 20)
            return fail(ErrorCode::TooLarge,
                        userText("transfer.exportTooLarge",
                                 u"The export is larger than %1 MiB. Export one folder or dashboard at a time."_s, maxMiB));
        list.push_back(std::move(item));
        return {};
    }

    const TransferDependencies &m_deps;
    const Principal &m_caller;
    const CallerRights m_rights;
    DataSourceList m_sources;
    std::map<QString, FolderEntry> m_readFolders; // by uid
    std::vector<FolderEntry> m_folders; // to export
    std::vector<SecuredObject> m_securedFolders; // of those
    ContentExport m_export;
    std::set<QString> m_folderUids, m_panelUids;
    std::set<std::string> m_sourceUids;
    std::size_t m_bytes = 0;
};

} // namespace

Result<ContentExport> exportContent(const TransferDependencies &deps, const Principal &caller, const ExportSelection &selection)
{
    CallerRights rights = TRY(deps.permissions.rightsOf(caller));
    return ContentExporter(deps, caller, std::move(rights)).run(selection);
}

} // namespace mdash
