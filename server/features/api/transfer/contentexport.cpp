#include "features/api/transfer/contentexport.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/dashboards/library/libraryreferences.h"
#include "panels/queries/sourcereferences.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isHiddenOrGone(const Error &error)
{
    return error.code == ErrorCode::Forbidden || error.code == ErrorCode::NotFound;
}

class ContentExporter
{
public:
    ContentExporter(const TransferDependencies &deps, const Principal &caller) : m_deps(deps), m_caller(caller) {}

    Result<ContentExport> run(const ExportSelection &selection)
    {
        m_sources = TRY(m_deps.sources.dataSources(m_caller.orgId));
        if (selection.dashboardUid.isEmpty()) {
            TRY(addTree(selection));
        } else {
            const DashboardView view = TRY(m_deps.dashboards.get(m_caller, selection.dashboardUid));
            TRY(addDashboard(view));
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
        for (const FolderEntry &folder : below)
            folderUids.append(folder.uid);
        for (const QString &uid : folderUids) {
            TRY(addFolder(uid));
            if (selection.hasDashboards)
                TRY(addDashboardsIn(uid));
        }
        return addLibraryPanels({.folderUids = selection.folderUid.isEmpty() ? QStringList() : folderUids});
    }

    Result<void> addDashboardsIn(const QString &folderUid)
    {
        const auto entries = TRY(m_deps.dashboardsStore.inFolder(m_caller.orgId, folderUid));
        for (const DashboardEntry &entry : entries) {
            const auto view = m_deps.dashboards.get(m_caller, entry.uid);
            if (view)
                TRY(addDashboard(*view));
            else if (!isHiddenOrGone(view.error()))
                return tl::unexpected(view.error());
        }
        return {};
    }

    /// Only an Admin of @p object may read its permissions. Others learn no more than that every member can view it.
    Result<ExportedAccess> accessTo(const SecuredObject &object, Right callerPermission)
    {
        const auto grants = TRY(m_deps.permissions.grantsOn(m_caller.orgId, object));
        const bool hasRolesOnly = callerPermission < Right::Admin;
        if (hasRolesOnly && std::ranges::none_of(grants, [](const ObjectGrant &each) { return each.grantee.role == OrgRole::Viewer; }))
            return ExportedAccess();
        std::vector<ExportedGrant> permissions;
        for (const ObjectGrant &grant : grants) {
            if (hasRolesOnly && grant.grantee.role == OrgRole::None)
                continue;
            auto named = TRY(m_deps.grantees.exported(grant));
            permissions.push_back(std::move(named));
        }
        return ExportedAccess{std::move(permissions), hasRolesOnly};
    }

    /// Adds the folder after those above it. Returns @p uid, or an empty string if the caller cannot see the folder.
    Result<QString> addFolder(const QString &uid)
    {
        if (uid.isEmpty() || m_folderUids.contains(uid))
            return uid;
        const auto view = m_deps.folders.get(m_caller, uid);
        if (!view)
            return isHiddenOrGone(view.error()) ? Result<QString>() : tl::unexpected(view.error());
        m_folderUids.insert(uid);
        const QString parentUid = TRY(addFolder(view->folder.parentUid));
        auto access = TRY(accessTo(SecuredObject::folder(view->folder.id, idsOf(view->parents)), view->right));
        TRY(append(m_export.folders, {std::move(access), uid, view->folder.title, view->folder.description, parentUid}));
        return uid;
    }

    Result<void> addDashboard(const DashboardView &view)
    {
        const DashboardEntry &entry = view.record.entry;
        const JsonDocument document = TRY(JsonDocument::parse(*view.body));
        auto access = TRY(accessTo(DashboardsService::secured(view), view.right));
        ExportedDashboard exported{std::move(access), entry.uid, entry.title};
        exported.folderUid = TRY(addFolder(entry.folderUid));
        exported.dashboard.text = withPresentNames(document.root(), *view.body);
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
    DataSourceList m_sources;
    ContentExport m_export;
    std::set<QString> m_folderUids, m_panelUids;
    std::set<std::string> m_sourceUids;
    std::size_t m_bytes = 0;
};

} // namespace

Result<ContentExport> exportContent(const TransferDependencies &deps, const Principal &caller, const ExportSelection &selection)
{
    return ContentExporter(deps, caller).run(selection);
}

} // namespace mdash
