#include "features/alerting/rehearsal/pastanswers.h"

#include "api/bodyreader.h"
#include "base/json.h"
#include "base/queryinterval.h"
#include "base/utf8.h"
#include "features/queries/prometheus/promtarget.h"

#include <numeric>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr qint64 pointsOfStretch = 10'000; // a series; Prometheus refuses 11,000

/// The rows with a time from @p from to @p to.
std::vector<std::size_t> rowsBetween(const std::vector<std::int64_t> &times, qint64 from, qint64 to)
{
    const auto first = std::lower_bound(times.begin(), times.end(), from), end = std::upper_bound(first, times.end(), to);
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

PastAnswers::PastAnswers(DataQuery query, const DataSourceSettings &source, const AlertGrid &grid, qint64 lastTick)
    : m_query(std::move(query)), m_grid(grid), m_lastTick(lastTick), m_stretched(m_query), m_step(m_query.interval.count())
{
    if (source.type == "prometheus" || source.type == "victoriametrics-metrics-datasource")
        planPrometheus(source);
    else if (source.type == "loki")
        planLoki();
    if (m_isInstant)
        m_stretched.range.from = m_stretched.range.to;
    m_stretched.maxDataPoints = 10 * pointsOfStretch;
    qint64 length = m_step * pointsOfStretch;
    while (length > m_step && safeInterval({TimePoint(), TimePoint(Millis(length))}).count() > m_step) // it would be made coarser
        length -= length / 4 + 1;
    m_ticksOfStretch = std::max<qint64>(1, (length - m_stretched.range.length().count()) / m_grid.interval);
}

/// An instant query at each tick is a range query whose steps are the ticks.
void PastAnswers::planPrometheus(const DataSourceSettings &source)
{
    const auto target = readPromTarget(askedAt(m_query, m_lastTick), readPromOptions(source));
    if (!target)
        return;
    m_isInstant = !target->range;
    m_isExact = true;
    m_step = m_isInstant ? m_grid.interval : target->step.count();
    const qint64 phase = m_isInstant ? target->instantTime.time_since_epoch().count() % m_step : 0;
    m_stretched.model.clear();
    JsonWriter(m_stretched.model)
        .beginObject()
        .member("expr", target->expr)
        .member("interval", std::to_string(m_step) + "ms")
        .member("utcOffsetSec", -phase / 1'000)
        .endObject();
}

void PastAnswers::planLoki()
{
    const auto document = JsonDocument::parse(m_query.model);
    const JsonValue model = document ? document->root() : JsonValue();
    const Millis step = std::max(parseMinInterval(model["step"].string()).value_or(m_query.interval), safeInterval(m_query.range));
    m_isInstant = m_query.queryType == "instant" || asBoolean(model["instant"]).value_or(false);
    m_step = m_isInstant ? m_grid.interval : step.count();
    m_stretched.queryType.clear();
    m_stretched.model.clear();
    JsonWriter(m_stretched.model)
        .beginObject()
        .member("expr", replacePromMacros(model["expr"].string(), m_query.range, step, step))
        .member("step", std::to_string(m_step) + "ms")
        .endObject();
}

DataQuery PastAnswers::stretchFrom(qint64 tick) const
{
    DataQuery query = askedAt(m_ticksOfStretch == 1 ? m_query : m_stretched, tick);
    query.range.to += Millis(m_heldTo - tick);
    return query;
}

Result<Frames> PastAnswers::cut(qint64 tick) const
{
    const qint64 to = tick + m_query.range.to.time_since_epoch().count(), begin = tick + m_query.range.from.time_since_epoch().count();
    const qint64 from = m_isInstant ? to - m_step + 1 : begin / m_step * m_step;
    Frames frames;
    for (const Frame &whole : m_held.frames) {
        if (whole.rows() == 0)
            continue;
        const auto time = std::ranges::find(whole.fields, FieldType::Time, &Field::type);
        if (time == whole.fields.end())
            return fail(
                ErrorCode::Unprocessable,
                u"query %1 gives no times, so it is asked for each evaluation: choose a shorter time"_s.arg(fromUtf8(m_query.refId)));
        const std::vector<std::size_t> rows = rowsBetween(time->values.times(), from, to);
        if (rows.empty())
            continue;
        Frame &part = frames.emplace_back();
        part.meta.resultType = m_isInstant ? "vector" : "";
        for (const Field &field : whole.fields)
            part.fields.push_back({field.name, field.labels, field.values.selected(rows), {}});
    }
    return frames;
}

Result<QueryResult> PastAnswers::at(qint64 tick, const Ask &ask)
{
    while (tick > m_heldTo) {
        m_heldTo = std::min(m_lastTick, tick + (m_ticksOfStretch - 1) * m_grid.interval);
        m_held = {};
        auto answer = ask(stretchFrom(tick));
        if (!answer)
            return answer;
        if (answer->error && answer->error->code == ErrorCode::TooLarge && m_ticksOfStretch > 1) { // many series
            m_ticksOfStretch = std::max<qint64>(1, (m_heldTo - tick) / m_grid.interval / 8);
            m_heldTo = 0;
        } else if (answer->error) { // what fails now says nothing of what was
            return fail(ErrorCode::Unprocessable, u"query %1: %2"_s.arg(fromUtf8(m_query.refId), answer->error->detail));
        }
        m_held = *std::move(answer);
        std::ranges::for_each(m_held.frames, sortRowsByTime);
    }
    if (m_ticksOfStretch == 1)
        return m_held;
    return cut(tick).map([](Frames frames) { return QueryResult{std::move(frames), {}, {}}; });
}

} // namespace mdash
