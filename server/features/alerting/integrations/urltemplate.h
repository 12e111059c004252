#pragma once

#include "base/json.h"
#include "features/alerting/templates/templatelibrary.h"

namespace mdash {

/// The URL that the template @p source gives for the notification whose stored body is @p payload. It is expanded at each attempt and
/// not with the other texts, which are stored, because a URL may be a secret. Fails with InvalidInput.
[[nodiscard]] Result<std::string> expandedUrl(const std::string &source, const JsonValue &payload, const TemplateLibrary::Files &templates);

} // namespace mdash
