#include "features/alerting/integrations/servicerequests.h"

#include "api/jsonmembers.h"
#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

#include <QUrl>

namespace mdash {

namespace {

void writeOpsgenieLabels(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr std::size_t maxTags = 20, maxDetailsLength = 8'000;
    constexpr qsizetype maxTagLength = 50;
    const std::string way = message.settings.text("sendTagsAs");
    const std::vector<JsonMember> labels = message.payload()["commonLabels"].members();
    json.key("tags").beginArray();
    for (std::size_t i = 0; way != "details" && i < std::min(labels.size(), maxTags); ++i)
        json.value(truncateToLength(std::string(labels[i].key) + ':' + std::string(labels[i].value.string()), maxTagLength));
    json.endArray().key("details").beginObject().member("url", message.link());
    std::size_t used = ("url" + message.link()).size();
    if (const std::string image = message.imageUrl(); way != "tags" && !image.empty()) {
        json.member("image_urls", image);
        used += ("image_urls" + image).size();
    }
    for (const auto &[name, value] : labels) {
        const std::size_t size = name.size() + value.string().size();
        if (way == "tags" || name == "url" || used + size > maxDetailsLength)
            continue;
        json.member(name, value.string());
        used += size;
    }
    json.endObject();
}

void writeOpsgenieResponders(JsonWriter &json, const OutgoingNotification &message)
{
    int remaining = 50;
    const bool isList = message.settings.text("responders").starts_with('['); // Grafana's format, in which a name may contain a comma
    json.key("responders").beginArray();
    for (const auto &[kind, names] : message.renderedPairs("responders")) {
        const std::string type = lowered(kind.substr(0, kind.find(' ')));
        const char *member = kind.ends_with(" id") ? "id" : type == "user" ? "username" : "name";
        for (const std::string &name : isList &&type != "teams" ? std::vector{names} : commaSeparated(names)) {
            if (!name.empty() && !type.empty() && remaining-- > 0)
                json.beginObject().member("type", type == "teams" ? "team" : type).member(member, name).endObject();
        }
    }
    json.endArray();
}

/// Empty if no priority is set.
std::string opsgeniePriority(const OutgoingNotification &message)
{
    const std::string_view ofLabel =
        message.settings.isOn("overridePriority") ? message.payload()["commonLabels"]["og_priority"].string() : "";
    for (const std::string_view priority : {ofLabel, message.rendered("priority")}) {
        if (priority.size() == 2 && priority >= "P1" && priority <= "P5")
            return std::string(priority);
    }
    return {};
}

} // namespace

ServiceRequests opsgenieRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxMessageLength = 130, maxDescriptionLength = 15'000;
    if (!message.isFiring() && !message.settings.isOn("autoClose"))
        return {};
    EgressRequest request = jsonPost(std::string(trimmed(message.url(), "/")), {});
    if (QUrl(fromUtf8(request.url)).path().isEmpty())
        request.url += "/v2/alerts";
    request.headers.emplace_back("Authorization", "GenieKey " + message.settings.text("apiKey"));
    JsonWriter json(request.body);
    json.beginObject().member("source", senderName);
    if (message.isFiring()) {
        json.member("alias", message.incidentKey()).member("message", truncateToLength(message.title(), maxMessageLength));
        json.member("description", truncateToLength(message.text(), maxDescriptionLength));
        writeText(json, "priority", opsgeniePriority(message));
        writeOpsgenieLabels(json, message);
        writeOpsgenieResponders(json, message);
    } else {
        request.url += '/' + message.incidentKey() + "/close?identifierType=alias";
        writeText(json, "note", truncateToLength(message.notes(), maxDescriptionLength));
    }
    json.endObject();
    return {std::move(request)};
}

} // namespace mdash
