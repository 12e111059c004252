#pragma once

#include "base/clock.h"
#include "features/alerting/delivery/rulerefusals.h"
#include "platform/cluster/bootclock.h"
#include "platform/cluster/finding.h"
#include "platform/config/alertingswitches.h"
#include "platform/storage/database.h"

#include <prometheus/gauge.h>
#include <prometheus/registry.h>

namespace mdash {

/// Reports overdue flushes, overdue or switched off evaluations, shadow mode and lost commits of the whole cluster as warnings and metrics.
/// Also lifts outdated refusals of rules. One call at a time.
class AlertingMonitor
{
public:
    /// After a start or a database outage, work is overdue until the nodes have caught up. That is no reason for a warning.
    static constexpr Millis catchUpTime{30'000};

    struct Options
    {
        AlertingSwitches alerting{};
        Millis evaluationTimeout{30'000};
    };
    AlertingMonitor(Options options, OwnFindings &warnings, prometheus::Registry &registry, const BootClock &boot);

    /// After a failure, the warnings and metrics keep their values.
    Result<void> check(Database &database);
    /// Call instead of check() while the database is unavailable.
    void skip() { m_connectedSince.reset(); }

private:
    Result<void> checkLostCommits(Database &database);
    Result<void> checkShadowMode(Database &database);
    Result<void> checkSwitches(Database &database);
    Result<void> checkOverdueWork(Database &database, bool mayWarn);

    const Options m_options;
    OwnFindings &m_warnings;
    const BootClock &m_boot;
    prometheus::Gauge &m_overdueFlushes, &m_flushDelay, &m_evaluationDelay, &m_commitsLostAt, &m_shadowedOrganisations;
    std::optional<Millis> m_connectedSince; // by the boot clock
    RuleRefusals m_refusals{KnownCrashes::ofProcess()};
};

} // namespace mdash
