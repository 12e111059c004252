#pragma once

#include "base/json.h"

#include <optional>

namespace mdash::console {

/// Text of dashboards. A file holds the dashboard alone, as the field's programs exchange them.

[[nodiscard]] QString dashboardPath(const QString &uid);
/// Of the dashboard in the schema that it was saved in; of the newest version unless one is named.
[[nodiscard]] QString storedDashboardPath(const QString &uid, int version = 0);

/// @p text in quotation marks.
[[nodiscard]] std::string jsonText(const QString &text);
/// @p json, which is compact and good, with a line for each member; changes no value.
[[nodiscard]] std::string withLines(std::string_view json);
/// With lines, in its order and with its numbers, but without the `id` and `version` of this database.
[[nodiscard]] std::string portableText(const JsonValue &dashboard);
/// That of the dashboard in an answer of GET /api/dashboards/uid/:uid. Fails with BadGateway if there is none.
[[nodiscard]] Result<std::string> fileTextOf(std::string_view answer);

/// A name for a file or folder: not hidden, and without what some system refuses.
[[nodiscard]] QString safeNameOf(const QString &title);
[[nodiscard]] QString fileNameOf(const QString &title, const QString &uid);

struct TextProblem
{
    int line = 1;
    QString sentence;
};
/// Why @p text cannot be saved as the dashboard @p uid.
[[nodiscard]] std::optional<TextProblem> problemOfDraft(const QByteArray &text, const QString &uid);

} // namespace mdash::console
