#pragma once

#include "features/alerting/routing/suppression.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of alert_silence. Nobody is told when one changes: each flush reads what holds.
class SilencesStore
{
public:
    explicit SilencesStore(Database &database) : m_database(database) {}

    /// The database's time, by which silences begin and end.
    [[nodiscard]] Result<qint64> now();
    /// Those that end after @p endingAfter, newest end first.
    [[nodiscard]] Result<std::vector<Silence>> list(OrgId orgId, qint64 endingAfter);
    [[nodiscard]] Result<std::optional<Silence>> find(OrgId orgId, const QString &id);
    /// Those that hold at @p now, and acknowledgements of the week before, which later messages name.
    [[nodiscard]] Result<std::vector<Silence>> forFlush(OrgId orgId, qint64 now);
    /// Ends the acknowledgements of @p changed instances of a rule that have resolved or got worse; lets those run out whose instance is
    /// gone.
    /// @p isMissingWell: the rule says by leaving a series out that it has resolved.
    Result<void> followAcknowledged(OrgId orgId, const QString &ruleUid, const std::vector<const AlertInstance *> &changed,
                                    bool isMissingWell);
    /// Inserts or replaces it; updatedAt is the database's time.
    Result<void> put(OrgId orgId, const Silence &silence);
    /// Forgets what ended before @p endedBefore.
    Result<void> removeOld(OrgId orgId, qint64 endedBefore);

private:
    Result<std::vector<Silence>> select(const QString &conditions, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash
