#pragma once

#include "models/dashboardimport.h"

namespace mdash::console {

// Imports the files of an export through /api/content/import.

/// Asks the node what @p steps would do to permissions, folders, library panels and data sources.
[[nodiscard]] ApiCall contentPreviewCall(const std::vector<ImportStep> &steps, const ExportedContent &content,
                                         const ImportChoices &choices);
/// Adds the node's notes and rejections to @p steps, and appends a step for each folder and library panel that is new or has a note.
void applyContentPreview(std::vector<ImportStep> &steps, const ExportedContent &content, const ContentImportResult &preview,
                         const QString &destinationText);
/// Replaces the notes of the preview with those of the import.
void applyImportedItems(std::vector<ImportStep> &steps, const std::vector<ImportedItem> &items);
/// One request for each step that writes. Each carries all that its item needs, and can be repeated. Responses are added to @p items.
[[nodiscard]] std::vector<WriteRequest> contentImportRequests(const std::vector<ImportStep> &steps, const ExportedContent &content,
                                                              const ImportChoices &choices,
                                                              const std::shared_ptr<std::vector<ImportedItem>> &items);

} // namespace mdash::console
