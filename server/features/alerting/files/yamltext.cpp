#include "features/alerting/files/yamltext.h"

#include "base/asciitext.h"

#include <algorithm>

namespace mdash {
namespace {

/// Names of members stand as they are, unless YAML would read something else.
std::string keyText(std::string_view key)
{
    constexpr std::string_view words[] = {"y", "n", "yes", "no", "on", "off", "true", "false", "null"};
    const bool isPlain = !key.empty() && !(key.front() >= '0' && key.front() <= '9') && std::ranges::all_of(key, isWord) &&
                         std::ranges::find(words, lowered(key)) == std::end(words);
    std::string text;
    if (isPlain)
        text = key;
    else
        JsonWriter(text).value(key);
    return text;
}

/// Appends @p value behind `key:` or `-`. What has lines of its own is indented by @p depth.
void appendYaml(std::string &out, const JsonValue &value, std::size_t depth, bool isInList)
{
    if ((!value.isObject() && !value.isArray()) || value.size() == 0) {
        out += ' ' + value.json() + '\n';
        return;
    }
    bool isFirst = isInList; // the first line goes on behind the dash
    const auto beginLine = [&] {
        out += isFirst ? std::string(1, ' ') : std::string(2 * depth, ' ');
        isFirst = false;
    };
    if (!isInList)
        out += '\n';
    for (const JsonMember &each : value.members()) {
        beginLine();
        out += keyText(each.key) + ':';
        appendYaml(out, each.value, depth + 1, false);
    }
    for (const JsonValue &each : value.elements()) {
        beginLine();
        out += '-';
        appendYaml(out, each, depth + 1, true);
    }
}

} // namespace

std::string yamlText(const JsonValue &value)
{
    std::string out;
    appendYaml(out, value, 0, false);
    return out.starts_with('\n') ? out.substr(1) : out;
}

} // namespace mdash
