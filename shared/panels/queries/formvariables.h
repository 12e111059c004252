#pragma once

#include "base/json.h"
#include "panels/variables/interpolate.h"

namespace mdash {

/// Replaces the variables in @p text, the member @p key of a query for which isFormLanguage() is true. Fails as interpolateQuery() does.
[[nodiscard]] Result<std::string> interpolateFormMember(std::string_view text, std::string_view key, const Scope &scope,
                                                        QueryLanguage language);

/// AWS dimensions as JSON, each with the list of its values.
[[nodiscard]] Result<std::string> interpolateDimensions(const JsonValue &dimensions, const Scope &scope);

/// Whether @p url starts with a scheme or a host, and not with a path.
[[nodiscard]] bool isAbsoluteUrl(std::string_view url);

} // namespace mdash
