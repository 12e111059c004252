#include "features/alerting/integrations/alertmanagerpost.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> alertmanagerOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"url", Url, u"URL"_s, "",
                        userText("integrationOptions.alertmanagerUrlHelp", u"For a cluster, separate the URLs with commas."_s)}),
        {"basicAuthUser", Text, userText("integrationOptions.user", u"User"_s)},
        secretOption({"basicAuthPassword", Text, userText("integrationOptions.password", u"Password"_s)}),
    };
}

ServiceRequests alertmanagerRequests(const OutgoingNotification &message)
{
    const std::string notes = message.notes();
    std::string body;
    JsonWriter json(body);
    json.beginArray();
    for (const JsonValue &each : message.payload()["alerts"].elements()) {
        PostableAlert alert{
            readLabels(each["labels"].json()), readLabels(each["annotations"].json()), std::string(each["startsAt"].string()),
            std::string(each["status"].string() == "firing" ? "" : each["endsAt"].string()), std::string(each["generatorURL"].string())};
        if (!notes.empty())
            alert.annotations.emplace("notes", notes);
        writePostableAlert(json, alert, message.claim.claimedAt);
    }
    json.endArray();
    ServiceRequests requests = alertmanagerPosts(message.settings);
    for (EgressRequest &request : requests)
        request.body = body;
    if (!requests.empty()) // each attempt's result comes from the next cluster member; one success is enough
        std::ranges::rotate(requests, requests.begin() + std::max(message.claim.fence - 1, 0) % std::ssize(requests));
    return requests;
}

} // namespace

IntegrationType alertmanagerIntegration()
{
    return {
        .type = "prometheus-alertmanager",
        .name = "Alertmanager",
        .description = userText("integrationTypes.alertmanager", u"Forwards alerts to an Alertmanager"_s),
        .options = alertmanagerOptions(),
        .mayRepeat = false,
        .isAlertmanager = true,
        .requests = alertmanagerRequests,
        .terraformNames = {{"prometheus-alertmanager", "alertmanager"}},
    };
}

} // namespace mdash
