#include "features/dashboards/library/libraryfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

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
}

} // namespace mdash
