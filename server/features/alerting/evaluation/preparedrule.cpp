#include "features/alerting/evaluation/preparedrule.h"

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/states/storabletext.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/queries/metricmath.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
DataQuery dataQueryOf(const AlertQuery &from)
{
    constexpr qint64 maxPoints = 43'200;
    const auto document = JsonDocument::parse(from.model);
    const JsonValue model = document ? document->root() : JsonValue();
    DataQuery query;
    query.refId = from.refId;
    query.datasourceUid = from.datasourceUid;
    query.datasourceType = model["datasource"]["type"].string();
    // Exemplars are for panels. In a rule, each would become a separate series.
    query.model = model["exemplar"].exists() ? withMembersOfObject(from.model, {{"exemplar", "false"}}) : from.model;
    query.queryType = from.queryType.empty() ? std::string(model["queryType"].string()) : from.queryType;
    query.range = {TimePoint(-from.from), TimePoint(-from.to)};
    query.interval = Millis(std::max<qint64>(1, integerSetting(model["intervalMs"], 1'000)));
    const qint64 points = integerSetting(model["maxDataPoints"], maxPoints);
    query.maxDataPoints = points > 0 ? points : maxPoints;
    query.appliesFormat = false;
    query.mostSeries = AlertOutcome::maxInstances;
    return query;
}

DataQuery queryAt(DataQuery query, TimePoint tick)
{
    query.range.from += tick.time_since_epoch();
    query.range.to += tick.time_since_epoch();
    return query;
}

namespace {

/// The threshold @p condition with its value replaced by its recovery threshold, or nullopt if it has none.
std::optional<DataQuery> recoveryOf(DataQuery condition)
{
    const auto model = JsonDocument::parse(condition.model);
    const auto conditions = model ? model->root()["conditions"].elements() : std::vector<JsonValue>();
    if (conditions.empty() || model->root()["type"].string() != "threshold" || !conditions.front()["unloadEvaluator"].isObject())
        return std::nullopt;
    condition.refId = PreparedRule::recoveryRefId;
    condition.model =
        withMembersOfObject(condition.model, {{"conditions", R"([{"evaluator":)" + conditions.front()["unloadEvaluator"].json() + "}]"}});
    return condition;
}

std::map<std::string, std::string> ruleModelsOf(const AlertRule &rule, const std::string &sourceUid)
{
    std::map<std::string, std::string> models;
    for (const AlertQuery &query : rule.data) {
        if (query.datasourceUid == sourceUid)
            models.emplace(query.refId, query.model);
    }
    return models;
}

std::string keyOf(const AlertRule &rule, const AlertQuery &query)
{
    std::string key = std::to_string(rule.orgId.value);
    for (const std::string &part : {query.datasourceUid, query.queryType, std::to_string(query.from.count()),
                                    std::to_string(query.to.count()), query.refId, query.model})
        key.append("\n").append(part);
    return key;
}

std::vector<DataQuery> expressionsOf(const AlertRule &rule)
{
    std::vector<DataQuery> expressions;
    for (const AlertQuery &one : rule.data) {
        DataQuery query = dataQueryOf(one);
        if (!isExpression(query))
            continue;
        if (auto recovery = one.refId == rule.condition ? recoveryOf(query) : std::nullopt)
            expressions.push_back(*std::move(recovery));
        expressions.push_back(std::move(query));
    }
    return expressions;
}

bool isLabelOfEveryAlert(const std::string &name)
{
    return name == "alertname" || name == "grafana_folder";
}

} // namespace

PreparedRule::PreparedRule(AlertRule given, Purpose purpose)
    : rule(std::move(given)), schedule(EvaluationSchedule::of(rule)), settings(settingsOf(rule).value_or(RuleSettings())),
      kind(kindOf(rule)), hasPrometheusLabels(mdash::hasPrometheusLabels(rule)), selected(selectedMetricsOf(rule)),
      expressions(kind == RuleKind::Grafana ? expressionsOf(rule) : std::vector<DataQuery>()),
      memoryOwner(purpose == Purpose::Evaluation ? MemoryBudget::Owner::Node : MemoryBudget::Owner::Request),
      m_labels(read(rule.labels, "label")), m_annotations(read(rule.annotations, "annotation"))
{
    for (AlertQuery one : rule.data) {
        if (one.datasourceUid != "__expr__")
            one.model = withReferencedMetrics(one.model, [&] { return ruleModelsOf(rule, one.datasourceUid); }).value_or(one.model);
        DataQuery query = dataQueryOf(one);
        if (!isExpression(query))
            queries.push_back({std::move(query), keyOf(rule, one)});
    }
}

std::vector<PreparedRule::Text> PreparedRule::read(const Labels &texts, std::string_view field)
{
    std::vector<Text> all;
    for (const auto &[name, text] : texts) {
        all.push_back({name, AlertTemplate(text, queriesOfValue(rule))});
        if (const std::string &part = all.back().text.unreadable(); !part.empty() && note.empty())
            note = userText("evaluation.templateUnparsable", u"%1 %2: %3 cannot be parsed and is left unexpanded"_s, field, name, part)
                       .toStdString();
    }
    return all;
}

std::set<std::string> PreparedRule::sourceUids() const
{
    std::set<std::string> uids;
    for (const Query &each : queries)
        uids.insert(each.query.datasourceUid);
    return uids;
}

Millis PreparedRule::queryOffset() const
{
    return kind == RuleKind::Prometheus && !queries.empty() ? -queries.front().query.range.to.time_since_epoch() : Millis(0);
}

Labels PreparedRule::labelsFor(const Labels &series, const AlertValues &values) const
{
    Labels labels;
    if (settings.recording) {
        labels = {{"__name__", settings.recording->metric}};
        if (hasPrometheusLabels) // they are not templates
            labels.insert(rule.labels.begin(), rule.labels.end());
    } else {
        labels.emplace("alertname", settings.alertName.empty() ? rule.title.toStdString() : settings.alertName);
        if (!hasPrometheusLabels)
            labels.emplace("grafana_folder", rule.folderName().toStdString());
    }
    Labels templateLabels;
    if (!m_labels.empty()) {
        templateLabels = settings.recording ? Labels() : labels;
        templateLabels.insert(series.begin(), series.end());
    }
    for (const Text &label : m_labels)
        labels.emplace(label.name, label.text.expand(templateLabels, values));
    constexpr std::string_view prefix = externalLabelPrefix;
    for (const Text &label : m_labels) {
        if (const auto external = label.name.starts_with(prefix) ? labels.extract(label.name) : Labels::node_type()) {
            if (std::string &own = labels[label.name.substr(prefix.size())]; own.empty())
                own = external.mapped();
        }
    }
    labels.insert(series.begin(), series.end());
    if (hasPrometheusLabels && !settings.recording)
        labels.erase("__name__");
    std::erase_if(labels, [](const auto &label) { return label.first.empty() || label.second.empty(); });
    return settings.recording ? labels : storableLabels(std::move(labels));
}

Labels PreparedRule::replacedIn(const Labels &series) const
{
    Labels replaced;
    for (const Text &label : m_labels) {
        if (const auto own = series.find(label.name); own != series.end() && !isLabelOfEveryAlert(label.name))
            replaced.insert(*own);
    }
    return storableLabels(std::move(replaced));
}

Labels PreparedRule::errorLabels(const std::string &sourceUid, const std::string &refId, std::string_view alertName) const
{
    Labels labels = labelsFor({}, {});
    if (settings.recording)
        labels.erase("__name__");
    labels["datasource_uid"] = sourceUid;
    labels["ref_id"] = refId;
    if (!alertName.empty()) {
        labels["rulename"] = rule.title.toStdString();
        labels["alertname"] = alertName;
    }
    return labels;
}

Labels PreparedRule::annotationsFor(const Labels &instance, const AlertValues &values, const Labels &replaced) const
{
    if (m_annotations.empty())
        return {};
    Labels templateLabels = replaced;
    for (const auto &label : instance) {
        if (isLabelOfEveryAlert(label.first) || !rule.labels.contains(label.first))
            templateLabels.insert(label);
    }
    Labels annotations;
    for (const Text &annotation : m_annotations) {
        if (std::string text = annotation.text.expand(templateLabels, values); !text.empty() || hasPrometheusLabels)
            annotations.emplace(annotation.name, storableText(std::move(text)));
    }
    return annotations;
}

} // namespace mdash
