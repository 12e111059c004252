#pragma once

#include "simulator/schedule.h"

#include <map>

namespace mdash::simulator {

enum class Check {
    Firing,
    Resolution,
    OutageFiring,
    OutageResolution,
    Duplicate,
    Key,
    FalseResolution,
    Silence,
    Access,
    Service,
    TeamFiring,
    TeamEnd,
    TeamRecovery,
    TeamFallback,
    TeamAcknowledgement,
};

struct CheckCount
{
    int applied = 0, excused = 0; // the first includes the second
};

/// What one run has shown.
struct Outcome
{
    QStringList violations, trace;
    size_t traceHash = 0, deliveriesHash = 0;
    std::map<Check, CheckCount> checks;
    std::set<std::pair<Fault::Kind, OutagePhase>> pairs; // a node was in the phase during the fault

    /// One line with the counts.
    [[nodiscard]] QString summary() const;
    [[nodiscard]] QString pairsText() const;
};

/// What several runs have shown together.
class Totals
{
public:
    void add(const Outcome &outcome);
    /// Prints the counts. Returns false if there are enough runs to tell that a check is idle in most of them.
    [[nodiscard]] bool reportChecks(bool haveTeam) const;
    /// Prints the pairs of fault and phase that no run has reached. Returns false if there are any.
    [[nodiscard]] bool reportPairs() const;

private:
    Outcome m_sum;
    std::map<Check, int> m_runsWith; // in which it applied without an excuse
    int m_runs = 0;
};

} // namespace mdash::simulator
