#include "base/try.h"
#include "base/utf8.h"
#include "features/dashboards/library/libraryservice.h"
#include "features/grafanaimport/importsteps.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString importedLibraryKind = u"library panel"_s;

Result<std::optional<LibraryElement>> findLibraryElement(Database &database, const ImportRecordId &id)
{
    const std::vector<LibraryElement> found = TRY(LibraryStore(database).search(id.orgId, {.uid = id.key}));
    return found.empty() ? std::nullopt : std::optional(found.front());
}

ImportComparison libraryComparison(Database &database, const ImportRecordId &id, const std::optional<LibraryElement> &theirs)
{
    const auto describe = [](const std::optional<LibraryElement> &one) {
        return one ? ComparedValue(comparedFields({one->name, QString::number(one->folder.id), fromUtf8(one->model)})) : std::nullopt;
    };
    ImportComparison comparison{
        .id = id, .theirs = describe(theirs), .ours = [&database, id, describe] { return findLibraryElement(database, id).map(describe); }};
    if (theirs) {
        comparison.update = [&database, id, theirs]() -> Result<void> {
            const auto stored = TRY(findLibraryElement(database, id));
            const LibraryElement present = stored.value_or(LibraryElement());
            LibraryElement wanted = *theirs;
            wanted.id = present.id;
            wanted.version = present.version;
            const bool isUpdated = TRY(LibraryStore(database).update(wanted, {}));
            return isUpdated ? Result<void>() : skippedBecause(u"it was changed during the import"_s);
        };
    }
    return comparison;
}

Result<void> addLibraryElement(GrafanaImportRun &run, OrgId orgId, LibraryElement element, GrafanaImportSubject &subject)
{
    LibraryStore store(run.deps.database);
    const qint64 withSameName =
        TRY(store.count(orgId, {.name = element.name, .kind = element.kind, .folderIds = std::set{element.folder.id}}));
    if (withSameName > 0)
        element.name = renamedForImport(subject, element.uid);
    return run.write([&] { return store.insert(orgId, element, {}); });
}

Result<ImportOutcome> importLibraryElement(GrafanaImportRun &run, const ForeignRow &row, const ImportedOrganisation &org,
                                           GrafanaImportSubject &subject)
{
    const ImportRecordId id{org.id, importedLibraryKind, row.text("uid")};
    const ImportedFolder *folder = TRY(run.usableFolder(org, run.folderUidOfRow(row)));
    const auto model = TRY(JsonDocument::parse(row.utf8("model")));
    LibraryElement element{.kind = row.integer("kind"), .folder = {.id = folder ? folder->id.value : 0}};
    TRY(applyLibraryDraft({.uid = id.key, .name = subject.name, .model = model.root()}, element));
    const auto present = TRY(findLibraryElement(run.deps.database, id));
    const ImportOutcome outcome = present ? ImportOutcome::Present : ImportOutcome::Added;
    if (outcome == ImportOutcome::Added) {
        TRY(run.history.checkMayAdd(id, subject));
        TRY(addLibraryElement(run, org.id, element, subject));
    }
    ImportComparison comparison = libraryComparison(run.deps.database, id, element);
    comparison.presence = presenceOf(outcome);
    return run.history.compare(subject, comparison).map([&] { return outcome; });
}

} // namespace

Result<void> importLibrary(GrafanaImportRun &run)
{
    const auto take = [&](const ForeignRow &row, const ImportedOrganisation &org, GrafanaImportSubject &subject) {
        const auto outcome = importLibraryElement(run, row, org, subject);
        if (!outcome)
            run.history.markUnreadable(row.text("uid"));
        return outcome;
    };
    TRY(run.importEach({.table = "library_element", .pageSize = 100}, importedLibraryKind, take));
    return run.forEachDeleted("library_element", importedLibraryKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return run.history.compare({org.name, importedLibraryKind, record.name},
                                   libraryComparison(run.deps.database, record.id, std::nullopt));
    });
}

} // namespace mdash
