#include "features/datasources/queries/victorialogs/logsqlframes.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/prometheus/promframes.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "panels/queries/variablesite.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto victoriaLogs = "VictoriaLogs"_L1;

Result<Frames> logsQlLines(const EgressResponse &response, const LogsQlTarget &target)
{
    Frame frame = emptyTable({{"Time", FieldType::Time}, {"Line", FieldType::String}, {"id", FieldType::String}});
    std::vector<std::string> labels;
    for (std::string_view rest = trimmed(response.body); !rest.empty();) {
        const std::string_view line = rest.substr(0, rest.find('\n'));
        rest = trimmed(rest.substr(line.size()));
        const auto entry = JsonDocument::parse(repairedUtf8(line));
        if (!entry || !entry->root().isObject()) // an error after the first lines comes with status 200
            return labels.empty() ? upstreamFailure(victoriaLogs, response.status) : upstreamFailure(victoriaLogs, 502, line);
        JsonWriter json(labels.emplace_back());
        json.beginObject();
        for (const auto &[name, value] : entry->root().members()) {
            if (name != "_time" && name != "_msg")
                json.member(name, textSetting(value));
        }
        json.endObject();
        const auto time = parseSqlTime(entry->root()["_time"].string());
        appendRow(frame, time.value_or(0), std::string(entry->root()["_msg"].string()),
                  std::to_string(std::hash<std::string_view>()(line)));
        if (!time)
            frame.fields.front().values.setNull(frame.rows() - 1);
    }
    frame.fields.push_back(plainField("labels", Column::jsonTexts(std::move(labels))));
    frame.meta.preferredVisualisationType = "logs";
    noteLimitReached(frame, frame.rows(), "maxLines", target.maxLines);
    return Frames{std::move(frame)};
}

Frame emptyLogsQlSeries(const JsonValue &labels, const LogsQlTarget &target)
{
    Frame frame = emptyTable({{"Time", FieldType::Time}, {"Value", FieldType::Number}});
    frame.fields.front().config.intervalMs = static_cast<double>(target.step.count());
    Labels &own = frame.fields.back().labels.emplace();
    for (const auto &[name, value] : labels.members())
        own.emplace(name, value.string());
    return frame;
}

std::string logsQlLegend(const Labels &labels, const LogsQlTarget &target)
{
    if (!target.legendFormat.empty())
        return target.legendFormat == "__auto" ? "" : promSeriesName(labels, {.legendFormat = target.legendFormat});
    std::string pairs;
    for (const auto &[name, value] : labels) {
        if (name != "__name__")
            pairs += (pairs.empty() ? '{' : ',') + name + '=' + doubleQuoted(value);
    }
    return (labels.contains("__name__") ? labels.at("__name__") : "") + pairs + (pairs.empty() ? "" : "}");
}

Result<Frame> logsQlStatistic(const JsonValue &series, const LogsQlTarget &target)
{
    Frame frame = emptyLogsQlSeries(series["metric"], target);
    const bool isInstant = series["value"].isArray();
    for (const JsonValue &point : isInstant ? std::vector{series["value"]} : series["values"].elements()) {
        const std::vector<JsonValue> pair = point.elements();
        if (pair.size() != 2 || !(std::abs(pair[0].number(NAN)) < 9e12))
            return upstreamFailure(victoriaLogs, 200);
        const auto value = numberInText(trimmed(pair[1].string(), "+"));
        if (!value && !pair[1].string().empty())
            return fail(ErrorCode::InvalidInput,
                        userText("logsql.notANumber", u"The statistic is not a number: %1. Use the query type for log lines."_s,
                                 pair[1].text().left(100)));
        appendRow(frame, static_cast<std::int64_t>(std::llround(pair[0].number() * 1'000)), value.value_or(0));
        if (!value)
            frame.fields.back().values.setNull(frame.rows() - 1);
    }
    if (isInstant && target.isOfRule)
        return Frame{.meta = {.type = "numeric-multi"}, .fields = {frame.fields.back()}};
    const std::string legend = logsQlLegend(*frame.fields.back().labels, target);
    frame.name = frame.fields.back().config.displayNameFromDS = legend.empty() ? target.expr : legend;
    return frame;
}

Result<Frame> logsQlHits(const JsonValue &series, const LogsQlTarget &target)
{
    Frame frame = emptyLogsQlSeries(series["fields"], target);
    const std::vector<JsonValue> times = series["timestamps"].elements(), values = series["values"].elements();
    for (std::size_t row = 0; row < times.size(); ++row) {
        const auto time = parseSqlTime(times[row].string());
        if (!time || times.size() != values.size())
            return upstreamFailure(victoriaLogs, 200);
        appendRow(frame, *time, values[row].number(NAN));
    }
    if (series["fields"].size() > 0)
        frame.fields.back().config.displayNameFromDS = series["fields"].json();
    return frame;
}

Result<Frames> logsQlSeries(const EgressResponse &response, const LogsQlTarget &target)
{
    Frames frames;
    const JsonDocument document = TRY(jsonOfResponse(victoriaLogs, response));
    const bool isHits = target.endpoint == "hits";
    const JsonValue list = isHits ? document.root()["hits"] : document.root()["data"]["result"];
    if (!list.isArray())
        return responseFailure(victoriaLogs, response);
    for (const JsonValue &series : list.elements()) {
        Frame frame = TRY(isHits ? logsQlHits(series, target) : logsQlStatistic(series, target));
        frames.push_back(std::move(frame));
    }
    if (!frames.empty() && frames.front().fields.back().labels->contains("vmrange") && !target.isOfRule)
        addWarning(frames,
                   userText("logsql.histogram", u"The buckets of histogram() are shown as separate series, not as a distribution."_s));
    return frames;
}

} // namespace

Result<Frames> logsQlFrames(const EgressResponse &response, const LogsQlTarget &target)
{
    if (response.status != 200)
        return responseFailure(victoriaLogs, response);
    Frames frames = TRY(target.endpoint == "query" ? logsQlLines(response, target) : logsQlSeries(response, target));
    signFrames(frames, {}, target.expr);
    return frames;
}

} // namespace mdash
