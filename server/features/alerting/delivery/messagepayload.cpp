#include "features/alerting/delivery/messagepayload.h"

#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "base/timestamp.h"
#include "base/utf8.h"

#include <QUrl>

#include <charconv>

namespace mdash {
namespace {

constexpr std::size_t longestPayload = 1u << 20;
constexpr std::size_t roomForText = 128u << 10; // of it, for title and message
constexpr std::size_t longestMessage = 48u << 10;

/// One alert as a message has it.
struct ToldAlert
{
    const AlertInstance &instance;
    bool isFiring;
    Labels labels, annotations;
};

Labels shownOnes(const Labels &all)
{
    Labels shown;
    for (const auto &[name, value] : all) {
        if (!name.starts_with("__"))
            shown.emplace(name, value);
    }
    return shown;
}

std::string valueOf(const Labels &labels, const std::string &name)
{
    const auto found = labels.find(name);
    return found == labels.end() ? std::string() : found->second;
}

void writeLabelsMember(JsonWriter &json, std::string_view member, const Labels &labels)
{
    json.key(member).beginObject();
    for (const auto &[name, value] : labels)
        json.member(name, value);
    json.endObject();
}

/// The numbers in `[ var='B' labels={host=a} value=1 ], [ var='C' … ]`.
void writeValues(JsonWriter &json, std::string_view text)
{
    constexpr std::string_view variable = "[ var='", number = " value=";
    json.key("values").beginObject();
    for (std::size_t at = text.find(variable); at != std::string_view::npos;) {
        const std::size_t next = text.find(variable, at + 1);
        const std::string_view entry =
            text.substr(at + variable.size(), next == std::string_view::npos ? next : next - at - variable.size());
        const std::size_t place = entry.rfind(number);
        double value = 0;
        if (place != std::string_view::npos) {
            const char *const begin = entry.data() + place + number.size();
            if (std::from_chars(begin, entry.data() + entry.size(), value).ec == std::errc())
                json.member(entry.substr(0, entry.find('\'')), value);
        }
        at = next;
    }
    json.endObject();
}

class AlertLinks
{
public:
    AlertLinks(const MessageSubject &subject, const ToldAlert &alert)
        : m_root(subject.rootUrl), m_org("?orgId=" + std::to_string(subject.orgId.value)), m_alert(alert)
    {}

    [[nodiscard]] std::string rule() const
    {
        return m_root + "alerting/grafana/" + percentEncode(m_alert.instance.ruleUid.toStdString()) + "/view" + m_org;
    }
    [[nodiscard]] std::string silence() const
    {
        std::string url = m_root + "alerting/silence/new" + m_org + "&alertmanager=grafana";
        for (const auto &[name, value] : m_alert.labels)
            url += "&matcher=" + percentEncode(name + '=' + value);
        return url;
    }
    [[nodiscard]] std::string dashboard() const
    {
        const std::string uid = valueOf(m_alert.instance.annotations, "__dashboardUid__");
        return uid.empty() ? uid : m_root + "d/" + percentEncode(uid) + m_org;
    }
    [[nodiscard]] std::string panel() const
    {
        const std::string id = valueOf(m_alert.instance.annotations, "__panelId__");
        const std::string url = dashboard();
        return id.empty() || url.empty() ? std::string() : url + "&viewPanel=" + percentEncode(id);
    }

private:
    const std::string &m_root;
    const std::string m_org;
    const ToldAlert &m_alert;
};

std::string alertJson(const MessageSubject &subject, const ToldAlert &alert)
{
    const AlertInstance &instance = alert.instance;
    const AlertLinks links(subject, alert);
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("status", alert.isFiring ? "firing" : "resolved");
    writeLabelsMember(json, "labels", alert.labels);
    writeLabelsMember(json, "annotations", alert.annotations);
    json.member("startsAt", formatTimestamp(instance.startsAt));
    json.member("endsAt", formatTimestamp(alert.isFiring ? 0 : instance.resolvedAt.value_or(instance.since)));
    json.member("generatorURL", links.rule()).member("fingerprint", instance.labelsHash).member("silenceURL", links.silence());
    json.member("dashboardURL", links.dashboard()).member("panelURL", links.panel());
    writeValues(json, instance.value);
    json.member("valueString", instance.value).endObject();
    return text;
}

Labels commonOnes(const std::vector<ToldAlert> &alerts, Labels ToldAlert::*member)
{
    Labels common = alerts.empty() ? Labels() : alerts.front().*member;
    for (const ToldAlert &alert : alerts)
        std::erase_if(common, [&](const auto &entry) {
            const auto found = (alert.*member).find(entry.first);
            return found == (alert.*member).end() || found->second != entry.second;
        });
    return common;
}

/// `[FIRING:2, RESOLVED:1] High load (db eu)`: the labels of the group, then those that all alerts share besides.
std::string titleOf(const MessageSubject &subject, const MessageContent &content, const Labels &common)
{
    std::string title = content.isResolved() ? "[RESOLVED" : "[FIRING:" + std::to_string(content.firing.size());
    if (!content.isResolved() && !content.resolved.empty())
        title += ", RESOLVED:" + std::to_string(content.resolved.size());
    title += ']';
    for (const auto &[name, value] : shownOnes(subject.groupLabels))
        title += ' ' + value;
    std::string others;
    for (const auto &[name, value] : common) {
        if (!subject.groupLabels.contains(name))
            others += (others.empty() ? "" : " ") + value;
    }
    return others.empty() ? title : title + " (" + others + ')';
}

void appendText(std::string &text, const MessageSubject &subject, const ToldAlert &alert)
{
    const AlertLinks links(subject, alert);
    const auto append = [&](const char *name, const std::string &value) {
        if (!value.empty())
            text += std::string(name) + ": " + value + '\n';
    };
    append("Value", alert.instance.value);
    text += "Labels:\n";
    for (const auto &[name, value] : alert.labels)
        text += " - " + name + " = " + value + '\n';
    if (!alert.annotations.empty())
        text += "Annotations:\n";
    for (const auto &[name, value] : alert.annotations)
        text += " - " + name + " = " + value + '\n';
    append("Source", links.rule());
    append("Silence", alert.isFiring ? links.silence() : std::string());
    append("Dashboard", links.dashboard());
    append("Panel", links.panel());
    text += '\n';
}

std::string textOf(const MessageSubject &subject, const std::vector<ToldAlert> &alerts)
{
    std::string text;
    for (const bool isFiring : {true, false}) {
        std::string part;
        for (const ToldAlert &alert : alerts) {
            if (alert.isFiring == isFiring && text.size() + part.size() < longestMessage)
                appendText(part, subject, alert);
        }
        if (!part.empty())
            text += (isFiring ? "**Firing**\n\n" : "**Resolved**\n\n") + part;
    }
    if (text.size() > longestMessage)
        text = repairedUtf8(text.substr(0, longestMessage)) + "…";
    return std::string(trimmed(text));
}

} // namespace

MessagePayload messagePayload(const MessageSubject &subject, const std::vector<AlertInstance> &instances, const MessageContent &content)
{
    std::vector<ToldAlert> alerts;
    for (const bool isFiring : {true, false}) {
        for (const std::size_t i : isFiring ? content.firing : content.resolved)
            alerts.push_back({instances[i], isFiring, shownOnes(instances[i].labels), shownOnes(instances[i].annotations)});
    }
    const Labels common = commonOnes(alerts, &ToldAlert::labels);
    const std::string title = titleOf(subject, content, common);
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("receiver", subject.receiver).member("status", content.isResolved() ? "resolved" : "firing");
    json.member("orgId", subject.orgId.value).key("alerts").beginArray();
    std::size_t written = 0;
    for (const ToldAlert &alert : alerts) {
        const std::string one = alertJson(subject, alert);
        if ((subject.mostAlerts > 0 && written == subject.mostAlerts) || text.size() + one.size() + roomForText > longestPayload)
            break;
        json.raw(one);
        ++written;
    }
    json.endArray();
    writeLabelsMember(json, "groupLabels", shownOnes(subject.groupLabels));
    writeLabelsMember(json, "commonLabels", common);
    writeLabelsMember(json, "commonAnnotations", commonOnes(alerts, &ToldAlert::annotations));
    json.member("externalURL", subject.rootUrl).member("version", "1").member("groupKey", subject.groupKey);
    json.member("truncatedAlerts", alerts.size() - written).member("title", title);
    json.member("state", content.isResolved() ? "ok" : "alerting").member("message", textOf(subject, alerts)).endObject();
    return {std::move(text), fromUtf8(title)};
}

} // namespace mdash
