#include "api/codec/jsonmembers.h"
#include "features/alerting/integrations/typesupport.h"

#include <QCryptographicHash>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> sensuGoOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"url", Url, u"URL"_s}),
        requiredOption(secretOption({"apikey", Text, userText("integrationOptions.apiKey", u"API key"_s)})),
        {"entity", Template, userText("integrationOptions.entity", u"Entity"_s), "default"},
        {"check", Template, userText("integrationOptions.check", u"Check"_s), "default"},
        {"namespace", Template, userText("integrationOptions.namespace", u"Namespace"_s), "default"},
        {"handler", Template, userText("integrationOptions.handler", u"Handler"_s)},
        messageOption(),
    };
}

/// Sensu refuses other characters. The hash keeps names apart that differ only in those.
std::string sensuName(std::string_view name)
{
    static const QRegularExpression refused(uR"([^\w.:-])"_s);
    const std::string accepted = fromUtf8(name).replace(refused, u"_"_s).toStdString();
    const QByteArray hash = QCryptographicHash::hash(QByteArrayView(name), QCryptographicHash::Sha256).toHex().left(8);
    return accepted == name ? accepted : accepted + '-' + hash.toStdString();
}

ServiceRequests sensuGoRequests(const OutgoingNotification &message)
{
    constexpr int critical = 2, secondsOfDay = 86'400;
    const std::string_view space = message.rendered("namespace");
    EgressRequest request =
        jsonPost(urlWithPath(message.settings.text("url"), "api/core/v2/namespaces/" + asPathSegment(space) + "/events"), {});
    request.headers.emplace_back("Authorization", "Key " + message.settings.text("apikey"));
    JsonWriter json(request.body);
    json.beginObject().member("ruleUrl", message.link()).key("entity").beginObject().key("metadata").beginObject();
    json.member("name", sensuName(message.rendered("entity"))).member("namespace", space).endObject().endObject();
    json.key("check").beginObject().key("metadata").beginObject().member("name", sensuName(message.rendered("check")));
    writeText(json.key("labels").beginObject().member("ruleURL", message.link()), "imageURL", message.imageUrl());
    json.endObject().endObject().member("output", message.text()).member("issued", epochMillisOf(message.claim.decidedAt) / 1'000);
    if (const std::string_view handler = message.rendered("handler"); !handler.empty())
        json.key("handlers").beginArray().value(handler).endArray();
    json.member("interval", secondsOfDay).member("status", message.isFiring() ? critical : 0).endObject().endObject();
    return {std::move(request)};
}

} // namespace

IntegrationType sensuGoIntegration()
{
    return {
        .type = "sensugo",
        .name = "Sensu Go",
        .description = sendsTo("Sensu Go"),
        .options = sensuGoOptions(),
        .aliases = {{"apiKey", "apikey"}},
        .messageOption = "message",
        .mayRepeat = false,
        .requests = sensuGoRequests,
        .readResponse = rejectErrorInSuccess,
        .terraformNames = {{"apikey", "api_key"}},
    };
}

} // namespace mdash
