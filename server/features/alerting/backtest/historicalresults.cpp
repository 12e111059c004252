#include "features/alerting/backtest/historicalresults.h"

#include "api/codec/bodyreader.h"
#include "base/json.h"
#include "base/queryinterval.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/evaluation/nativehistogram.h"
#include "features/datasources/queries/prometheus/promtarget.h"
#include "panels/sourcetypes/sourcetype.h"

#include <numeric>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr qint64 pointsOfChunk = 10'000; // per series; Prometheus rejects 11,000

/// The rows with a time from @p from to @p to.
std::vector<std::size_t> rowsBetween(const std::vector<std::int64_t> &times, TimePoint from, TimePoint to)
{
    const auto first = std::lower_bound(times.begin(), times.end(), epochMillisOf(from)),
               end = std::upper_bound(first, times.end(), epochMillisOf(to));
    std::vector<std::size_t> rows(static_cast<std::size_t>(end - first));
    std::iota(rows.begin(), rows.end(), static_cast<std::size_t>(first - times.begin()));
    return rows;
}

/// Tables may come in any order.
void sortRowsByTime(Frame &frame)
{
    const auto time = std::ranges::find(frame.fields, FieldType::Time, &Field::type);
    if (time == frame.fields.end() || std::ranges::is_sorted(time->values.times()))
        return;
    std::vector<std::size_t> rows(frame.rows());
    std::iota(rows.begin(), rows.end(), std::size_t{0});
    std::ranges::stable_sort(rows, {}, [&time](std::size_t row) { return time->values.times()[row]; });
    for (Field &field : frame.fields)
        field.values = field.values.selected(rows);
}

} // namespace

HistoricalResults::HistoricalResults(DataQuery query, const DataSourceSettings &source, const EvaluationSchedule &schedule,
                                     TimePoint lastTick)
    : m_query(std::move(query)), m_schedule(schedule), m_lastTick(lastTick), m_chunked(m_query), m_step(m_query.interval)
{
    const SourceType &type = sourceTypeOf(source.type);
    if (type.language == QueryLanguage::PromQl && type.has(SourceCapability::Rules))
        planPrometheus(source);
    else if (type.language == QueryLanguage::LogQl)
        planLoki();
    if (m_isInstant)
        m_chunked.range.from = m_chunked.range.to;
    m_chunked.maxDataPoints = 10 * pointsOfChunk;
    Millis length = m_step * pointsOfChunk;
    while (length > m_step && safeInterval({TimePoint(), TimePoint(length)}) > m_step) // the step would be increased
        length -= length / 4 + Millis(1);
    m_ticksOfChunk = std::max<qint64>(1, (length - m_chunked.range.length()) / m_schedule.interval);
}

/// Replaces an instant query at each tick with a range query whose steps are the ticks.
void HistoricalResults::planPrometheus(const DataSourceSettings &source)
{
    const auto target = readPromTarget(queryAt(m_query, m_lastTick), readPromOptions(source));
    if (!target)
        return;
    m_isInstant = !target->range;
    m_isExact = true;
    m_step = m_isInstant ? m_schedule.interval : target->step;
    const Millis phase = m_isInstant ? target->instantTime.time_since_epoch() % m_step : Millis(0);
    m_chunked.model.clear();
    JsonWriter(m_chunked.model)
        .beginObject()
        .member("expr", target->expr)
        .member("interval", std::to_string(m_step.count()) + "ms")
        .member("utcOffsetSec", qint64{-phase / std::chrono::seconds(1)})
        .endObject();
}

void HistoricalResults::planLoki()
{
    const auto document = JsonDocument::parse(m_query.model);
    const JsonValue model = document ? document->root() : JsonValue();
    const Millis step = std::max(parseMinInterval(model["step"].string()).value_or(m_query.interval), safeInterval(m_query.range));
    m_isInstant = m_query.queryType == "instant" || asBoolean(model["instant"]).value_or(false);
    m_step = m_isInstant ? m_schedule.interval : step;
    m_chunked.queryType.clear();
    m_chunked.model.clear();
    JsonWriter(m_chunked.model)
        .beginObject()
        .member("expr", replacePromMacros(model["expr"].string(), m_query.range, step, step))
        .member("step", std::to_string(m_step.count()) + "ms")
        .endObject();
}

DataQuery HistoricalResults::chunkFrom(TimePoint tick) const
{
    DataQuery query = queryAt(m_ticksOfChunk == 1 ? m_query : m_chunked, tick);
    query.range.to += m_heldTo - tick;
    return query;
}

Result<Frames> HistoricalResults::cut(TimePoint tick) const
{
    const TimePoint to = tick + m_query.range.to.time_since_epoch(), begin = tick + m_query.range.from.time_since_epoch();
    const TimePoint from = m_isInstant ? to - m_step + Millis(1) : begin - begin.time_since_epoch() % m_step;
    Frames frames;
    for (const Frame &whole : m_held.frames) {
        if (whole.rows() == 0)
            continue;
        const auto time = std::ranges::find(whole.fields, FieldType::Time, &Field::type);
        if (time == whole.fields.end())
            return fail(ErrorCode::Unprocessable,
                        userText("backtest.queryWithoutTimes",
                                 u"query %1 returns no timestamps, so it must run once for each evaluation: choose a shorter time range"_s,
                                 m_query.refId));
        const std::vector<std::size_t> rows = rowsBetween(time->values.times(), from, to);
        if (rows.empty())
            continue;
        Frame &part = frames.emplace_back();
        part.meta.resultType = m_isInstant ? "vector" : "";
        if (isNativeHistogram(whole))
            part.meta = whole.meta;
        for (const Field &field : whole.fields)
            part.fields.push_back({field.name, field.labels, field.values.selected(rows), {}});
    }
    return frames;
}

Result<QueryResult> HistoricalResults::at(TimePoint tick, const RunQuery &runQuery)
{
    while (tick > m_heldTo) {
        m_heldTo = std::min<TimePoint>(m_lastTick, tick + (m_ticksOfChunk - 1) * m_schedule.interval);
        m_held = {};
        auto result = TRY(runQuery(chunkFrom(tick)));
        if (result.error && result.error->code == ErrorCode::TooLarge && m_ticksOfChunk > 1) { // too many series
            m_ticksOfChunk = std::max<qint64>(1, (m_heldTo - tick) / m_schedule.interval / 8);
            m_heldTo = TimePoint();
        } else if (result.error) { // a failure now does not mean that the query failed in the past
            return fail(ErrorCode::Unprocessable, userText("backtest.queryFailed", u"query %1: %2"_s, m_query.refId, result.error->detail));
        }
        m_held = std::move(result);
        std::ranges::for_each(m_held.frames, sortRowsByTime);
    }
    if (m_ticksOfChunk == 1)
        return m_held;
    return cut(tick).map([](Frames frames) { return QueryResult{std::move(frames), {}, {}}; });
}

} // namespace mdash
