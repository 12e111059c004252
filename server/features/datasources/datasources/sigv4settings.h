#pragma once

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "panels/sourcetypes/sourcetype.h"

#include <algorithm>

namespace mdash {

/// The AWS service for which the requests of a data source are signed. Empty if they are not signed.
[[nodiscard]] inline std::string_view sigV4ServiceOf(std::string_view type, const JsonValue &jsonData)
{
    if (!asBoolean(jsonData["sigV4Auth"]).value_or(false))
        return {};
    const std::string_view service = sourceTypeOf(type).sigV4Service;
    return service == "es" && asBoolean(jsonData["serverless"]).value_or(false) ? "aoss" : service;
}

/// The keys of a data source's AWS settings. The last three are in secureJsonData.
struct AwsSettingNames
{
    const char *authType, *region, *role, *externalId, *accessKey, *secretKey, *sessionToken;
};
inline constexpr AwsSettingNames sigV4Names{"sigV4AuthType",  "sigV4Region",    "sigV4AssumeRoleArn", "sigV4ExternalId",
                                            "sigV4AccessKey", "sigV4SecretKey", "sigV4SessionToken"};

/// Why requests cannot be signed with @p jsonData, or empty if they can. @p region replaces that of the settings.
[[nodiscard]] inline UserText awsProblemOf(const JsonValue &jsonData, const AwsSettingNames &names, std::string_view region = {})
{
    using namespace Qt::Literals::StringLiterals;
    constexpr std::string_view supported[] = {"", "keys", "default", "arn"};
    if (const JsonValue type = jsonData[names.authType]; !type.isNull() && std::ranges::count(supported, type.string("?")) == 0)
        return userText(
            "aws.unsupportedAuthType",
            u"jsonData.%1 %2 is not supported: use \"keys\", or \"default\" for the node's own identity. Profiles and the metadata services are not read."_s,
            std::string_view(names.authType), shownValue("type", type));
    const std::string_view used = region.empty() ? jsonData[names.region].string() : region;
    if (used.empty() || used == "default" || !std::ranges::all_of(used, [](char c) { return isWord(c) || c == '-'; }))
        return userText("aws.invalidRegion", u"AWS needs a region such as us-east-1 in %1, got \"%2\""_s,
                        region.empty() ? "jsonData." + std::string(names.region) : "region", used.substr(0, 100));
    return {};
}

} // namespace mdash
