#pragma once

#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// The results that one query of a rule would have returned at each tick of a window. Fetches long chunks from the data source and slices
/// them. Keeps one chunk in memory.
class HistoricalResults
{
public:
    using RunQuery = std::function<Result<QueryResult>(const DataQuery &)>; // fails if the backtest must stop

    /// The time range of @p query is relative to a tick.
    HistoricalResults(DataQuery query, const DataSourceSettings &source, const EvaluationSchedule &schedule, TimePoint lastTick);

    /// The number of ticks that one request to the data source covers.
    [[nodiscard]] qint64 ticksOfChunk() const { return m_ticksOfChunk; }
    /// Whether a slice equals the response that the data source would have returned.
    [[nodiscard]] bool isExact() const { return m_isExact || m_ticksOfChunk == 1; }
    /// From now on, sends one query per tick, as evaluation does.
    void queryEachTick() { m_ticksOfChunk = 1; }

    /// @p tick must not decrease between calls.
    [[nodiscard]] Result<QueryResult> at(TimePoint tick, const RunQuery &runQuery);

private:
    void planPrometheus(const DataSourceSettings &source);
    void planLoki();
    [[nodiscard]] DataQuery chunkFrom(TimePoint tick) const;
    [[nodiscard]] Result<Frames> cut(TimePoint tick) const;

    const DataQuery m_query;
    const EvaluationSchedule m_schedule;
    const TimePoint m_lastTick;
    DataQuery m_chunked; // a range query with the same step as m_query
    Millis m_step{1'000};
    qint64 m_ticksOfChunk = 1;
    bool m_isInstant = false, m_isExact = false;
    TimePoint m_heldTo{}; // last tick that the current chunk covers
    QueryResult m_held;
};

} // namespace mdash
