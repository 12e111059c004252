#include "features/alerting/integrations/outgoingnotification.h"

#include "base/percentencoding.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/integrations/urltemplate.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

OutgoingNotification::OutgoingNotification(ClaimedNotification message, const Integration &integration,
                                           const TemplateLibrary::Files &templates)
    : claim(std::move(message)), settings(integration), m_payload(JsonDocument::parse(claim.payload))
{
    for (const IntegrationOption &option : settings.type().options) {
        if (option.kind != IntegrationOption::Kind::UrlTemplate)
            continue;
        const std::string source = settings.text(option.name);
        m_url = hasTemplate(source) ? expandedUrl(source, payload(), templates) : source;
    }
}

std::string OutgoingNotification::truncatedText() const
{
    return truncateMessage(text(), settings.type());
}

SettingPairs OutgoingNotification::renderedPairs(std::string_view setting) const
{
    SettingPairs pairs;
    for (const JsonValue &each : payload()["rendered"][setting].elements()) {
        if (const std::vector<JsonValue> pair = each.elements(); pair.size() == 2)
            pairs.emplace_back(pair[0].string(), pair[1].string());
    }
    return pairs;
}

std::string OutgoingNotification::notes() const
{
    std::string line;
    for (const JsonValue &note : payload()["notes"].elements())
        line.append(line.empty() ? "" : " ").append(note.string());
    return line;
}

std::string OutgoingNotification::link() const
{
    return std::string(payload()["externalURL"].string()) + "alerting/list?orgId=" + std::to_string(claim.orgId.value);
}

std::string OutgoingNotification::imageUrl() const
{
    for (const JsonValue &alert : payload()["alerts"].elements()) {
        if (alert["imageURL"].isString())
            return std::string(alert["imageURL"].string());
    }
    return {};
}

bool OutgoingNotification::wantsImage() const
{
    return settings.ask(&IntegrationType::uploadsImage) && !imageUrl().empty();
}

EgressRequest imagePost(std::string url, const SettingPairs &fields, const std::string &fileField, const std::string &png)
{
    const std::string boundary = randomAlphanumeric(40), head = "--" + boundary + "\r\nContent-Disposition: form-data; name=\"";
    EgressRequest request = jsonPost(std::move(url), {});
    request.headers = {{"Content-Type", "multipart/form-data; boundary=" + boundary}};
    for (const auto &[name, value] : fields)
        request.body += head + name + "\"\r\n\r\n" + value + "\r\n";
    request.body +=
        head + fileField + "\"; filename=\"panel.png\"\r\nContent-Type: image/png\r\n\r\n" + png + "\r\n--" + boundary + "--\r\n";
    return request;
}

EgressRequest jsonPost(std::string url, std::string body)
{
    return {.method = "POST",
            .url = std::move(url),
            .headers = {{"Content-Type", "application/json"}},
            .body = std::move(body),
            .server = userText("integrations.theReceiver", u"The receiver"_s),
            .maxBody = 256u << 10, // Slack echoes the message in its response
            .publicHeaders = {"Content-Type"}};
}

EgressRequest formPost(std::string url, const SettingPairs &fields)
{
    EgressRequest request = jsonPost(std::move(url), {});
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
    for (const auto &[name, value] : fields)
        request.body += (request.body.empty() ? "" : "&") + percentEncode(name) + '=' + percentEncode(value);
    return request;
}

} // namespace mdash
