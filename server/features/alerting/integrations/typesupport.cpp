#include "features/alerting/integrations/typesupport.h"

#include "api/codec/jsonmembers.h"
#include "base/asciitext.h"
#include "base/percentencoding.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

IntegrationOption titleOption()
{
    return {"title", IntegrationOption::Kind::Template, userText("integrationOptions.title", u"Title"_s), defaultTitleTemplate};
}

IntegrationOption messageOption()
{
    return {"message", IntegrationOption::Kind::LongTemplate, userText("integrationOptions.message", u"Message"_s), defaultMessageTemplate};
}

IntegrationOption descriptionOption()
{
    return {"description", IntegrationOption::Kind::LongTemplate, userText("integrationOptions.description", u"Description"_s),
            defaultMessageTemplate};
}

IntegrationOption secretWebhookOption()
{
    return requiredOption(
        secretOption({"url", IntegrationOption::Kind::UrlTemplate, userText("integrationOptions.webhookUrl", u"Webhook URL"_s)}));
}

IntegrationOption matchReOption()
{
    return {"matchRe", IntegrationOption::Kind::Lines, userText("integrationOptions.matchRe", u"Matchers from match_re"_s), "",
            userText("integrationOptions.matchReHelp",
                     u"One label=regex per line. Alertmanager formats these differently in its group keys."_s)};
}

IntegrationOption incidentKeyOption()
{
    return {incidentKeySetting,
            IntegrationOption::Kind::Choice,
            userText("integrationOptions.incidentKey", u"Incident key"_s),
            "group",
            userText("integrationOptions.incidentKeyHelp",
                     u"Choose alertmanager to close incidents that Alertmanager or Grafana opened. Open incidents keep their key."_s),
            "group alertmanager"};
}

UserText sendsTo(std::string_view service)
{
    return userText("integrationTypes.sendsTo", u"Sends notifications to %1"_s, service);
}

UserText firstMissing(const IntegrationSettings &settings, std::initializer_list<std::string_view> names)
{
    for (const std::string_view name : names) {
        if (!settings.isPresent(name))
            return withLabel(name, userText("validation.valueMissing", u"expected a value, got none"_s));
    }
    return {};
}

std::string urlWithPath(const std::string &base, std::string_view path)
{
    return base + (base.ends_with('/') ? "" : "/") + std::string(path);
}

std::string asPathSegment(std::string_view text)
{
    return text == "." || text == ".." ? "_" : percentEncode(text);
}

void setRequestHeader(EgressRequest &request, const std::string &name, std::string value)
{
    constexpr std::string_view framing[] = {"host", "content-length", "transfer-encoding", "connection", "expect", "upgrade"};
    if (std::ranges::count(framing, lowered(name)) > 0)
        return;
    std::erase_if(request.headers, [&](const auto &each) { return lowered(each.first) == lowered(name); });
    request.headers.emplace_back(name, std::move(value));
}

void setDeliveryHeaders(EgressRequest &request, const ClaimedNotification &claim)
{
    request.publicHeaders = {"Content-Type", "Idempotency-Key", "X-MD-Sequence", "X-MD-Attempt", "X-MD-Repeat-Possible"};
    setRequestHeader(request, "Idempotency-Key", claim.idempotencyKey);
    setRequestHeader(request, "X-MD-Sequence", std::to_string(claim.seq));
    setRequestHeader(request, "X-MD-Attempt", std::to_string(claim.attempt + 1));
    setRequestHeader(request, "X-MD-Repeat-Possible", claim.ambiguousAttempts > 0 || claim.isInOutage ? "true" : "false");
}

void setAuthorization(EgressRequest &request, const IntegrationSettings &settings)
{
    request.basicUser = settings.text("username");
    request.basicPassword = settings.secret("password");
    if (settings.isSet("authorization_credentials"))
        setRequestHeader(request, "Authorization",
                         settings.text("authorization_scheme") + ' ' + settings.text("authorization_credentials"));
}

void writeRendered(JsonWriter &json, const OutgoingNotification &message, std::initializer_list<std::string_view> names)
{
    for (const std::string_view name : names)
        writeText(json, name, std::string(message.rendered(name)));
}

void requireConfirmation(SendOutcome &outcome, bool isConfirmed)
{
    if (isAccepted(outcome) && !isConfirmed)
        outcome.report.result = DeliveryResult::Rejected;
}

void rejectErrorInSuccess(const ServiceResponse &result, SendOutcome &outcome)
{
    const JsonValue &json = result.json;
    const std::string beginning = lowered(trimmed(result.body).substr(0, 20));
    const bool hasError = !json["error"].string().empty() || json["error"].size() > 0 || json["errors"].size() > 0 ||
                          json["status_code"].integer() >= 400 || !json["ok"].boolean(true) || !json["success"].boolean(true);
    requireConfirmation(outcome, !hasError && !beginning.starts_with("<!doctype html") && !beginning.starts_with("<html"));
}

} // namespace mdash
