#include "features/alerting/integrations/alertmanagerpost.h"

#include "base/asciitext.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/httpconfig.h"

namespace mdash {

namespace {

/// Alertmanager before 0.27 rejects an alert with any other kind of label name.
Labels withClassicNames(const Labels &labels)
{
    Labels renamed;
    for (const auto &[name, value] : labels) {
        std::string classic = name.empty() || (name.front() >= '0' && name.front() <= '9') ? '_' + name : name;
        std::ranges::replace_if(classic, std::not_fn(isWord), '_');
        while (classic != name && (labels.contains(classic) || renamed.contains(classic)))
            classic += '_';
        renamed.emplace(std::move(classic), value);
    }
    return renamed;
}

} // namespace

void writePostableAlert(JsonWriter &json, const PostableAlert &alert, TimePoint now)
{
    constexpr std::chrono::minutes lifetime{4};
    json.beginObject().rawMember("labels", writeLabels(withClassicNames(alert.labels)));
    json.rawMember("annotations", writeLabels(withClassicNames(alert.annotations))).member("startsAt", alert.startsAt);
    json.member("endsAt", std::max(alert.startsAt, alert.endsAt.empty() ? formatTimestamp(now + lifetime) : alert.endsAt));
    if (isHttpUrl(alert.generatorUrl))
        json.member("generatorURL", alert.generatorUrl);
    json.endObject();
}

ServiceRequests alertmanagerPosts(const IntegrationSettings &settings)
{
    const std::string path = "/api/v2/alerts";
    ServiceRequests requests;
    for (const std::string &each : commaSeparated(settings.text("url"))) {
        const std::string address(trimmed(each, "/"));
        EgressRequest &request = requests.emplace_back(jsonPost(address.ends_with(path) ? address : address + path, {}));
        request.basicUser = settings.text("basicAuthUser");
        request.basicPassword = settings.secret("basicAuthPassword");
        setHttpConfig(request, settings);
    }
    return requests;
}

} // namespace mdash
