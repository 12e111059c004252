#pragma once

#include <string>
#include <vector>

namespace mdash {

/// `scheme://host:port`, or empty unless @p url is an HTTP URL.
[[nodiscard]] std::string originOfUrl(const std::string &url);

/// Whether @p url has the origin of one of @p bases, and that base's path or one below it. False for a path that a server could take
/// for another, such as one with an encoded `..`.
[[nodiscard]] bool isWithinUrls(const std::string &url, const std::vector<std::string> &bases);

} // namespace mdash
