#include "features/alerting/alerts/rulestatesjson.h"

#include "api/codec/jsonmembers.h"
#include "base/asciitext.h"
#include "base/timestamp.h"
#include "features/alerting/routing/provenance.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/alertrulejson.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerows.h"
#include "frames/alertvalues.h"

#include <algorithm>
#include <cstdio>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Labels shownLabels(Labels labels, const AlertRule &rule, const RuleStatesFormat &format)
{
    std::erase_if(labels, [](const auto &label) { return label.first.starts_with("__"); });
    if (format.hasInternalLabels) {
        labels["__alert_rule_uid__"] = rule.uid.toStdString();
        labels["__alert_rule_namespace_uid__"] = rule.folderUid.toStdString();
    }
    return labels;
}

/// Extracts the condition's value from `[ var='B' labels={} value=3 ], [ var='C' labels={} value=1 ]`, formatted as `1e+00`. Other text is
/// returned unchanged.
std::string shownValue(const AlertRule &rule, const std::string &values)
{
    const std::size_t variable = values.find("var='" + rule.condition + '\'');
    const std::size_t value = variable == std::string::npos ? variable : values.find(" value=", variable);
    if (value == std::string::npos)
        return values;
    char *end = nullptr;
    const char *begin = values.c_str() + value + 7;
    const double number = std::strtod(begin, &end);
    if (end == begin)
        return values;
    std::string text(40, '\0');
    for (int digits = 0; digits <= 16; ++digits) { // finds the shortest form that round-trips
        text.resize(static_cast<std::size_t>(std::snprintf(text.data(), 40, "%.*e", digits, number)));
        if (std::strtod(text.c_str(), nullptr) == number)
            break;
        text.resize(40);
    }
    return text;
}

/// Values by refId. Omits steps that only decide: the condition, unless it is the only step, and the steps added to an imported rule.
Labels measuredValues(const AlertRule &rule, const std::string &values)
{
    Labels measured;
    for (const auto &[refId, number] : readAlertValues(values))
        measured.emplace(refId, valueText(number));
    measured.erase(prometheusMathRefId);
    if (measured.size() > 1)
        measured.erase(rule.condition);
    return measured;
}

void writeAlert(JsonWriter &json, const Labels &labels, const Labels &annotations, const std::string &state, TimePoint since,
                const std::string &value, const Labels &measured)
{
    json.beginObject().key("labels");
    writeLabels(json, labels);
    json.key("annotations");
    writeLabels(json, annotations);
    json.member("state", state).member("activeAt", formatTimestamp(since)).member("value", value).key("measured");
    writeLabels(json, measured);
    json.endObject();
}

bool isAnyInstance(const AlertRuleStatus &status, AlertState state)
{
    return std::ranges::any_of(status.state.instances, [&](const AlertInstance &each) { return each.state == state; });
}

void writeSources(JsonWriter &json, const AlertRule &rule)
{
    std::set<std::string> uids;
    for (const AlertQuery &query : rule.data) {
        if (query.datasourceUid != "__expr__")
            uids.insert(query.datasourceUid);
    }
    json.key("queriedDatasourceUIDs").beginArray();
    for (const std::string &uid : uids)
        json.value(uid);
    json.endArray();
}

} // namespace

std::string_view stateOf(const AlertRuleStatus &status)
{
    if (isAnyInstance(status, AlertState::Alerting) || isAnyInstance(status, AlertState::Recovering))
        return "firing";
    return isAnyInstance(status, AlertState::Pending) ? "pending" : "inactive";
}

std::string healthOf(const AlertRuleStatus &status)
{
    return status.state.version == 0 || (status.isLate && status.state.health == "ok") ? std::string("unknown") : status.state.health;
}

void countStates(std::map<std::string, qint64> &totals, const AlertRuleStatus &status, const RuleStatesFilter &filter)
{
    for (const AlertInstance &each : status.state.instances) {
        if (each.state != AlertState::Normal && filter.matches(each.state, each.labels))
            ++totals[lowered(nameOf(each.state).toStdString())];
    }
    const auto isTaken = [&](const Labels &labels) { return filter.matches(AlertState::Normal, labels); };
    const NormalInstances &normal = status.state.normal;
    if (const qint64 count = !filter.hasMatchers() && isTaken({}) ? normal.count : std::ranges::count_if(normal.labels, isTaken); count > 0)
        totals["normal"] += count;
}

void writeMeasuredValues(JsonWriter &json, const std::string &values, const std::string &condition)
{
    AlertRule rule;
    rule.condition = condition;
    writeLabels(json.key("measured"), measuredValues(rule, values));
}

void writeTotals(JsonWriter &json, const std::map<std::string, qint64> &totals)
{
    json.beginObject();
    for (const auto &[state, count] : totals)
        json.member(state, count);
    json.endObject();
}

void writeAlertsOf(JsonWriter &json, const AlertRuleStatus &status, const RuleStatesFormat &format)
{
    std::size_t left = format.maxAlerts;
    for (const AlertInstance &each : status.state.instances) {
        if (each.state == AlertState::Normal || left == 0 || !format.filter.matches(each.state, each.labels))
            continue;
        --left;
        const std::string state = nameOf(each.state).toStdString() + (each.reason.empty() ? std::string() : " (" + each.reason + ')');
        writeAlert(json, shownLabels(each.labels, status.rule, format), each.annotations, state, each.since,
                   shownValue(status.rule, each.value), measuredValues(status.rule, each.value));
    }
    for (const Labels &labels : status.state.normal.labels) {
        if (left == 0 || !format.filter.matches(AlertState::Normal, labels))
            continue;
        --left;
        writeAlert(json, shownLabels(labels, status.rule, format), {}, "Normal", status.state.lastTick, {}, {});
    }
}

void writeRuleState(JsonWriter &json, const AlertRuleStatus &status, const RuleStatesFormat &format)
{
    const AlertRule &rule = status.rule;
    std::string query;
    JsonWriter queryJson(query);
    writeQueries(queryJson, rule.data);
    json.beginObject().member("state", stateOf(status)).member("name", rule.title).member("query", query);
    if (rule.pendingFor > Millis(0))
        json.member("duration", static_cast<double>(rule.pendingFor.count()) / 1'000);
    if (rule.keepFiringFor > Millis(0))
        json.member("keepFiringFor", static_cast<double>(rule.keepFiringFor.count()) / 1'000);
    json.key("annotations");
    writeLabels(json, rule.annotations);
    json.key("labels");
    writeLabels(json, format.hasInternalLabels ? rule.labels : shownLabels(rule.labels, rule, format));
    json.key("alerts").beginArray();
    writeAlertsOf(json, status, format);
    json.endArray().member("health", healthOf(status));
    if (status.isLate)
        json.member("late", true);
    const QString problem = problemOfPanelAlert(rule);
    writeText(json, "lastError", problem.isEmpty() ? status.state.lastError : problem.toStdString());
    if (const std::string_view settings = rawMember(rule.otherSettings, "notification_settings"); !settings.empty())
        json.rawMember("notificationSettings", settings);
    json.member("type", isRecordingRule(rule) ? "recording" : "alerting");
    json.member("lastEvaluation", formatTimestamp(status.lastEvaluation)).member("evaluationTime", 0);
    json.member("uid", rule.uid).member("folderUid", rule.folderUid).member("isPaused", rule.isPaused);
    writeText(json, "provenance", grafanaProvenance(rule.provenance).toStdString());
    writeSources(json, rule);
    std::map<std::string, qint64> totals;
    countStates(totals, status);
    json.key("totals");
    writeTotals(json, totals);
    totals.clear();
    countStates(totals, status, format.filter);
    json.key("totalsFiltered");
    writeTotals(json, totals);
    json.endObject();
}

} // namespace mdash
