#pragma once

#include "api/content.h"
#include "base/error.h"

namespace mdash::console {

/// Text of dashboard files. A file holds the dashboard alone, as the field's programs exchange them.

/// @p json, which is compact and good, with line breaks; changes no value.
[[nodiscard]] std::string withLines(std::string_view json);

/// The dashboard in an answer of GET /api/dashboards/uid/:uid as a file's text: its order and numbers stay, a line for each member, and
/// no number of this database in it. Fails with BadGateway if there is none.
[[nodiscard]] Result<std::string> fileTextOf(std::string_view answer);
/// A name for its file, without folders and characters that some system refuses.
[[nodiscard]] QString fileNameOf(const QString &title, const QString &uid);

/// What to import from a file's text: a dashboard, or an answer of the API around one. Inputs that are data sources get one of the same
/// type, the default one if it is. Fails with InvalidInput that says what the text lacks.
[[nodiscard]] Result<DashboardToImport> importOf(std::string_view fileText, const std::vector<DataSourceReport> &sources);

} // namespace mdash::console
