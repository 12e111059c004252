#pragma once

#include "base/json.h"
#include "platform/http/router.h"

namespace mdash {

/// Whether any query within @p json chooses the HTTP method POST, and so may change something on its server.
[[nodiscard]] bool hasPostingQuery(const JsonValue &json);

/// Forbidden, for such a query where it must not run.
[[nodiscard]] tl::unexpected<Error> refusePostingQuery();

/// A POST route that runs the queries in its body. With a posting query, a request is an audited write, and needs an Editor.
[[nodiscard]] Route routeForQueries(std::string path, Access access, std::size_t maxBody, Handler serve);

} // namespace mdash
