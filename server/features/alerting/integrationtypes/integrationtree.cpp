#include "features/alerting/integrationtypes/integrationtree.h"

namespace mdash {
namespace {

void writeChangedSettings(JsonWriter &json, const IntegrationType &type, const JsonValue &object, const std::string &prefix,
                          const SettingChange &change)
{
    json.beginObject();
    for (const auto &[key, value] : object.members()) {
        const std::string name = prefix + std::string(key);
        if (value.isObject() && type.isGroup(name))
            writeChangedSettings(json.key(key), type, value, name + '.', change);
        else if (const auto changed = change(name, value))
            json.rawMember(key, *changed);
    }
    json.endObject();
}

std::string withNestedSetting(std::string_view settings, const std::string &name, const std::string &json)
{
    const std::string_view object = settings.starts_with('{') ? settings : "{}";
    const std::size_t dot = name.find('.');
    if (dot == name.npos || !rawMember(object, name).empty())
        return withMembersOfObject(object, {{name, json}});
    const std::string outer = name.substr(0, dot);
    return withMembersOfObject(object, {{outer, withNestedSetting(rawMember(object, outer), name.substr(dot + 1), json)}});
}

} // namespace

std::string changedSettings(const IntegrationType &type, const JsonValue &settings, const SettingChange &change)
{
    std::string text;
    JsonWriter json(text);
    writeChangedSettings(json, type, settings, {}, change);
    return text;
}

std::string changedSettings(const IntegrationType &type, std::string_view settings, const SettingChange &change)
{
    const auto document = JsonDocument::parse(settings);
    return changedSettings(type, document ? document->root() : JsonValue(), change);
}

std::map<std::string, std::string> settingLeaves(const IntegrationType &type, std::string_view settings)
{
    std::map<std::string, std::string> leaves;
    static_cast<void>(changedSettings(type, settings, [&](const std::string &name, const JsonValue &value) {
        leaves[name] = value.json();
        return std::optional<std::string>();
    }));
    return leaves;
}

std::string withSetting(const IntegrationType &type, std::string_view settings, const std::string &name, const std::string &json)
{
    return type.option(name) ? withNestedSetting(settings, name, json) : withMembersOfObject(settings, {{name, json}});
}

} // namespace mdash
