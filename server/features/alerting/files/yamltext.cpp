#include "features/alerting/files/yamltext.h"

#include "base/asciitext.h"

#include <algorithm>
#include <yaml-cpp/emitter.h>

namespace mdash {
namespace {

/// The emitter does not quote a string that looks like a number or a boolean, so this decides for keys. Values are always quoted.
bool isPlainYamlKey(std::string_view key)
{
    constexpr std::string_view keywords[] = {"y", "n", "yes", "no", "on", "off", "true", "false", "null"};
    return !key.empty() && !(key.front() >= '0' && key.front() <= '9') && std::ranges::all_of(key, isWord) &&
           std::ranges::find(keywords, lowered(key)) == std::end(keywords);
}

void emitYaml(YAML::Emitter &out, const JsonValue &value)
{
    if (value.isObject()) {
        out << (value.size() == 0 ? YAML::Flow : YAML::Block) << YAML::BeginMap;
        for (const JsonMember &field : value.members()) {
            out << (isPlainYamlKey(field.key) ? YAML::Auto : YAML::DoubleQuoted) << std::string(field.key);
            emitYaml(out, field.value);
        }
        out << YAML::EndMap;
    } else if (value.isArray()) {
        out << (value.size() == 0 ? YAML::Flow : YAML::Block) << YAML::BeginSeq;
        for (const JsonValue &element : value.elements())
            emitYaml(out, element);
        out << YAML::EndSeq;
    } else if (value.isString()) {
        out << YAML::DoubleQuoted << std::string(value.string());
    } else if (value.isNull()) {
        out << YAML::LowerNull << YAML::Null;
    } else {
        out << value.json(); // a boolean, or a number with all its digits
    }
}

} // namespace

std::string yamlText(const JsonValue &value)
{
    YAML::Emitter out;
    emitYaml(out, value);
    return std::string(out.c_str(), out.size()) + '\n';
}

} // namespace mdash
