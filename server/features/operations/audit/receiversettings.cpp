#include "features/operations/audit/receiversettings.h"

#include "base/asciitext.h"
#include "base/json.h"
#include "base/urlorigin.h"
#include "base/utf8.h"
#include "features/operations/audit/statecredentials.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// An event holds only what has changed, so the type of the integration is often unknown.
bool isHarmlessReceiverSetting(std::string_view name)
{
    static const QStringList names =
        u"addresses authorization_scheme basicAuthUser channel chatid class client color component delivery description entity "
        "fallbackAfter fallbackTo group httpMethod issue_type kafkaTopic maxAlerts max_alerts mentionChannel mentionGroups mentionUsers "
        "message messageType msgType parse_mode payloadFormat priority project recipient resolve_timeout room_id sectiontitle severity "
        "source subject summary text timeout title topic topic_arn username"_s.split(u' ');
    return names.contains(fromUtf8(name));
}

std::string hiddenReceiverText(std::string_view name, std::string_view text)
{
    static const QRegularExpression headerLine(uR"(^\s*([\w.-]+):)"_s);
    if (lowered(name).ends_with("url") || name == "kafkaRestProxy")
        return withOnlyOrigin(text, hiddenInAudit);
    if (name != "headers")
        return std::string(hiddenInAudit);
    QStringList lines = fromUtf8(text).split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines)
        line = headerLine.match(line).captured() + fromUtf8(hiddenInAudit);
    return lines.join(u'\n').toStdString();
}

enum class ReceiverPart { Outside, Settings, Private, Pairs };

ReceiverPart receiverPartOf(ReceiverPart parent, std::string_view key)
{
    using enum ReceiverPart;
    if (parent == Outside)
        return key == "settings" || key == "global" ? Settings : Outside;
    if (parent == Pairs || key.ends_with("headers") || key.ends_with("header") || key.ends_with("vars") || key.ends_with("params"))
        return Pairs;
    return parent == Settings && isHarmlessReceiverSetting(key) ? Outside : Private;
}

void writeReceiverState(JsonWriter &json, const JsonValue &value, ReceiverPart part, std::string_view name)
{
    if (value.isObject()) {
        json.beginObject();
        for (const auto &[key, member] : value.members())
            writeReceiverState(json.key(key), member, receiverPartOf(part, key), part == ReceiverPart::Pairs ? std::string_view() : key);
        json.endObject();
    } else if (value.isArray()) {
        json.beginArray();
        for (const JsonValue &element : value.elements())
            writeReceiverState(json, element, part, name);
        json.endArray();
    } else if (part != ReceiverPart::Outside && (!value.string().empty() || (value.isNumber() && part == ReceiverPart::Pairs))) {
        json.value(hiddenReceiverText(name, value.string()));
    } else {
        json.raw(value.json());
    }
}

QString withOnlyOriginsIn(const QString &message)
{
    static const QRegularExpression url(uR"([a-z][a-z0-9]*://[^\s"]+)"_s);
    QString shown;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : url.globalMatch(message)) {
        shown += message.mid(end, match.capturedStart() - end) + fromUtf8(withOnlyOrigin(match.captured().toStdString(), hiddenInAudit));
        end = match.capturedEnd();
    }
    return shown + message.mid(end);
}

} // namespace

bool hideReceiverSettings(AuditEvent &event)
{
    if (event.kind != "contact-point"_L1 && event.kind != "alerting"_L1)
        return false;
    const QString message = withOnlyOriginsIn(event.message);
    bool isChanged = message != event.message;
    event.message = message;
    for (std::optional<RawJson> *state : {&event.before, &event.after}) {
        const auto document = JsonDocument::parse(*state ? std::string_view((*state)->text) : std::string_view());
        if (!document)
            continue;
        std::string text;
        JsonWriter json(text);
        writeReceiverState(json, document->root(), ReceiverPart::Outside, {});
        isChanged |= text != (*state)->text;
        *state = RawJson{std::move(text)};
    }
    return isChanged;
}

} // namespace mdash
