#include "features/operations/audit/statediff.h"

#include "base/asciitext.h"
#include "base/urlcredentials.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

namespace mdash {
namespace {

constexpr std::size_t maxAuditStateSize = 32u << 10;

/// Routes do not return secrets. This catches links that grant access, and secrets that users put into free-form fields.
bool namesSecret(std::string_view key)
{
    const std::string name = lowered(key);
    constexpr std::string_view words[] = {"password", "secret", "token", "apikey", "api_key", "authorization"};
    return std::ranges::any_of(words, [&](std::string_view word) { return name.find(word) != std::string::npos; });
}

constexpr std::string_view hiddenInAudit = "[hidden]";

void writeDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other);

void writeFieldsDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other)
{
    std::unordered_map<std::string_view, JsonValue> others;
    for (const auto &[key, value] : other.members())
        others[key] = value;
    json.beginObject();
    for (const auto &[key, value] : state.members()) {
        const JsonValue theirs = others[key];
        if (theirs.exists() && theirs.json() == value.json())
            continue;
        json.key(key);
        if (!value.string().empty() && namesSecret(key))
            json.value(hiddenInAudit);
        else if (key == "customQueryParameters" && value.isString()) // a query string without its URL
            json.value(withoutUrlCredentials('?' + std::string(value.string()), hiddenInAudit).substr(1));
        else
            writeDiff(json, value, theirs);
    }
    json.endObject();
}

void writeElementsDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other)
{
    std::unordered_set<std::string> others;
    for (const JsonValue &element : other.elements())
        others.insert(element.json());
    json.beginArray();
    for (const JsonValue &element : state.elements()) {
        if (!others.contains(element.json()))
            writeDiff(json, element, {});
    }
    json.endArray();
}

void writeDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other)
{
    if (state.isObject())
        writeFieldsDiff(json, state, other);
    else if (state.isArray())
        writeElementsDiff(json, state, other);
    else if (state.isString())
        json.value(withoutUrlCredentials(state.string(), hiddenInAudit));
    else
        json.raw(state.json());
}

} // namespace

std::optional<RawJson> stateDiff(const JsonValue &state, const JsonValue &other)
{
    if (!state.exists())
        return std::nullopt;
    std::string text;
    JsonWriter json(text);
    writeDiff(json, state, other);
    if (text.size() > maxAuditStateSize)
        return RawJson{R"({"omitted":")" + std::to_string(text.size()) + R"( bytes: at most 32 KiB are kept"})"};
    return RawJson{std::move(text)};
}

} // namespace mdash
