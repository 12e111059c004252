#pragma once

#include "base/json.h"
#include "features/alerting/templates/templatelibrary.h"

namespace mdash {

inline constexpr std::string_view noopUrl = "grafana://noop"; // sends nothing

/// Expands the URL template @p source for the notification whose stored body is @p payload. Unlike the other texts, the URL is expanded at
/// each attempt and not stored, because it may be a secret. Fails with InvalidInput.
[[nodiscard]] Result<std::string> expandedUrl(const std::string &source, const JsonValue &payload, const TemplateLibrary::Files &templates);

} // namespace mdash
