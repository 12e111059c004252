#pragma once

#include "platform/storage/database.h"

#include "base/id.h"

namespace mdash {

/// Rows of short_url.
class ShortUrlsStore
{
public:
    static constexpr std::chrono::hours unusedKeptFor{7 * 24};

    explicit ShortUrlsStore(Database &database) : m_database(database) {}

    Result<void> insert(OrgId orgId, const QString &uid, const QString &path, UserId creator);
    /// Where @p uid leads; notes that it was followed, so that it stays.
    [[nodiscard]] Result<std::optional<QString>> follow(OrgId orgId, const QString &uid);
    /// Deletes at most @p most that nobody followed for unusedKeptFor. Answers how many.
    Result<qint64> removeUnused(qint64 most);

private:
    Database &m_database;
};

} // namespace mdash
