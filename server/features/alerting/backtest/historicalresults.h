#pragma once

#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// What one query of a rule would have got at each tick of a window. Asks the source for long stretches and cuts them up; holds one.
class PastAnswers
{
public:
    using Ask = std::function<Result<QueryResult>(const DataQuery &)>; // fails when the rehearsal has to end

    /// @p query has its range relative to a tick.
    PastAnswers(DataQuery query, const DataSourceSettings &source, const AlertGrid &grid, qint64 lastTick);

    /// How many ticks one question to the source serves.
    [[nodiscard]] qint64 ticksOfStretch() const { return m_ticksOfStretch; }
    /// Whether cutting gives what the source would have answered.
    [[nodiscard]] bool isExact() const { return m_isExact || m_ticksOfStretch == 1; }
    /// Asks as evaluation does from now on.
    void askEachTick() { m_ticksOfStretch = 1; }

    /// Ticks do not fall from call to call.
    [[nodiscard]] Result<QueryResult> at(qint64 tick, const Ask &ask);

private:
    void planPrometheus(const DataSourceSettings &source);
    void planLoki();
    [[nodiscard]] DataQuery stretchFrom(qint64 tick) const;
    [[nodiscard]] Result<Frames> cut(qint64 tick) const;

    const DataQuery m_query;
    const AlertGrid m_grid;
    const qint64 m_lastTick;
    DataQuery m_stretched; // asks for a range, at the distance of points that m_query gets
    qint64 m_step = 1'000, m_ticksOfStretch = 1; // ms
    bool m_isInstant = false, m_isExact = false;
    qint64 m_heldTo = 0; // last tick that m_held serves
    QueryResult m_held;
};

} // namespace mdash
