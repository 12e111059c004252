#include "features/alerting/routing/privatesettings.h"

#include "api/codec/describedjson.h"
#include "base/asciitext.h"
#include "base/urlcredentials.h"
#include "base/urlorigin.h"
#include "base/utf8.h"
#include "features/alerting/routing/integrationsettings.h"

#include <algorithm>

namespace mdash {
namespace {

std::string jsonOfSettingText(std::string_view text)
{
    return jsonOf(fromUtf8(text));
}

/// Returns the JSON of @p value with each member or element replaced by the result of @p change.
template<class Change>
std::string withChangedChildren(const JsonValue &value, const Change &change)
{
    std::string text;
    JsonWriter json(text);
    value.isObject() ? json.beginObject() : json.beginArray();
    for (const auto &[key, member] : value.members())
        json.rawMember(key, change(member, key, 0));
    for (std::size_t index = 0; const JsonValue &element : value.elements())
        json.raw(change(element, {}, index++));
    value.isObject() ? json.endObject() : json.endArray();
    return text;
}

std::string withRedactedValues(const JsonValue &value, bool keepsNumbers)
{
    if (value.isObject() || value.isArray())
        return withChangedChildren(
            value, [&](const JsonValue &child, std::string_view, std::size_t) { return withRedactedValues(child, keepsNumbers); });
    return !value.string().empty() || (value.isNumber() && !keepsNumbers) ? jsonOfSettingText(redacted) : value.json();
}

std::string concealedUrls(const IntegrationType &type, std::string_view text)
{
    std::string shown;
    for (const std::string &url : type.isAlertmanager ? commaSeparated(text) : std::vector{std::string(text)})
        shown += (shown.empty() ? "" : ",") + withOnlyOrigin(url, redacted);
    return shown.find(redacted) == shown.npos ? std::string(text) : shown;
}

std::string concealedPairLines(const JsonValue &lines)
{
    std::string shown;
    for (const auto &[name, value] : settingPairsIn(lines)) {
        const bool isName = !value.empty() && std::ranges::all_of(name, [](char c) { return isWord(c) || c == '-' || c == '.'; });
        shown += (shown.empty() ? "" : "\n") + (isName ? name + ": " : std::string()) + std::string(redacted);
    }
    return shown;
}

/// Also accepts a URL in which only the credentials are redacted, as in the audit log and in error messages.
std::string restoredValue(const JsonValue &sent, const JsonValue &stored, bool &isLost)
{
    if (sent.isObject() || sent.isArray()) {
        const auto elements = stored.elements();
        return withChangedChildren(sent, [&](const JsonValue &child, std::string_view key, std::size_t index) {
            return restoredValue(child, sent.isObject() ? stored[key] : index < elements.size() ? elements[index] : JsonValue(), isLost);
        });
    }
    const std::string_view text = sent.string();
    if (text.find(redacted) == text.npos)
        return sent.json();
    isLost |= !stored.exists() || stored.isNull() || (text != redacted && text != withoutUrlCredentials(stored.string()));
    return stored.exists() ? stored.json() : sent.json();
}

/// Either side may be an object or lines.
std::string restoredPairs(const JsonValue &sent, const JsonValue &stored, bool &isLost)
{
    const SettingPairs known = settingPairsIn(stored);
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const auto &[name, value] : settingPairsIn(sent)) {
        const auto found = std::ranges::find(known, name, &SettingPairs::value_type::first);
        const bool isKept = found != known.end() && (value == redacted || value == withoutUrlCredentials(found->second));
        isLost |= !isKept && (name + value).find(redacted) != std::string::npos;
        json.member(name, isKept ? found->second : value);
    }
    json.endObject();
    return text;
}

} // namespace

std::string concealedSetting(const IntegrationType &type, const std::string &name, const JsonValue &value)
{
    const IntegrationOption *option = type.option(name);
    if (!option && (type.isKnownSetting(name) || isDeliverySetting(name)))
        return value.json();
    if (!option && !(lowered(name).ends_with("url") && value.isString()))
        return withRedactedValues(value, true);
    if (option && option->kind == IntegrationOption::Kind::Pairs)
        return value.isString() ? jsonOfSettingText(concealedPairLines(value)) : withRedactedValues(value, false);
    if (option && !option->isUrl() && option->name != "brokerUrl")
        return value.json();
    if (!value.isString())
        return withRedactedValues(value, true);
    const bool isDefault = option && value.string() == option->standard;
    return isDefault ? value.json() : jsonOfSettingText(concealedUrls(type, value.string()));
}

std::optional<std::string> restoredSetting(const IntegrationType &type, const std::string &name, const JsonValue &sent,
                                           const JsonValue &stored)
{
    if (stored.exists() && sent.json() == concealedSetting(type, name, stored))
        return stored.json();
    const IntegrationOption *option = type.option(name);
    const bool isPairs = option && option->kind == IntegrationOption::Kind::Pairs && sent.string() != redacted;
    bool isLost = false;
    std::string json = isPairs ? restoredPairs(sent, stored, isLost) : restoredValue(sent, stored, isLost);
    return isLost ? std::nullopt : std::optional(std::move(json));
}

} // namespace mdash
