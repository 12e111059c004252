#include "features/alerting/import/alertmanagerfile.h"

#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/alerting/import/alertmanagerreceivers.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Reads the settings of @p route that are not already in @p policy.
void readRestOfRoute(const ImportReader &reader, const YamlValue &route, NotificationPolicy &policy, TreeDialect dialect)
{
    reader.skipOthers(route, fromUtf8(policyKeys));
    for (const UserText &warning : matcherWarnings(policy.matchers))
        reader.record(route, warning);
    if (dialect == TreeDialect::Alertmanager && route["group_by"].isList() && policy.groupBy.empty())
        policy.groupBy = {originLabel}; // one group for all alerts; here an empty list would inherit
    if (constexpr Millis minimum{1'000}; policy.groupInterval.value_or(minimum) < minimum) {
        reader.record(route["group_interval"],
                      userText("import.groupIntervalRaised", u"raised to 1s, because it would cause a flood of notifications"_s));
        policy.groupInterval = minimum;
    }
    const auto children = route["routes"].elements();
    for (std::size_t i = 0; i < children.size() && i < policy.routes.size(); ++i)
        readRestOfRoute(reader, children[i], policy.routes[i], dialect);
}

void readImportedInhibitRule(const ImportReader &reader, const YamlValue &yaml)
{
    reader.skipOthers(yaml, fromUtf8(yamlInhibitionKeys));
    const auto rules = yaml.textual()
                           .json()
                           .and_then([](const std::string &json) { return JsonDocument::parse('[' + json + ']'); })
                           .and_then([](const JsonDocument &list) { return readInhibitRules(list.root()); });
    if (!rules)
        return reader.skip(yaml, QString(rules.error().detail).remove("inhibit_rules[0]."_L1));
    for (const UserText &warning : matcherWarnings(rules->front().source) + matcherWarnings(rules->front().target))
        reader.record(yaml, warning);
    reader.all.inhibitRules.insert(reader.all.inhibitRules.end(), rules->begin(), rules->end());
}

void readImportedReceiver(const ImportReader &reader, const YamlValue &receiver, const AlertmanagerReceivers &receivers)
{
    ImportedContactPoint point{reader.text(receiver["name"])};
    reader.skipUnlessMapping(receiver);
    for (const auto &[member, configs] : receiver.members()) {
        if (member == "name"_L1)
            continue;
        point.listsIntegrations |= configs.exists() && (!configs.isList() || !configs.elements().empty());
        for (const YamlValue &config : reader.list(configs)) {
            if (member == "grafana_managed_receiver_configs"_L1)
                readImportedIntegration(reader, point, config);
            else
                reader.add(point.integrations, config, receivers.read(member, config));
        }
    }
    reader.all.contactPoints.push_back({reader.place(receiver), std::move(point)});
}

} // namespace

void readImportedIntegration(const ImportReader &reader, ImportedContactPoint &point, const YamlValue &yaml)
{
    point.listsIntegrations = true;
    reader.recordVariables(yaml);
    auto draft = readYamlIntegration(yaml);
    if (draft)
        keepListedSecrets(*draft, yaml);
    for (const std::string &name : draft ? draft->kept : std::set<std::string>())
        reader.record(yaml, userText("import.secretRedacted",
                                     u"the secret %1 is redacted in the export: export with decrypt=true, or enter it here"_s, name));
    for (const UserText &warning : draft ? yamlIntegrationWarnings(*draft, yaml) : UserTextList()) {
        if (warning.id().startsWith("yaml."_L1)) // has a line or a suggestion, which the merge cannot add
            reader.record(yaml, warning);
    }
    reader.add(point.integrations, yaml, std::move(draft));
}

void readImportedTree(const ImportReader &reader, const YamlValue &route, TreeDialect dialect)
{
    if (auto &named = reader.all.tree; named && !reader.all.treeName.isEmpty()) {
        reader.all.namedTrees.push_back({named->place, asNamedTree(std::exchange(reader.all.treeName, {}), named->value)});
        named.reset();
    }
    if (const auto &first = reader.all.tree)
        return reader.skip(route, userText("import.secondPolicyTree", u"only one policy tree can be imported, and the one in %1 is used"_s,
                                           reader.all.report.files.at(first->place.file).name));
    auto tree = readYamlPolicy(route);
    if (!tree)
        return reader.skip(route, route.withLine(tree.error().detail));
    if (tree->receiver.isEmpty())
        return reader.skip(route, withLabel(u"receiver"_s, userText("import.rootReceiverMissing", u"required for the root route"_s)));
    if (!std::exchange(tree->matchers, {}).empty())
        reader.skip(route["matchers"], userText("import.rootMatchesAll", u"the root route matches all alerts"_s));
    tree->continues = false;
    readRestOfRoute(reader, route, *tree, dialect);
    reader.all.tree = {reader.place(route), *std::move(tree)};
}

bool readAlertmanagerDocument(const ImportReader &reader, const YamlValue &root)
{
    if (!root["route"].exists() && !root["receivers"].exists())
        return false;
    reader.skipOthers(root, u"global route receivers inhibit_rules templates mute_time_intervals time_intervals muteTimeProvenances"_s);
    reader.skipUnlessMapping(root["global"]);
    const AlertmanagerReceivers receivers(reader, root["global"]);
    const YamlValue timeout = root["global"]["resolve_timeout"];
    if (const Millis duration = reader.duration(timeout); duration > Millis(0))
        reader.all.resolveTimeout = {reader.place(timeout), duration};
    const bool isOfGrafana = std::ranges::any_of(
        root["receivers"].elements(), [](const YamlValue &receiver) { return receiver["grafana_managed_receiver_configs"].exists(); });
    readImportedTree(reader, root["route"], isOfGrafana ? TreeDialect::Grafana : TreeDialect::Alertmanager);
    for (const YamlValue &receiver : reader.list(root["receivers"]))
        readImportedReceiver(reader, receiver, receivers);
    if (reader.all.tree) // already validated
        recordMatchRe(reader, root["route"]);
    for (const YamlValue &rule : reader.list(root["inhibit_rules"]))
        readImportedInhibitRule(reader, rule);
    for (const char *member : {"mute_time_intervals", "time_intervals"}) {
        for (const YamlValue &muteTiming : reader.list(root[member]))
            reader.add(reader.all.muteTimings, muteTiming, readYamlMuteTiming(muteTiming));
        reader.recordUnreadKeys(root[member]);
    }
    for (const YamlValue &pattern : reader.list(root["templates"]))
        reader.add(reader.all.templatePatterns, pattern, pattern.text());
    return true;
}

} // namespace mdash
