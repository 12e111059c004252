#pragma once

#include "features/operations/crashes/crashexchange.h"
#include "platform/storage/database.h"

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
    enum class Named { Dashboard, Rule, User };
    /// Replaces the @p id of an object that still exists by its title or name. That of a user begins with "user:".
    Result<void> replaceByName(Named kind, qint64 orgId, std::string &id);

private:
    Database &m_database;
};

} // namespace mdash
