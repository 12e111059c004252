#include "base/try.h"
#include "features/dashboards/library/libraryfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

Result<ReferenceTargets::ById> dashboardsWithPanelsOf(Database &database, const ReferenceTargets &targets)
{
    const QString sql = u"SELECT e.folder_id AS target, d.id, d.uid, d.title FROM library_element e"
                        " JOIN library_connection c ON c.org_id = e.org_id AND c.element_uid = e.uid"
                        " JOIN dashboard d ON d.id = c.dashboard_id AND d.version = c.dashboard_version WHERE e.org_id = ?"_s;
    ReferenceTargets::ById found;
    const auto read = [&](const Row &row) { found[row.integer(1)] = {row.text(2), row.text(3)}; };
    return ReferencesStore(database).forEachReferring(sql, targets, Referent::Folder, read).map([&] { return found; });
}

enum class PanelUse { None, InTrash, Elsewhere };

/// The panels in the folders of @p targets whose strongest use is @p wanted. Dashboards that are deleted with them do not count.
Result<QStringList> libraryPanelsWithUse(Database &database, PanelUse wanted, const ReferenceTargets &targets)
{
    const QString sql = u"SELECT e.folder_id AS target, e.id, e.name, d.id AS live, %1 AS deleted FROM library_element e"
                        " LEFT JOIN library_connection k ON k.org_id = e.org_id AND k.element_uid = e.uid"
                        " LEFT JOIN dashboard d ON d.id = k.dashboard_id AND d.version = k.dashboard_version"
                        " WHERE e.org_id = ?"_s.arg(LibraryStore::trashCountSql());
    std::map<std::pair<qint64, QString>, PanelUse> uses;
    const auto read = [&](const Row &row) {
        const bool isElsewhere = !row.isNull(3) && !targets.of(Referent::Dashboard).contains(row.integer(3));
        PanelUse &use = uses[{row.integer(1), row.text(2)}];
        use = std::max(use, isElsewhere ? PanelUse::Elsewhere : row.integer(4) == 0 ? PanelUse::None : PanelUse::InTrash);
    };
    TRY(ReferencesStore(database).forEachReferring(sql, targets, Referent::Folder, read));
    QStringList names;
    for (const auto &[panel, use] : uses) {
        if (use == wanted)
            names.append(panel.second);
    }
    return names;
}

} // namespace

void LibraryWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"library_element.folder_id"});
    references.addColumns(References::Handling::Internal, {"library_connection.dashboard_id", "trash_library_element.folder_id"});
    references.addColumns(References::Handling::History, {"library_element.created_by", "library_element.updated_by",
                                                          "trash_library_element.created_by", "trash_library_element.updated_by"});
    const DependantKind panels{u"libraryPanels"_s, userText("references.libraryPanels", u"Library panels"_s)};
    const DependantKind used{.kind = u"libraryPanelsInUse"_s,
                             .label = userText("references.libraryPanelsInUse", u"Library panels in use"_s),
                             .blocksDeletion = true};
    const DependantKind needed{u"libraryPanelsOfDeleted"_s,
                               userText("references.libraryPanelsOfDeleted", u"Library panels that deleted dashboards use"_s)};
    references.addDependants(panels, Referent::Organisation, u"SELECT org_id AS target, name FROM library_element"_s);
    for (const auto &[kind, use] : {std::pair(panels, PanelUse::None), {needed, PanelUse::InTrash}, {used, PanelUse::Elsewhere}})
        references.addDependants(kind, Referent::Folder, std::bind_front(libraryPanelsWithUse, std::ref(references.database()), use));
    references.addEmbedders(std::bind_front(dashboardsWithPanelsOf, std::ref(references.database())));
}

} // namespace mdash
