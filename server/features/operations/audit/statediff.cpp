#include "features/operations/audit/statediff.h"

#include "features/operations/audit/statecredentials.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

namespace mdash {
namespace {

constexpr std::size_t maxAuditStateSize = 32u << 10;

void writeDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other);

void writeFieldsDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other)
{
    std::unordered_map<std::string_view, JsonValue> others;
    for (const auto &[key, value] : other.members())
        others[key] = value;
    json.beginObject();
    for (const auto &[key, value] : state.members()) {
        const JsonValue theirs = others[key];
        if (!theirs.exists() || theirs.json() != value.json())
            writeDiff(json.key(key), value, theirs);
    }
    json.endObject();
}

using JsonTexts = std::vector<std::string>;

JsonTexts elementTextsOf(const JsonValue &array)
{
    JsonTexts texts;
    for (const JsonValue &element : array.elements())
        texts.push_back(element.json());
    return texts;
}

/// The elements of @p own that @p others has too, or those that it lacks.
JsonTexts elementsShared(JsonTexts own, const JsonTexts &others, bool isShared)
{
    const std::unordered_set<std::string_view> known(others.begin(), others.end());
    std::erase_if(own, [&](const std::string &each) { return known.contains(each) != isShared; });
    return own;
}

/// The order counts: it decides, for example, which notification policy matches first.
JsonTexts changedElements(const JsonTexts &own, const JsonTexts &others)
{
    if (own.size() != others.size())
        return elementsShared(own, others, true) == elementsShared(others, own, true) ? elementsShared(own, others, false) : own;
    JsonTexts changed;
    for (std::size_t i = 0; i < own.size(); ++i) {
        if (own[i] != others[i])
            changed.push_back(own[i]);
    }
    return changed;
}

void writeElementTexts(JsonWriter &json, const JsonTexts &elements)
{
    json.beginArray();
    for (const std::string &element : elements)
        json.raw(element);
    json.endArray();
}

void writeDiff(JsonWriter &json, const JsonValue &state, const JsonValue &other)
{
    if (state.isObject())
        writeFieldsDiff(json, state, other);
    else if (state.isArray())
        writeElementTexts(json, changedElements(elementTextsOf(state), elementTextsOf(other)));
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
    if (state.isArray()) // a listing, which the server sorts
        writeElementTexts(json, elementsShared(elementTextsOf(state), elementTextsOf(other), false));
    else
        writeDiff(json, state, other);
    if (text.size() > maxAuditStateSize)
        return RawJson{R"({"omitted":")" + std::to_string(text.size()) + R"( bytes: at most 32 KiB are kept"})"};
    return RawJson{withoutStateCredentials(text)};
}

} // namespace mdash
