#include "features/alerting/import/alertmanagerfile.h"

#include "base/utf8.h"
#include "features/alerting/import/alertmanagerreceivers.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/routing/policyjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What @p route says beyond what was read of it as @p policy.
void readRestOfRoute(const ImportReading &reading, const YamlValue &route, NotificationPolicy &policy, TreeDialect dialect)
{
    reading.leaveOutOthers(route, u"receiver group_by continue matchers match match_re object_matchers mute_time_intervals"
                                  " active_time_intervals routes group_wait group_interval repeat_interval provenance orgId"_s);
    for (const QString &warning : matcherWarnings(policy.matchers))
        reading.note(route, warning);
    if (dialect == TreeDialect::Alertmanager && route["group_by"].isList() && policy.groupBy.empty())
        policy.groupBy = {originLabel}; // one group for all; an empty list would inherit here
    if (constexpr Millis shortest{1'000}; policy.groupInterval.value_or(shortest) < shortest) {
        reading.note(route["group_interval"], u"would make a storm of messages, and is 1s here"_s);
        policy.groupInterval = shortest;
    }
    const auto children = route["routes"].elements();
    for (std::size_t i = 0; i < children.size() && i < policy.routes.size(); ++i)
        readRestOfRoute(reading, children[i], policy.routes[i], dialect);
}

void readImportedInhibitRule(const ImportReading &reading, const YamlValue &yaml)
{
    reading.leaveOutOthers(yaml, u"name equal source_matchers source_match source_match_re target_matchers target_match target_match_re"_s);
    const auto rules = yaml.textual()
                           .json()
                           .and_then([](const std::string &json) { return JsonDocument::parse('[' + json + ']'); })
                           .and_then([](const JsonDocument &list) { return readInhibitRules(list.root()); });
    if (!rules)
        return reading.leaveOut(yaml, QString(rules.error().detail).remove("inhibit_rules[0]."_L1));
    for (const QString &warning : matcherWarnings(rules->front().source) + matcherWarnings(rules->front().target))
        reading.note(yaml, warning);
    reading.all.inhibitRules.insert(reading.all.inhibitRules.end(), rules->begin(), rules->end());
}

void readImportedReceiver(const ImportReading &reading, const YamlValue &receiver, const AlertmanagerReceivers &receivers)
{
    ImportedContactPoint point{reading.text(receiver["name"])};
    reading.leaveOutUnlessMapping(receiver);
    for (const auto &[member, configs] : receiver.members()) {
        if (member == "name"_L1)
            continue;
        for (const YamlValue &config : reading.list(configs)) {
            if (member == "grafana_managed_receiver_configs"_L1)
                readImportedIntegration(reading, point, config);
            else
                reading.add(point.integrations, config, receivers.read(member, config));
        }
    }
    reading.all.contactPoints.push_back({reading.place(receiver), std::move(point)});
}

} // namespace

void readImportedIntegration(const ImportReading &reading, ImportedContactPoint &point, const YamlValue &yaml)
{
    reading.noteVariables(yaml);
    auto draft = readYamlIntegration(yaml);
    for (const auto &[name, isSet] : yaml["secureFields"].members()) {
        if (draft && isSet.boolean(false).value_or(false) && !draft->secrets.contains(name.toStdString()))
            draft->kept.insert(name.toStdString());
    }
    for (const std::string &name : draft ? draft->kept : std::set<std::string>())
        reading.note(yaml, u"the export hides the secret %1: export with decrypt=true, or enter it here"_s.arg(fromUtf8(name)));
    reading.add(point.integrations, yaml, std::move(draft));
}

void readImportedTree(const ImportReading &reading, const YamlValue &route, TreeDialect dialect)
{
    if (const auto &first = reading.all.tree)
        return reading.leaveOut(route, u"an import has one tree, that of %1"_s.arg(reading.all.report.files.at(first->place.file).name));
    auto tree = readYamlPolicy(route);
    if (!tree)
        return reading.leaveOut(route, tree.error().detail);
    if (tree->receiver.isEmpty())
        return reading.leaveOut(route, u"receiver: expected the name of one at the root, got none"_s);
    if (!std::exchange(tree->matchers, {}).empty())
        reading.leaveOut(route["matchers"], u"the root takes every alert"_s);
    tree->continues = false;
    readRestOfRoute(reading, route, *tree, dialect);
    reading.all.tree = {reading.place(route), *std::move(tree)};
}

bool readAlertmanagerDocument(const ImportReading &reading, const YamlValue &root)
{
    if (!root["route"].exists() && !root["receivers"].exists())
        return false;
    reading.leaveOutOthers(root,
                           u"global route receivers inhibit_rules templates mute_time_intervals time_intervals muteTimeProvenances"_s);
    reading.leaveOutUnlessMapping(root["global"]);
    const AlertmanagerReceivers receivers(reading, root["global"]);
    const YamlValue timeout = root["global"]["resolve_timeout"];
    if (const Millis duration = reading.duration(timeout); duration > Millis(0))
        reading.all.resolveTimeout = {reading.place(timeout), duration};
    const bool isOfGrafana = std::ranges::any_of(
        root["receivers"].elements(), [](const YamlValue &receiver) { return receiver["grafana_managed_receiver_configs"].exists(); });
    readImportedTree(reading, root["route"], isOfGrafana ? TreeDialect::Grafana : TreeDialect::Alertmanager);
    for (const YamlValue &receiver : reading.list(root["receivers"]))
        readImportedReceiver(reading, receiver, receivers);
    if (reading.all.tree) // it has been checked
        noteMatchRe(reading, root["route"]);
    for (const YamlValue &rule : reading.list(root["inhibit_rules"]))
        readImportedInhibitRule(reading, rule);
    for (const char *member : {"mute_time_intervals", "time_intervals"}) {
        for (const YamlValue &timing : reading.list(root[member]))
            reading.add(reading.all.timings, timing, readYamlTiming(timing));
    }
    for (const YamlValue &pattern : reading.list(root["templates"]))
        reading.add(reading.all.templatePatterns, pattern, pattern.text());
    return true;
}

} // namespace mdash
