#include "features/alerting/files/hcltext.h"

#include "api/alerting/policytreelabel.h"
#include "api/codec/describedjson.h"
#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/integrationtypes/integrationtypes.h"

#include <algorithm>
#include <map>

namespace mdash {
namespace {

/// The Terraform provider's name for the field @p name of a @p block.
std::string hclName(const std::string &block, std::string_view name)
{
    static const std::map<std::string, std::string> irregular{{"rules", "rule"},
                                                              {"rule.title", "name"},
                                                              {"receiver", "contact_point"},
                                                              {"routes", "policy"},
                                                              {"mute_time_intervals", "mute_timings"},
                                                              {"active_time_intervals", "active_timings"},
                                                              {"time_intervals", "intervals"},
                                                              {"start_time", "start"},
                                                              {"end_time", "end"}};
    for (const std::string &key : {block + '.' + std::string(name), std::string(name)}) {
        if (const auto found = irregular.find(key); found != irregular.end())
            return found->second;
    }
    std::string words;
    for (const char c : name) {
        if (c >= 'A' && c <= 'Z' && !words.empty() && words.back() >= 'a')
            words += '_';
        words += isWord(c) ? c : '_';
    }
    return lowered(words);
}

/// Empty if the provider has no attribute for the setting and expects it in `settings`.
std::string hclSettingName(const std::string &type, std::string_view name)
{
    const auto &irregular = integrationTypeOf(type).terraformNames;
    if (const auto found = irregular.find(name); found != irregular.end())
        return std::string(found->second);
    const bool isOurs = name == "matchRe" || (findIntegrationType(type) && (name == "timeout" || isDeliverySetting(name)));
    return isOurs || name.find('.') != name.npos ? std::string() : hclName(type, name);
}

/// The provider's rule group cannot choose a tree, but the label has the same effect.
std::optional<JsonDocument> withTreeAsLabel(const JsonValue &rule)
{
    const std::string labels = withMembersOfObject(rule["labels"].isObject() ? rule["labels"].json() : "{}",
                                                   {{namedTreeLabel, rule["notification_settings"]["policy"].json()}});
    const auto changed = JsonDocument::parse(withMembersOfObject(rule.json(), {{"labels", labels}, {"notification_settings", "null"}}));
    return changed ? std::optional(*changed) : std::nullopt;
}

/// The provider's maps hold only strings.
std::string hclMapValue(const JsonValue &value)
{
    return value.isObject() || value.isArray() ? jsonOf(value.json()) : value.json();
}

std::string hclMap(const JsonValue &object)
{
    std::vector<std::pair<std::string, std::string>> entries;
    for (const auto &[key, value] : object.members())
        entries.emplace_back(key, hclMapValue(value));
    return withMembersOfObject("{}", entries);
}

bool isKnownToProvider(const JsonValue &integration)
{
    const std::string type(integration["type"].string());
    return !hclSettingName(type, type).empty();
}

/// Dissolves the groups of settings for which the provider has no block.
std::string flatSettings(const std::string &type, const JsonValue &settings)
{
    std::vector<std::pair<std::string, std::string>> flat;
    for (const auto &[key, value] : settings.members()) {
        const std::string prefix = std::string(key) + '.';
        const auto isInside = [&](const auto &name) { return name.first.starts_with(prefix); };
        const auto &names = integrationTypeOf(type).terraformNames;
        const bool isOfConnection = (key == "tlsConfig" || key == "http_config") && !names.contains(key);
        if (!value.isObject() || (!isOfConnection && std::ranges::none_of(names, isInside))) {
            flat.emplace_back(key, value.json());
            continue;
        }
        for (const auto &[name, inner] : value.members())
            flat.emplace_back(prefix + std::string(name), inner.json());
    }
    const std::string_view required = integrationTypeOf(type).terraformRequires;
    if (!required.empty() && std::ranges::none_of(flat, [&](const auto &each) { return hclSettingName(type, each.first) == required; }))
        flat.emplace_back(required, R"("")");
    return withMembersOfObject("{}", flat);
}

class HclWriter
{
public:
    std::string text;

    /// @p head is the text before the brace, if that is more than @p name.
    void block(const std::string &name, const JsonValue &object, const std::string &head = {})
    {
        open(head.empty() ? name : head);
        const auto labelled = object["notification_settings"]["policy"].exists() ? withTreeAsLabel(object) : std::nullopt;
        members(name, labelled ? labelled->root() : object);
        close();
    }

private:
    void line(const std::string &content) { text += std::string(2 * m_depth, ' ') + content + '\n'; }
    void open(const std::string &head)
    {
        line(head + " {");
        ++m_depth;
    }
    void close()
    {
        --m_depth;
        line("}");
    }

    /// JSON is valid HCL, except for sequences that start a template within a string.
    void attribute(const std::string &name, const std::string &json)
    {
        line(name + " = " + QByteArray::fromStdString(json).replace("${", "$${").replace("%{", "%%{").toStdString());
    }

    void members(const std::string &owner, const JsonValue &object)
    {
        static const std::set<std::string_view> maps{"labels", "annotations", "details",         "headers",
                                                     "vars",   "fields",      "endpoint_params", "proxy_connect_header"};
        for (const auto &[key, value] : object.members()) {
            const std::string name = hclSettingName(owner, key);
            const std::vector<JsonValue> elements = value.elements();
            if (value.isNull() || key == "metadata" || name.empty())
                continue;
            if (key == "alert_name" || key == "notification_routes")
                attribute("# not supported by the Terraform provider: " + name, value.json());
            else if (key == "model")
                attribute(name, "jsonencode(" + value.json() + ')');
            else if (key == "addresses" && value.isString())
                addresses(value.text());
            else if (key == "object_matchers")
                std::ranges::for_each(elements, [&](const JsonValue &each) { matcher(each.elements()); });
            else if (key == "receivers")
                std::ranges::for_each(elements, [&](const JsonValue &each) { integration(each); });
            else if (value.isArray() && std::ranges::all_of(elements, &JsonValue::isObject))
                std::ranges::for_each(elements, [&](const JsonValue &each) { block(name, each); });
            else if (value.isObject() && !maps.contains(key))
                block(name, value);
            else
                attribute(name, value.isObject() ? hclMap(value) : value.json());
        }
        if (owner == "notification_policy" && !object["group_by"].exists())
            attribute("group_by", "[]");
    }

    void addresses(QString all)
    {
        std::string list;
        JsonWriter json(list);
        json.beginArray();
        for (const QString &each : all.replace(u',', u';').replace(u'\n', u';').split(u';', Qt::SkipEmptyParts))
            json.value(each.trimmed());
        json.endArray();
        attribute("addresses", list);
    }

    void matcher(const std::vector<JsonValue> &parts)
    {
        open("matcher");
        for (std::size_t i = 0; const char *name : {"label", "match", "value"})
            attribute(name, i < parts.size() ? parts[i++].json() : "null");
        close();
    }

    void integration(const JsonValue &object)
    {
        const std::string type(object["type"].string());
        const auto settings = JsonDocument::parse(flatSettings(type, object["settings"]));
        if (!settings || !isKnownToProvider(object))
            return line("# Not exported: an integration of the type " + jsonOf(type) + ", which the provider lacks.");
        open(hclSettingName(type, type));
        members(type, settings->root());
        std::vector<std::pair<std::string, std::string>> own;
        for (const auto &[key, value] : settings->root().members()) {
            if (hclSettingName(type, key).empty())
                own.emplace_back(key, hclMapValue(value));
        }
        if (!own.empty())
            attribute("settings", withMembersOfObject("{}", own));
        attribute("disable_resolve_message", object["disableResolveMessage"].json());
        close();
    }

    std::size_t m_depth = 0;
};

} // namespace

std::string hclText(const JsonValue &file)
{
    const std::pair<const char *, std::string> kinds[] = {
        {"groups", "rule_group"}, {"contactPoints", "contact_point"}, {"policies", "notification_policy"}, {"muteTimes", "mute_timing"}};
    HclWriter writer;
    for (const auto &[member, kind] : kinds) {
        for (const JsonValue &each : file[member].elements()) {
            const std::string label = kind + '_' + derivedUid({each["folderUid"].text(), each["name"].text()}).first(16).toStdString();
            if (const auto integrations = each["receivers"].elements();
                !integrations.empty() && std::ranges::none_of(integrations, isKnownToProvider))
                writer.text += "# Not exported: the contact point " + each["name"].json() + ", because the provider lacks its types.\n";
            else
                writer.block(kind, each, "resource \"grafana_" + kind + "\" \"" + label + '"');
        }
    }
    for (const JsonValue &tree : file["policyTrees"].elements())
        writer.text += "# Not exported: the policy tree " + tree["name"].json() + ", because grafana_notification_policy has no name.\n";
    if (file["templates"].exists())
        writer.text += "# Not exported: the templates. The YAML export has them.\n";
    if (file["inhibitionRules"].exists())
        writer.text += "# Not exported: the inhibition rules. The YAML export has them.\n";
    return writer.text;
}

} // namespace mdash
