#include "panels/variables/properties.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "panels/variables/reference.h"

#include <algorithm>
#include <charconv>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void appendNestedProperties(std::string &properties, const std::string &path, const JsonValue &json)
{
    constexpr std::size_t longestPath = 100; // each nested value repeats it
    if (path.size() > longestPath)
        return;
    for (const auto &[name, member] : json.members())
        appendNestedProperties(properties, path + '.' + std::string(name), member);
    std::size_t index = 0;
    for (const JsonValue &element : json.elements())
        appendNestedProperties(properties, path + '.' + std::to_string(index++), element);
    if (!json.isObject() && !json.isArray())
        appendProperty(properties, path, json.isString() || json.isNull() ? std::string(json.string()) : json.json());
}

/// `zones[0]["a b"]` becomes `zones.0.a b`.
std::string dottedPropertyPath(std::string_view path)
{
    std::string dotted(path.substr(path.starts_with('[') ? 1 : 0));
    std::erase_if(dotted, [](char c) { return c == ']' || c == '"' || c == '\''; });
    std::ranges::replace(dotted, '[', '.');
    return dotted;
}

/// Falls back to the names in lower case, because Grafana names the columns of a query that way.
std::optional<std::string_view> findProperty(std::string_view properties, std::string_view path)
{
    const auto next = [&properties] {
        const std::string_view part = properties.substr(0, properties.find('\0'));
        properties.remove_prefix(std::min(part.size() + 1, properties.size()));
        return part;
    };
    std::optional<std::string_view> found;
    while (!properties.empty()) {
        const std::string_view name = next(), value = next();
        if (name == path)
            return value;
        if (name.size() == path.size() && lowered(name) == path)
            found = value;
    }
    return found;
}

std::optional<std::size_t> listIndexOf(const ScopeValue &variable, std::string_view path)
{
    std::size_t index = 0;
    const auto [end, error] = std::from_chars(path.data(), path.data() + path.size(), index);
    const bool isIndex = error == std::errc{} && end == path.data() + path.size();
    return variable.isList && isIndex && index < variable.values.size() ? std::optional(index) : std::nullopt;
}

bool hasPropertyPath(const ScopeValue &variable, const std::string &path)
{
    const auto hasIt = [&path](const std::string &properties) { return findProperty(properties, path).has_value(); };
    return variable.verbatim || listIndexOf(variable, path) ||
           (!variable.properties.empty() && std::ranges::all_of(variable.properties, hasIt));
}

} // namespace

void appendProperty(std::string &properties, std::string_view path, std::string_view value)
{
    for (const std::string_view part : {path, value})
        properties.append(part.substr(0, part.find('\0'))).append(1, '\0');
}

std::string propertiesOfObject(const JsonValue &object)
{
    std::string properties;
    for (const auto &[name, member] : object.members())
        appendNestedProperties(properties, std::string(name), member);
    return properties;
}

std::vector<std::string> propertiesOfValues(const std::vector<std::string> &values, const std::vector<VariableOption> &options)
{
    std::unordered_map<std::string_view, std::string_view> byValue;
    for (const VariableOption &option : options) {
        if (!option.properties.empty())
            byValue.emplace(option.value, option.properties);
    }
    std::vector<std::string> properties(byValue.empty() ? 0 : values.size());
    for (std::size_t i = 0; i < properties.size(); ++i)
        properties[i] = byValue[values[i]];
    return properties;
}

std::shared_ptr<const ScopeValue> valueAtPath(const ScopeValue &variable, std::string_view path)
{
    const std::string dotted = dottedPropertyPath(path);
    if (variable.properties.empty() && !hasPropertyPath(variable, dotted))
        return nullptr;
    auto found = std::make_shared<ScopeValue>(variable);
    if (variable.verbatim)
        return found;
    if (const auto index = listIndexOf(variable, dotted)) {
        found->values = {variable.values[*index]};
        found->texts = {variable.texts.size() == variable.values.size() ? variable.texts[*index] : variable.values[*index]};
        found->isList = found->all = false;
        return found;
    }
    for (std::size_t i = 0; i < variable.values.size(); ++i) {
        const std::string_view properties = i < variable.properties.size() ? variable.properties[i] : std::string_view();
        if (!properties.empty()) // else the value stands for its properties
            found->values[i] = findProperty(properties, dotted).value_or("");
    }
    if (!variable.all)
        found->texts = found->values;
    return found;
}

Result<void> checkProperties(std::string_view text, const Scope &scope)
{
    for (auto reference = nextReference(text, 0); reference; reference = nextReference(text, reference->end)) {
        const auto variable = reference->path.empty() || reference->name.starts_with("__") ? nullptr : scope.find(reference->name);
        if (variable && !hasPropertyPath(*variable, dottedPropertyPath(reference->path)))
            return fail(ErrorCode::InvalidInput,
                        userText("variables.missingProperty", u"A selected value of the variable %1 has no property \"%2\"."_s,
                                 reference->name, reference->path));
    }
    return {};
}

Result<void> checkProperties(const JsonValue &json, const Scope &scope)
{
    for (const auto &member : json.members())
        TRY(checkProperties(member.value, scope));
    for (const JsonValue &element : json.elements())
        TRY(checkProperties(element, scope));
    return checkProperties(json.string(), scope);
}

} // namespace mdash
