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
    const QString inFolder =
        u"SELECT e.folder_id AS target, e.name FROM library_element e WHERE e.org_id = ? AND "_s + LibraryStore::connectionCountSql();
    references.addDependants(panels, Referent::Organisation, u"SELECT org_id AS target, name FROM library_element"_s);
    references.addDependants(panels, Referent::Folder, QString(inFolder + u" = 0"_s));
    references.addDependants(used, Referent::Folder, QString(inFolder + u" > 0"_s));
    references.addEmbedders(std::bind_front(dashboardsWithPanelsOf, std::ref(references.database())));
}

} // namespace mdash
