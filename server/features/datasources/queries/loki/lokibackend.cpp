#include "features/datasources/queries/loki/lokibackend.h"

#include "api/codec/bodyreader.h"
#include "features/datasources/queries/answeredqueries.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/loki/lokianswer.h"
#include "features/datasources/queries/loki/lokitarget.h"
#include "features/datasources/queries/prometheus/promframes.h"
#include "features/datasources/queries/prometheus/promvariable.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::string nanoseconds(TimePoint time)
{
    return std::to_string(time.time_since_epoch().count()) + "000000";
}

Result<Frames> lokiFrames(EgressResponse response, const LokiTarget &target, const PromTarget &series)
{
    auto answer = parseLokiAnswer(std::move(response.body), response.status, series.mostSeries);
    if (!answer)
        return tl::unexpected(answer.error());
    if (!answer->isLines)
        return promFrames(std::move(answer->numbers), series);
    Frames frames{lokiLinesFrame(*answer, series.refId, series.executed, target.isForward)};
    if (target.lines < LokiTarget::maxLines)
        noteLimitReached(frames.front(), answer->lines.size(), "maxLines", target.lines);
    else if (std::ssize(answer->lines) >= LokiTarget::maxLines)
        addWarning(frames, userText("loki.linesTruncated", u"Only the first 5,000 lines are shown."_s));
    if (std::ranges::any_of(answer->streams, [](const Labels &labels) { return labels.contains("__error__"); }))
        addWarning(frames, userText("loki.parseErrors", u"Loki could not parse some lines. Their label __error__ names the cause."_s));
    return frames;
}

Result<SentQuery> lokiQuery(const DataSourceSettings &source, const DataQuery &query, const LokiTarget &target)
{
    PromTarget series;
    series.refId = query.refId;
    series.mostSeries = query.mostSeries;
    series.step = target.step;
    series.legendFormat = target.legendFormat;
    series.expr = target.expr;
    series.executed = "Expr: " + target.expr;
    FormText form;
    form.add("query", target.expr).add("direction", target.isForward ? "forward" : "backward");
    form.add("limit", std::to_string(std::min(target.lines, LokiTarget::maxLines)));
    if (target.isInstant)
        form.add("time", nanoseconds(query.range.to));
    else
        form.add("start", nanoseconds(query.range.from)).add("end", nanoseconds(query.range.to)).add("step", promSeconds(target.step.count()));
    return requestTo(source, target.isInstant ? "loki/api/v1/query" : "loki/api/v1/query_range", form.text())
        .map([&](EgressRequest request) {
            return SentQuery{query.refId, std::move(request),
                             [target, series](EgressResponse response) { return lokiFrames(std::move(response), target, series); }};
        });
}

/// What a variable asks for: Prometheus' forms, or the object of the query editor.
Result<PromVariable> readVariable(std::string_view query)
{
    const JsonDocument document = jsonOrEmpty(query);
    if (const JsonValue model = document.root(); const auto type = asNumber(model["type"])) {
        if (*type == 0)
            return PromVariable{PromVariable::Kind::LabelNames, {}, {}};
        if (*type != 1 || model["label"].string().empty())
            return fail(ErrorCode::InvalidInput,
                        userText("loki.invalidVariableType", u"Variable query: expected type 0 (label names), or type 1 with a label"_s));
        return PromVariable{PromVariable::Kind::LabelValues, std::string(model["label"].string()), std::string(model["stream"].string())};
    }
    auto variable = parsePromVariable(variableQueryText(query));
    if (variable && variable->kind != PromVariable::Kind::LabelNames && variable->kind != PromVariable::Kind::LabelValues)
        return fail(ErrorCode::InvalidInput,
                    userText("loki.invalidVariableQuery",
                             u"Variable query: expected label_names(), label_values(label) or label_values({…}, label)"_s));
    return variable;
}

} // namespace

QFuture<QueryResults> LokiBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    return sendAll(m_egress, m_executor, queries, [&source](const DataQuery &query) {
        return readLokiTarget(query, source).and_then([&](const LokiTarget &target) { return lokiQuery(source, query, target); });
    });
}

QFuture<Result<UserText>> LokiBackend::checkHealth(const DataSourceSettings &source)
{
    return ask<UserText>(hurried(requestTo(source, "loki/api/v1/labels")), [](EgressResponse response) {
        const PromVariable names{PromVariable::Kind::LabelNames, {}, {}};
        return readPromValues(names, std::move(response.body), response.status).map([](const auto &) {
            return userText("loki.healthy", u"Data source successfully connected."_s);
        });
    });
}

QFuture<Result<std::vector<std::string>>> LokiBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    using Values = Result<std::vector<std::string>>;
    const auto variable = readVariable(query);
    if (!variable)
        return readyFuture(Values(tl::unexpected(variable.error())));
    FormText form;
    form.add("start", nanoseconds(range.from)).add("end", nanoseconds(range.to));
    if (!variable->selector.empty() && variable->kind == PromVariable::Kind::LabelValues)
        form.add("query", variable->selector);
    const bool isNames = variable->kind == PromVariable::Kind::LabelNames;
    auto request =
        requestTo(source, isNames ? "loki/api/v1/labels" : "loki/api/v1/label/" + percentEncode(variable->label) + "/values", form.text());
    return ask<std::vector<std::string>>(std::move(request), [variable = *variable](EgressResponse response) {
        return readPromValues(variable, std::move(response.body), response.status);
    });
}

} // namespace mdash
