#include "models/contentimport.h"

#include "base/try.h"
#include "languages/servertexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

ImportStep::Kind importedKindOf(const ImportedItem &item)
{
    using enum ImportStep::Kind;
    return item.kind == "folder"_L1 ? Folder : item.kind == "libraryPanel"_L1 ? LibraryPanel : Dashboard;
}

QString importedNotesOf(const ImportedItem &item)
{
    QStringList notes;
    for (const UserText &note : item.notes)
        notes.append(serverText(note));
    return notes.join(u' ');
}

/// A dashboard with only the references of @p file, which keeps the preview of thousands of files small.
std::string referencesOnly(const DashboardFile &file)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().key("panels").beginArray();
    for (const SourceRef &source : file.sources)
        json.beginObject().key("datasource").beginObject().member("uid", source.uid).member("type", source.type).endObject().endObject();
    for (const QString &uid : file.libraryPanelUids)
        json.beginObject().key("libraryPanel").beginObject().member("uid", uid).endObject().endObject();
    json.endArray().endObject();
    return text;
}

ExportedDashboard exportedDashboardOf(const DashboardFile &file, std::string json)
{
    return {file.access, file.uid,    file.title,       file.folders.empty() ? QString() : file.folders.back().uid,
            {},          file.inputs, {std::move(json)}};
}

ContentExport contentOfStep(const ImportStep &step, const ExportedContent &content)
{
    if (step.kind == ImportStep::Kind::Folder)
        return content.part(step.file.uid, {});
    if (step.kind == ImportStep::Kind::LibraryPanel)
        return content.part({}, {step.file.uid});
    ExportedDashboard dashboard = exportedDashboardOf(step.file, *step.file.text);
    ContentExport part = content.part(dashboard.folderUid, step.file.libraryPanelUids);
    part.dashboards.push_back(std::move(dashboard));
    return part;
}

std::string contentImportBody(ContentExport content, const ImportChoices &choices, bool overwrite)
{
    content.dataSources = choices.sources;
    return jsonOf(ContentImport{std::move(content), choices.access, choices.folderUid, overwrite});
}

} // namespace

ApiCall contentPreviewCall(const std::vector<ImportStep> &steps, const ExportedContent &content, const ImportChoices &choices)
{
    ContentExport all = content.all();
    for (const ImportStep &step : steps) {
        if (step.result != ImportStep::Outcome::Rejected)
            all.dashboards.push_back(exportedDashboardOf(step.file, referencesOnly(step.file)));
    }
    return {.path = u"/api/content/import/preview"_s,
            .method = "POST",
            .body = contentImportBody(std::move(all), choices, choices.onConflict == ImportChoices::OnConflict::Replace)};
}

void applyContentPreview(std::vector<ImportStep> &steps, const ExportedContent &content, const ContentImportResult &preview,
                         const QString &destinationText)
{
    QSet<QString> rejected;
    for (const ImportedItem &item : preview.items) {
        ImportStep step{.file = {.title = item.title, .uid = item.uid}, .kind = importedKindOf(item)};
        if (item.result == "failed"_L1)
            rejected.insert(step.key());
        if (step.kind == ImportStep::Kind::Dashboard || (item.result == "exists"_L1 && item.notes.isEmpty()))
            continue;
        QStringList titles = destinationText.isEmpty() ? QStringList() : QStringList{destinationText};
        for (const ExportedFolder &folder : contentOfStep(step, content).folders)
            titles.append(folder.title);
        step.folderText = titles.mid(0, titles.size() - (step.kind == ImportStep::Kind::Folder ? 1 : 0)).join(u" / "_s);
        step.result = item.result == "exists"_L1 ? ImportStep::Outcome::Keep : ImportStep::Outcome::New;
        steps.push_back(std::move(step));
    }
    applyImportedItems(steps, preview.items);
    for (ImportStep &step : steps) {
        step.newFolders.clear();
        if (step.writes() && rejected.contains(step.key())) {
            step.result = ImportStep::Outcome::Rejected;
            step.note.clear();
        }
    }
}

void applyImportedItems(std::vector<ImportStep> &steps, const std::vector<ImportedItem> &items)
{
    QHash<QString, const ImportedItem *> byKey;
    for (const ImportedItem &item : items) {
        if (item.result != "exists"_L1 || !item.notes.isEmpty()) // an earlier request of this import may have created it
            byKey.insert(ImportStep{.file = {.uid = item.uid}, .kind = importedKindOf(item)}.key(), &item);
    }
    for (ImportStep &step : steps) {
        if (const ImportedItem *item = byKey.value(step.key()); item && step.result != ImportStep::Outcome::Rejected) {
            step.warning = importedNotesOf(*item);
            step.isClosed = item->isClosed;
        }
    }
}

std::vector<WriteRequest> contentImportRequests(const std::vector<ImportStep> &steps, const ExportedContent &content,
                                                const ImportChoices &choices, const std::shared_ptr<std::vector<ImportedItem>> &items)
{
    const auto onResponse = [items](const ApiResponse &response) -> Result<void> {
        const auto result = TRY(readResponse<ContentImportResult>(response.body.toStdString()));
        items->insert(items->end(), result.items.begin(), result.items.end());
        if (!result.items.empty() && result.items.back().result == "failed"_L1) // the step's own item follows those that it needs
            return fail(ErrorCode::Conflict, importedNotesOf(result.items.back()));
        return {};
    };
    std::vector<WriteRequest> requests;
    for (const ImportStep &step : steps) {
        if (!step.writes())
            continue;
        std::string body = contentImportBody(contentOfStep(step, content), choices, step.result == ImportStep::Outcome::Replace);
        requests.push_back({.subject = step.file.title,
                            .call = ApiCall::submit("POST", u"/api/content/import"_s, std::move(body)),
                            .onResponse = onResponse,
                            .idempotency = WriteRequest::Idempotency::Idempotent});
    }
    return requests;
}

} // namespace mdash::console
