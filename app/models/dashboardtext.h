#pragma once

#include "base/json.h"

#include <optional>

namespace mdash::console {

/// Helpers for dashboard JSON. A file contains only the dashboard, which is the format that Grafana and its tools exchange.

[[nodiscard]] QString dashboardPath(const QString &uid);
/// The API path of the dashboard in its stored schema. A @p version of 0 selects the latest.
[[nodiscard]] QString storedDashboardPath(const QString &uid, int version = 0);

/// Returns @p text as a JSON string literal.
[[nodiscard]] std::string jsonText(const QString &text);
/// Pretty-prints @p json, which must be compact and valid, with one field per line. Values are not changed.
[[nodiscard]] std::string withLines(std::string_view json);
/// Pretty-prints the dashboard, preserving field order and numbers, but without the database-specific `id` and `version`.
[[nodiscard]] std::string portableText(const JsonValue &dashboard);

/// Converts @p title to a file or directory name that is not hidden and is valid on all platforms.
[[nodiscard]] QString safeNameOf(const QString &title);
[[nodiscard]] QString fileNameOf(const QString &title, const QString &uid);

struct TextProblem
{
    int line = 1;
    QString message;
};
/// Checks whether @p text can be saved as the dashboard @p uid, and returns the problem if not.
[[nodiscard]] std::optional<TextProblem> problemOfDraft(const QByteArray &text, const QString &uid);

} // namespace mdash::console
