#pragma once

#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

using RequestPairs = std::vector<std::pair<std::string, std::string>>;

/// An HTTP request as a query describes it.
struct ChosenRequest
{
    std::string url; // absolute, or relative to the data source's
    JsonValue parameters{}, headers{}; // lists of pairs, or of objects with `key` and `value`
    bool isPost = false;
    std::string body{}, contentType{}, accept{};
    RequestPairs pageParameters{}, pageHeaders{};
};

/// The member of a query's @p model that has its HTTP method. It does not exist in other objects.
[[nodiscard]] JsonValue httpMethodOf(const JsonValue &model);
[[nodiscard]] bool readIsPost(const JsonValue &model, ModelReader &reader);

/// Whether any query within @p json chooses the HTTP method POST, and so may change something on its server.
[[nodiscard]] bool hasPostingQuery(const JsonValue &json);

/// Forbidden, for such a query where it must not run.
[[nodiscard]] tl::unexpected<Error> refusePostingQuery();

/// The data source's URL, if it has one, and its `allowedHosts`. Fails if there is none.
[[nodiscard]] Result<std::vector<std::string>> allowedUrlsOf(const SourceQuery &asked);
/// Adds the data source's credentials. Fails unless the request is within allowedUrlsOf(), to which its redirects are limited too.
[[nodiscard]] Result<EgressRequest> checkedRequest(const SourceQuery &asked, const ChosenRequest &chosen);
/// The text of a successful response. Errors do not quote it, because servers may repeat credentials.
[[nodiscard]] Result<std::string> textOfResponse(const EgressResponse &response, std::string_view encoding = {});
[[nodiscard]] Result<QueryStep> checkChosenServer(const SourceQuery &asked);

/// The query's model with the macros of its time range replaced, which rules have too.
[[nodiscard]] Result<JsonDocument> withTimeMacros(const JsonValue &model, const DataQuery &query);

} // namespace mdash
