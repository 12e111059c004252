#include "features/alerting/import/prometheusfile.h"

#include "api/describedjson.h"
#include "base/utf8.h"
#include "features/provisioning/yamlfields.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What a group says for all its rules.
struct PrometheusGroupDefaults
{
    Labels labels;
    std::chrono::seconds offset;
};

Labels prometheusLabels(const ImportReading &reading, const YamlValue &yaml)
{
    Labels labels;
    if (const auto mapping = yaml.mapping(); !mapping)
        reading.leaveOut(yaml, mapping.error().detail);
    for (const auto &[name, value] : yaml.members())
        labels[name.toStdString()] = reading.text(value).toStdString();
    if (labels.erase(std::string()) > 0)
        reading.leaveOut(yaml, u"an entry without a name"_s);
    return labels;
}

AlertQuery prometheusStep(const std::string &refId, std::string source, const std::string &members)
{
    const std::string model = R"({"refId":")" + refId + R"(","intervalMs":1000,"maxDataPoints":43200,)" + members + '}';
    return {refId, std::move(source), {}, std::chrono::seconds(0), std::chrono::seconds(0), model};
}

/// Each series that the query gives is an alert, whatever its number.
void addPrometheusCondition(AlertRule &rule)
{
    rule.data.push_back(prometheusStep("prometheus_math", "__expr__",
                                       R"json("type":"math","expression":"is_number($query) || is_nan($query) || is_inf($query)")json"));
    rule.data.push_back(
        prometheusStep("threshold", "__expr__",
                       R"("type":"threshold","expression":"prometheus_math","conditions":[{"evaluator":{"type":"gt","params":[0]}}])"));
    rule.condition = "threshold";
}

Result<AlertRule> readPrometheusRule(const ImportReading &reading, const YamlValue &yaml, const PrometheusGroupDefaults &group)
{
    const bool records = yaml["record"].exists();
    if (records == yaml["alert"].exists())
        return fail(ErrorCode::InvalidInput, u"expected either alert or record, got %1"_s.arg(records ? "both"_L1 : "neither"_L1));
    reading.leaveOutOthers(yaml, records ? u"record expr labels"_s : u"alert expr for keep_firing_for labels annotations"_s);
    YamlFields fields(yaml);
    AlertRule rule;
    rule.title = fields.required(records ? "record" : "alert");
    rule.labels = prometheusLabels(reading, yaml["labels"]);
    rule.labels.insert(group.labels.begin(), group.labels.end());
    rule.noDataState = NoDataState::Ok;
    rule.execErrState = ExecErrState::KeepLast;
    const std::string expression = jsonOf(fields.required("expr").trimmed());
    AlertQuery &query = rule.data.emplace_back(prometheusStep("query", {}, R"("instant":true,"range":false,"expr":)" + expression));
    query.to = group.offset;
    query.from = group.offset + std::chrono::minutes(10);
    if (records) {
        rule.condition = "query";
        rule.otherSettings = R"({"record":{"metric":)" + jsonOf(rule.title) + R"(,"from":"query"}})";
        return fields.finish(std::move(rule));
    }
    addPrometheusCondition(rule);
    rule.annotations = prometheusLabels(reading, yaml["annotations"]);
    rule.pendingFor = fields.take(readYamlDuration(yaml["for"], Millis(0)), Millis(0));
    rule.keepFiringFor = fields.take(readYamlDuration(yaml["keep_firing_for"], Millis(0)), Millis(0));
    rule.otherSettings = R"({"missing_series_evals_to_resolve":1})";
    return fields.finish(std::move(rule));
}

void readPrometheusGroup(const ImportReading &reading, const YamlValue &yaml)
{
    constexpr std::size_t mostGroupLabels = 16u << 10; // bytes; each rule gets a copy
    reading.leaveOutOthers(yaml, u"name interval query_offset labels rules"_s);
    const PrometheusGroupDefaults defaults{prometheusLabels(reading, yaml["labels"]),
                                           std::chrono::duration_cast<std::chrono::seconds>(reading.duration(yaml["query_offset"]))};
    ImportedGroup group{{}, reading.text(yaml["name"]), reading.duration(yaml["interval"]), true};
    if (group.name.isEmpty())
        return reading.leaveOut(yaml, u"name: expected the name of the group, got none"_s);
    if (defaults.labels.size() > 100 || jsonOf(defaults.labels).size() > mostGroupLabels)
        return reading.leaveOut(yaml, u"labels: expected at most 100, of 16 KiB together"_s);
    for (const YamlValue &rule : reading.list(yaml["rules"]))
        reading.add(group.rules, rule, readPrometheusRule(reading, rule, defaults));
    reading.all.groups.push_back({reading.place(yaml), std::move(group)});
}

void readPrometheusSettings(const ImportReading &reading, const YamlValue &root)
{
    reading.leaveOutUnlessMapping(root["global"]);
    if (const Millis interval = reading.duration(root["global"]["evaluation_interval"]); interval > Millis(0))
        reading.all.evaluationInterval = interval;
    const YamlValue external = root["global"]["external_labels"], relabelling = root["alerting"]["alert_relabel_configs"];
    const Labels labels = prometheusLabels(reading, external);
    reading.noteVariables(external);
    if (!relabelling.elements().empty())
        reading.leaveOut(relabelling, u"alerts are not relabelled here, so external_labels are left out too"_s);
    else if (jsonOf(labels).size() > 1u << 10)
        reading.leaveOut(external, u"expected at most 1 KiB"_s);
    else
        reading.all.externalLabels = labels;
}

/// `$externalLabels.name` becomes the text that it stands for. False if @p external lacks one.
bool fillInExternalLabels(std::string &text, const Labels &external)
{
    static const QRegularExpression reference(uR"((?:\$e|\$?\.E)xternalLabels\.(\w+))"_s);
    constexpr qsizetype longest = 1 << 20;
    const QString before = fromUtf8(text);
    QString after;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : reference.globalMatch(before)) {
        const auto found = external.find(match.captured(1).toStdString());
        if (found == external.end() || after.size() > longest)
            continue;
        after += before.mid(copied, match.capturedStart() - copied) + fromUtf8(jsonOf(found->second));
        copied = match.capturedEnd();
    }
    text = (after + before.mid(copied)).toStdString();
    return text.find("xternalLabels") == std::string::npos;
}

} // namespace

bool readPrometheusDocument(const ImportReading &reading, const YamlValue &root)
{
    if (root["groups"].exists()) {
        reading.leaveOutOthers(root, u"groups"_s);
        for (const YamlValue &group : reading.list(root["groups"]))
            readPrometheusGroup(reading, group);
    } else if (root["rules"].isList() && root["name"].exists()) {
        readPrometheusGroup(reading, root);
    } else if (root["scrape_configs"].exists() || root["rule_files"].exists()) {
        readPrometheusSettings(reading, root);
    } else {
        return false;
    }
    return true;
}

void addExternalLabels(ImportedAlerting &all)
{
    for (auto &group : all.groups) {
        for (auto &[place, rule] : group.value.rules) {
            if (!group.value.isOfPrometheus || rule.condition != "threshold")
                continue;
            bool isKnown = true;
            for (Labels *texts : {&rule.labels, &rule.annotations}) {
                for (auto &[name, text] : *texts)
                    isKnown &= fillInExternalLabels(text, all.externalLabels);
            }
            if (!isKnown)
                all.note(place, u"$externalLabels stay empty: expected the prometheus.yml that has them among the files"_s);
            for (const auto &[name, value] : all.externalLabels) // the label of a series comes first
                rule.labels.emplace(name, "{{ or (index $labels " + jsonOf(name) + ") " + jsonOf(value) + " }}");
        }
    }
}

} // namespace mdash
