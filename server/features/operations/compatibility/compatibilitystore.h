#pragma once

#include "features/operations/compatibility/behaviour.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the single row of the table `compatibility`. Any thread may create a store on its own connection.
class CompatibilityStore
{
public:
    explicit CompatibilityStore(Database &database) : m_database(database) {}

    /// One read by primary key. A change also increments both counters in `alert_change`, so the result may be cached with the rules or
    /// with the notification configuration.
    [[nodiscard]] Result<Behaviour> behaviour();
    Result<void> setBehaviour(Behaviour behaviour);

    /// An SQL expression that reads the switch as a column of another SELECT; behaviourIn() decodes it.
    static constexpr QLatin1StringView column{"(SELECT is_legacy FROM compatibility WHERE one = 1)"};
    [[nodiscard]] static Behaviour behaviourIn(const Row &row, int index);

    /// Whether no data and errors fire without a rule's pending period, as before schema release 4. Independent of behaviour().
    [[nodiscard]] Result<bool> ignoresPending();
    Result<void> setIgnoresPending(bool ignores);
    static constexpr QLatin1StringView ignoresPendingColumn{"(SELECT ignores_pending FROM compatibility WHERE one = 1)"};

    /// Whether the database has been served by a release that reported Grafana's version 10.
    [[nodiscard]] Result<bool> reportsVersion10();
    /// True in a database that was created before `groups_separator` existed.
    [[nodiscard]] Result<bool> splitsGroupsAtSpaces();

private:
    Database &m_database;
};

} // namespace mdash
