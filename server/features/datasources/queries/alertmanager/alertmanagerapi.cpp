#include "features/datasources/queries/alertmanager/alertmanagerapi.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// As in Grafana, this is the default.
Result<bool> isMimirOrCortex(const DataSourceSettings &source)
{
    if (source.type != "alertmanager")
        return fail(ErrorCode::InvalidInput,
                    userText("alertmanager.wrongType", u"expected a data source of type alertmanager, got one of type %1"_s, source.type));
    const std::string name = lowered(textSetting(jsonOrEmpty(source.jsonData).root()["implementation"]));
    if (!name.empty() && name != "prometheus" && name != "mimir" && name != "cortex")
        return fail(ErrorCode::InvalidInput,
                    userText("alertmanager.unknownImplementation",
                             u"jsonData.implementation: expected prometheus, mimir or cortex, got \"%1\""_s, name));
    return name != "prometheus";
}

/// Users write the URL of Mimir and Cortex with or without the Alertmanager's prefix.
DataSourceSettings withoutAlertmanagerPrefix(DataSourceSettings source)
{
    constexpr std::string_view prefix = "/alertmanager";
    source.url.erase(source.url.find_last_not_of('/') + 1);
    if (source.url.ends_with(prefix) && !source.url.ends_with("://alertmanager"))
        source.url.resize(source.url.size() - prefix.size());
    return source;
}

} // namespace

Result<EgressRequest> alertmanagerApiRequest(const DataSourceSettings &source, std::string_view path, std::string_view query)
{
    const bool hasPrefix = TRY(isMimirOrCortex(source));
    const std::string apiPath = "api/v2/" + std::string(path);
    return hasPrefix ? requestTo(withoutAlertmanagerPrefix(source), "alertmanager/" + apiPath, query) : requestTo(source, apiPath, query);
}

Result<EgressRequest> alertmanagerConfigRequest(const DataSourceSettings &source)
{
    const bool hasConfigApi = TRY(isMimirOrCortex(source));
    if (!hasConfigApi)
        return fail(ErrorCode::InvalidInput,
                    userText("alertmanager.noConfigApi",
                             u"The implementation prometheus has no configuration API: read its configuration from api/v2/status"_s));
    return requestTo(withoutAlertmanagerPrefix(source), "api/v1/alerts");
}

tl::unexpected<Error> alertmanagerFailure(const EgressResponse &response)
{
    if (response.status == 404)
        return fail(
            ErrorCode::BadGateway,
            userText(
                "alertmanager.apiNotFound",
                u"No Alertmanager API was found (HTTP status 404): check the URL and the implementation (prometheus, mimir or cortex; the default is mimir)"_s));
    const std::string_view body = trimmed(response.body);
    const bool isAboutRequest = response.status == 400 || response.status == 422;
    if (response.status < 400 || response.status == 403 || body.starts_with('<'))
        return upstreamFailure(u"Alertmanager"_s, response.status);
    // The message is a JSON string, a field of a JSON object, or plain text.
    const auto json = JsonDocument::parse(body);
    auto failure =
        upstreamFailure(u"Alertmanager"_s, response.status, json ? json->root().string(json->root()["message"].string(body)) : body);
    failure.value().code = isAboutRequest ? ErrorCode::InvalidInput : ErrorCode::BadGateway;
    return failure;
}

Result<JsonDocument> readAlertmanagerStatus(const EgressResponse &response)
{
    auto status = JsonDocument::parse(response.body);
    if (response.status != 200 || !status || !(status->root()["versionInfo"].isObject() || status->root()["config"].isObject()))
        return alertmanagerFailure(response);
    return status;
}

} // namespace mdash
