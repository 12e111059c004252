#include "features/operations/audit/statecredentials.h"

#include "base/json.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"

#include <algorithm>

namespace mdash {
namespace {

std::string hiddenStateOf(const JsonValue &state);

/// Headers and parameters can be entered as text, one to a line.
std::string withoutCredentialLines(std::string_view text)
{
    std::string kept;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
        text.remove_prefix(line.size());
        const std::size_t separator = line.find_first_of(":=");
        const std::string_view name = trimmed(line.substr(0, separator));
        if (separator == line.npos || name.find_first_of(" {(?") != name.npos || !isCredentialName(name))
            kept += line;
        else
            kept.append(line.substr(0, separator + 1)).append(hiddenInAudit).append(line.ends_with('\n') ? "\n" : "");
    }
    return kept;
}

std::string hiddenTextOf(std::string_view text)
{
    if (const auto inner = JsonDocument::parse(trimmed(text).starts_with('{') ? text : std::string_view())) {
        const std::string hidden = hiddenStateOf(inner->root());
        return hidden == inner->root().json() ? std::string(text) : hidden;
    }
    return withoutCredentialLines(withoutUrlCredentials(text, hiddenInAudit));
}

void writeHiddenState(JsonWriter &json, const JsonValue &state, bool isCredential);

void writeHiddenFields(JsonWriter &json, const JsonValue &state, bool isCredential)
{
    const bool isMatcher = state["isRegex"].exists();
    const bool isCredentialPair = !isMatcher && (isCredentialName(state["name"].string()) || isCredentialName(state["key"].string()));
    json.beginObject();
    for (const auto &[key, value] : state.members()) {
        if (key == "customQueryParameters" && value.isString() && !isCredential) // a query string without its URL
            json.member(key, withoutUrlCredentials('?' + std::string(value.string()), hiddenInAudit).substr(1));
        else
            writeHiddenState(json.key(key), value, isCredential || isCredentialName(key) || (isCredentialPair && key == "value"));
    }
    json.endObject();
}

void writeHiddenState(JsonWriter &json, const JsonValue &state, bool isCredential)
{
    if (state.isObject()) {
        writeHiddenFields(json, state, isCredential);
    } else if (state.isArray()) {
        json.beginArray();
        for (const JsonValue &element : state.elements())
            writeHiddenState(json, element, isCredential);
        json.endArray();
    } else if (isCredential && (state.number() >= 1'000 || !state.string().empty())) { // a small number is a count, as in "tokens"
        json.value(hiddenInAudit);
    } else if (state.isString()) {
        json.value(hiddenTextOf(state.string()));
    } else {
        json.raw(state.json());
    }
}

std::string hiddenStateOf(const JsonValue &state)
{
    std::string text;
    JsonWriter json(text);
    writeHiddenState(json, state, false);
    return text;
}

} // namespace

std::string withoutStateCredentials(std::string_view state)
{
    const auto document = JsonDocument::parse(state);
    return document ? hiddenStateOf(document->root()) : '"' + std::string(hiddenInAudit) + '"';
}

} // namespace mdash
