#pragma once

#include "platform/http/response.h"

namespace mdash {

/// Ways in which the settings and a reverse proxy can disagree about the server's URL. Each would cause a redirect loop.
enum class ProxyMismatch { PathCutOff, PathKept, HostReplaced };

/// A 404 response whose text names the setting.
[[nodiscard]] Response explainMismatch(ProxyMismatch mismatch);

/// Redirects to @p address with a marker in the query string. If the request's @p query already has the marker, a proxy has undone the
/// redirect, and this returns explainMismatch().
[[nodiscard]] Response redirectOnce(const std::string &address, std::string_view query, int status, ProxyMismatch otherwise);

} // namespace mdash
