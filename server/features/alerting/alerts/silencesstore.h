#pragma once

#include "features/alerting/routing/suppression.h"
#include "platform/storage/database.h"

#include <array>

namespace mdash {

class SilenceIndex;

/// Rows of alert_silence. Changes publish no event, because each flush checks the active silences. One per thread.
class SilencesStore
{
public:
    explicit SilencesStore(Database &database) : m_database(database) {}

    /// The database time, which determines when silences start and end.
    [[nodiscard]] Result<TimePoint> now();
    /// Silences that end after @p endingAfter, latest end first.
    [[nodiscard]] Result<std::vector<Silence>> list(OrgId orgId, TimePoint endingAfter);
    [[nodiscard]] Result<std::optional<Silence>> find(OrgId orgId, const QString &id);
    /// Silences that are active at @p now, and the acknowledgements of the past week, which later notifications mention.
    /// Ordered by start. Never stale: the cached result is used only if the totals of its rows equal those in the database.
    [[nodiscard]] Result<std::shared_ptr<SilenceIndex>> current(OrgId orgId, TimePoint now);
    /// Ends the acknowledgements of @p changed instances that have resolved or got worse. Those whose instance is gone are left to expire.
    /// @p isMissingNormal means that a missing series counts as resolved.
    Result<void> updateAcknowledged(OrgId orgId, const QString &ruleUid, const std::vector<const AlertInstance *> &changed,
                                    bool isMissingNormal);
    /// Inserts or replaces it; updatedAt is the database's time.
    Result<void> put(OrgId orgId, const Silence &silence);
    /// Records the account that is responsible for a silence, and the @p author that it shows.
    Result<void> setCreator(const QString &id, UserId creator, const QString &author);
    /// The unexpired silences that @p user created or whose creator is unknown or deleted, each with the recorded creator.
    [[nodiscard]] Result<std::vector<std::pair<Silence, UserId>>> possiblyCreatedBy(OrgId orgId, UserId user);
    /// Deletes silences that ended before @p endedBefore.
    Result<void> removeOld(OrgId orgId, TimePoint endedBefore);

private:
    struct Cached
    {
        std::array<qint64, 5> totals{};
        std::shared_ptr<SilenceIndex> index;
    };

    Result<std::vector<Silence>> select(const QString &conditions, const SqlValues &values);

    Database &m_database;
    std::map<OrgId, Cached> m_current;
};

} // namespace mdash
