#pragma once

#include "features/operations/crashes/crashexchange.h"
#include "platform/storage/database.h"
#include "platform/work/worklabel.h"

namespace mdash {

inline constexpr QLatin1StringView crashTopic{"crash"};

/// Crashes and lifted refusals, as events in cluster_history. Each change is announced under crashTopic.
class CrashesStore
{
public:
    explicit CrashesStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<CrashRecord>> newest(Millis maxAge, qint64 limit);
    /// Does nothing if it is stored already.
    Result<void> add(const QString &id, const QString &node, const CrashRecord &record);
    /// @p login is empty if the object was saved.
    Result<void> lift(const QStringList &crashIds, const QString &login);
    /// Replaces the ids of a dashboard, rule or user that still exists by its title or name.
    [[nodiscard]] Result<WorkLabel> withNames(WorkLabel work);

private:
    Database &m_database;
};

} // namespace mdash
