#include "features/alerting/rules/prometheusrule.h"

#include "api/codec/bodyreader.h"
#include "api/codec/describedjson.h"
#include "frames/alertvalues.h"

#include <algorithm>

namespace mdash {
namespace {

constexpr char anySeriesExpression[] = "is_number($query) || is_nan($query) || is_inf($query)";
constexpr char prometheusConditionRefId[] = "threshold";
constexpr char prometheusLabelsFlag[] = "prometheusLabels"; // in a model, because tools such as Terraform drop unknown fields of a rule

AlertQuery prometheusStep(const std::string &refId, std::string source, const std::string &members)
{
    const std::string model = R"({"refId":")" + refId + R"(","intervalMs":1000,"maxDataPoints":43200,)" + members + '}';
    return {refId, std::move(source), {}, std::chrono::seconds(0), std::chrono::seconds(0), model};
}

bool hasStep(const AlertRule &rule, const std::string &refId, bool (*fits)(const JsonValue &model))
{
    const auto step = std::ranges::find(rule.data, refId, &AlertQuery::refId);
    if (step == rule.data.end())
        return false;
    const auto model = JsonDocument::parse(step->model);
    return model && fits(model->root());
}

bool isInstantQueryModel(const JsonValue &model)
{
    return model["expr"].isString() && asBoolean(model["instant"]) == true && asBoolean(model["range"]) != true;
}

bool isAnySeriesModel(const JsonValue &model)
{
    return model["type"].string() == "math" && model["expression"].string() == anySeriesExpression;
}

bool isAboveZeroModel(const JsonValue &model)
{
    const auto conditions = model["conditions"].elements();
    if (model["type"].string() != "threshold" || model["expression"].string() != prometheusMathRefId || conditions.size() != 1)
        return false;
    const JsonValue evaluator = conditions.front()["evaluator"];
    const auto limits = evaluator["params"].elements();
    return evaluator["type"].string() == "gt" && !limits.empty() && asNumber(limits.front()) == 0.0;
}

bool hasRecordSetting(const AlertRule &rule)
{
    return !rawMember(rule.otherSettings, "record").empty();
}

} // namespace

RuleKind kindOf(const AlertRule &rule)
{
    if (!hasStep(rule, prometheusQueryRefId, isInstantQueryModel))
        return RuleKind::Grafana;
    if (hasRecordSetting(rule))
        return rule.data.size() == 1 ? RuleKind::Prometheus : RuleKind::Grafana;
    const bool isUnedited =
        rule.data.size() == 3 && hasStep(rule, prometheusMathRefId, isAnySeriesModel) && hasStep(rule, rule.condition, isAboveZeroModel);
    return isUnedited ? RuleKind::Prometheus : RuleKind::Grafana;
}

void setPrometheusQuery(AlertRule &rule, const QString &expression, std::chrono::seconds offset)
{
    rule.data = {prometheusStep(prometheusQueryRefId, {}, R"("instant":true,"range":false,"expr":)" + jsonOf(expression))};
    rule.data.front().to = offset;
    rule.data.front().from = offset + std::chrono::minutes(10);
    if (!hasRecordSetting(rule)) {
        rule.data.push_back(
            prometheusStep(prometheusMathRefId, "__expr__", R"("type":"math","expression":)" + jsonOf(std::string(anySeriesExpression))));
        rule.data.push_back(prometheusStep(prometheusConditionRefId, "__expr__",
                                           R"("type":"threshold","expression":)" + jsonOf(std::string(prometheusMathRefId)) +
                                               R"(,"conditions":[{"evaluator":{"type":"gt","params":[0]}}])"));
    }
    rule.condition = rule.data.back().refId;
}

bool hasPrometheusLabels(const AlertRule &rule)
{
    return std::ranges::any_of(rule.data, [](const AlertQuery &step) { return rawMember(step.model, prometheusLabelsFlag) == "true"; });
}

void setPrometheusLabels(AlertRule &rule)
{
    rule.data.back().model = withMembersOfObject(rule.data.back().model, {{prometheusLabelsFlag, "true"}});
}

} // namespace mdash
