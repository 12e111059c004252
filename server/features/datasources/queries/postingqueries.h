#pragma once

#include "platform/http/router.h"

namespace mdash {

/// A POST route that runs the queries in its body. With a posting query, a request is an audited write, and needs an Editor.
[[nodiscard]] Route routeForQueries(std::string path, Access access, std::size_t maxBody, Handler serve);

} // namespace mdash
