#pragma once

#include "base/try.h"
#include "platform/cluster/outagetimers.h"
#include "platform/storage/database.h"
#include "platform/storage/databasegate.h"
#include "platform/storage/sqlfailure.h"

namespace mdash {

/// A node that reconnects in the middle of a restore has not seen the database empty, and would take the missing rules for deleted. If it
/// finds states without any rule, this closes the gate once, so that outage mode compares the database with the local copy. Not
/// thread-safe.
class MissingRulesCheck
{
public:
    [[nodiscard]] static Result<bool> hasStatesWithoutRules(Database &database)
    {
        const QString sql = QStringLiteral("SELECT 1 FROM alert_rule_state WHERE NOT EXISTS (SELECT 1 FROM alert_rule) LIMIT 1");
        const auto orphan = TRY(database.selectOne(sql, {}, [](const Row &) { return true; }));
        return orphan.has_value();
    }

    /// Call every few seconds, before the rules are read. @p gate may be null, and @p now is by the boot clock.
    Result<void> run(Database &database, DatabaseGate *gate, Millis now)
    {
        const bool wasAway = m_ranAt && (now - *m_ranAt > 2 * timers::copyInterval || m_openings != database.openings());
        const bool areMissing = TRY(gate && (wasAway || m_wereMissing) ? hasStatesWithoutRules(database) : false);
        m_ranAt = now;
        m_openings = database.openings();
        if (std::exchange(m_wereMissing, areMissing) || !areMissing)
            return {};
        gate->isForeign = true;
        return tl::unexpected(toError(SqlFailure::Emptied));
    }

private:
    std::optional<Millis> m_ranAt;
    int m_openings = 0;
    bool m_wereMissing = false;
};

} // namespace mdash
