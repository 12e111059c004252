#pragma once

#include "platform/http/response.h"

namespace mdash {

/// How the settings and a proxy in front can disagree about our address. Each would send browsers round in circles.
enum class ProxyMismatch { PathCutOff, PathKept, HostReplaced };

/// 404, with a text that names the setting.
[[nodiscard]] Response explainMismatch(ProxyMismatch mismatch);

/// Sends the client to @p address with a mark in the query. If @p query, that of the request, has the mark already, a proxy has
/// undone that redirect: then explainMismatch().
[[nodiscard]] Response redirectOnce(const std::string &address, std::string_view query, int status, ProxyMismatch otherwise);

} // namespace mdash
