#pragma once

#include "features/dashboards/dashboards/dashboardtext.h"
#include "platform/http/request.h"

namespace mdash {

[[nodiscard]] inline bool hasYamlBody(const Request &request)
{
    return request.header("content-type").substr(0, request.header("content-type").find(';')).ends_with("yaml");
}

/// Like Request::json(), but parses the body as YAML if it has a YAML content type.
[[nodiscard]] inline Result<JsonDocument> jsonOrYamlOf(const Request &request)
{
    if (!hasYamlBody(request))
        return request.json();
    return jsonOfYaml(request.body).and_then([](const std::string &json) { return JsonDocument::parse(json); });
}

} // namespace mdash
