#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {
namespace {

DataQuery queryOf(const AlertQuery &from)
{
    constexpr qint64 mostPoints = 43'200;
    const auto document = JsonDocument::parse(from.model);
    const JsonValue model = document ? document->root() : JsonValue();
    DataQuery query;
    query.refId = from.refId;
    query.datasourceUid = from.datasourceUid;
    query.datasourceType = model["datasource"]["type"].string();
    query.model = from.model;
    query.queryType = from.queryType.empty() ? std::string(model["queryType"].string()) : from.queryType;
    query.range = {TimePoint(-from.from), TimePoint(-from.to)};
    query.interval = Millis(std::max<qint64>(1, model["intervalMs"].integer(1'000)));
    const qint64 points = model["maxDataPoints"].integer(mostPoints);
    query.maxDataPoints = points > 0 ? points : mostPoints;
    query.appliesFormat = false;
    return query;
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
        DataQuery query = queryOf(one);
        if (isExpression(query))
            expressions.push_back(std::move(query));
    }
    return expressions;
}

} // namespace

PreparedRule::PreparedRule(AlertRule given)
    : rule(std::move(given)), grid(AlertGrid::of(rule)), expressions(expressionsOf(rule)), m_labels(read(rule.labels, "label")),
      m_annotations(read(rule.annotations, "annotation"))
{
    for (const AlertQuery &one : rule.data) {
        DataQuery query = queryOf(one);
        if (!isExpression(query))
            queries.push_back({std::move(query), keyOf(rule, one)});
    }
}

std::vector<PreparedRule::Text> PreparedRule::read(const Labels &texts, std::string_view kind)
{
    std::vector<Text> all;
    for (const auto &[name, text] : texts) {
        all.push_back({name, AlertTemplate(text)});
        if (const std::string &part = all.back().text.unreadable(); !part.empty() && note.empty())
            note = std::string(kind) + " " + name + ": " + part + " cannot be read, so it stays as it is";
    }
    return all;
}

Labels PreparedRule::labelsFor(const Labels &series, const AlertValues &values) const
{
    Labels labels{{"alertname", rule.title.toStdString()}, {"grafana_folder", rule.folderTitle.toStdString()}};
    for (const Text &label : m_labels)
        labels.emplace(label.name, label.text.expand(series, values));
    labels.insert(series.begin(), series.end());
    return labels;
}

Labels PreparedRule::annotationsFor(const Labels &instance, const AlertValues &values) const
{
    Labels annotations;
    for (const Text &annotation : m_annotations)
        annotations.emplace(annotation.name, annotation.text.expand(instance, values));
    return annotations;
}

} // namespace mdash
