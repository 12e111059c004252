#pragma once

#include "features/alerting/evaluation/alertshards.h"
#include "features/alerting/evaluation/evaluationrun.h"

namespace mdash {

/// Decides which due rules may send their queries. Rules with the same data sources share a number of places, which go to those that have
/// waited longest. Slow rules leave some places to quick ones, and rules that time out let the others pass. Not thread-safe.
class EvaluationQueue
{
public:
    using Rules = std::vector<EvaluationRun::Rule>;

    explicit EvaluationQueue(EvaluationRun::Limits limits) : m_limits(limits) {}

    /// Of a rule's latest evaluations.
    struct Cost
    {
        Millis took{-1}; // negative before the first
        int timeouts = 0; // in a row
    };
    void add(EvaluationRun::Rule rule, Cost cost);
    /// Each of the returned rules keeps a place until leave(). One that only repeats the queries of those before it needs no free place.
    [[nodiscard]] Rules admit();
    /// Call before leave() if the rule has sent its queries. A data source that shares its time among too many queries finishes none of
    /// them. So each round of timeouts halves the places of slow rules, down to an eighth, and responses bring them back. If even
    /// that does not help, they come back for the rules that have never run, which may be quick.
    void adapt(const EvaluationRun::Rule &rule, Millis took, bool hasTimedOut);
    /// Returns true if a rule waits for the place.
    bool leave(const EvaluationRun::Rule &rule);
    /// Removes the waiting rules that query @p source. They get no place.
    [[nodiscard]] Rules takeWaitingFor(const AlertSource &source);

private:
    using Sources = std::tuple<OrgId, std::set<std::string>, std::optional<ServerId>>; // a slow replica has places of its own
    using Waiting = std::multimap<TimePoint, EvaluationRun::Rule>; // in the order of their turns
    struct Line
    {
        Waiting quick, slow; // a rule counts as slow until it has been quick
        int running = 0, runningSlow = 0;
        bool hasQuickRules = false, hasSlowRules = false; // among those whose cost is known
        double closed = 0; // places
        int futileTimeouts = 0; // in a row, with the fewest places
        std::optional<TimePoint> lastFirstTurn; // of a rule that has never run
    };

    [[nodiscard]] static Sources sourcesOf(const EvaluationRun::Rule &rule);
    [[nodiscard]] double placesForSlow(const Line &line) const;
    void admit(Line &line, Rules &admitted) const;

    const EvaluationRun::Limits m_limits;
    std::map<Sources, Line> m_lines;
};

} // namespace mdash
