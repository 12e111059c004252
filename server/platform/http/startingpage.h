#pragma once

#include "platform/http/response.h"

namespace mdash {

/// A page with status 503 that reloads itself, in the browser's language. It needs no script, style sheet or other request.
[[nodiscard]] Response startingPage(std::string_view acceptLanguage);

} // namespace mdash
