#pragma once

#include "api/bodyreader.h"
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

/// Why requests cannot be signed with @p jsonData, or empty if they can. A node's own AWS identity is never used.
[[nodiscard]] inline UserText sigV4ProblemOf(const JsonValue &jsonData)
{
    using namespace Qt::Literals::StringLiterals;
    if (const JsonValue type = jsonData["sigV4AuthType"]; !type.isNull() && type.json() != R"("keys")" && type.json() != R"("")")
        return userText("sigv4.unsupportedAuthType",
                        u"jsonData.sigV4AuthType %1 is not supported: use \"keys\" with an access key and a secret key"_s,
                        shownValue("type", type));
    if (!jsonData["sigV4AssumeRoleArn"].string().empty())
        return userText("sigv4.unsupportedRole",
                        u"jsonData.sigV4AssumeRoleArn is not supported: remove it, and use keys that have access themselves"_s);
    const std::string_view region = jsonData["sigV4Region"].string();
    if (region.empty() || region == "default" || !std::ranges::all_of(region, [](char c) { return isWord(c) || c == '-'; }))
        return userText("sigv4.invalidRegion", u"sigV4Auth needs a region such as us-east-1 in jsonData.sigV4Region, got \"%1\""_s,
                        jsonData["sigV4Region"].text().left(100));
    return {};
}

} // namespace mdash
