#pragma once

#include "platform/storage/database.h"

#include "base/id.h"

namespace mdash {

/// Queries that somebody ran together.
struct QueryHistoryEntry
{
    qint64 id = 0;
    QString uid, dataSourceUid;
    qint64 createdAt = 0; // ms
    QString comment;
    std::string queries; // a JSON array
    bool isStarred = false;
};

/// Whose entries: everybody sees his own in each organisation.
struct QueryHistoryOwner
{
    OrgId orgId;
    UserId userId;
};

/// Rows of query_history.
class QueryHistoryStore
{
public:
    static constexpr std::chrono::hours keptFor{14 * 24};

    struct Filter
    {
        QStringList dataSourceUids; // empty: any
        QString text;               // in the comment or the queries, without case
        bool onlyStarred = false, oldestFirst = false;
        qint64 from = 0, to = 0; // ms; 0: open
        qint64 limit = 100, offset = 0;
    };

    explicit QueryHistoryStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<QueryHistoryEntry>> list(const QueryHistoryOwner &owner, const Filter &filter);
    [[nodiscard]] Result<qint64> count(const QueryHistoryOwner &owner, const Filter &filter);
    [[nodiscard]] Result<std::optional<QueryHistoryEntry>> find(const QueryHistoryOwner &owner, const QString &uid);
    /// Adds all or none; an entry without createdAt is of now.
    Result<void> insert(const QueryHistoryOwner &owner, const std::vector<QueryHistoryEntry> &entries);
    Result<void> setComment(const QueryHistoryOwner &owner, const QString &uid, const QString &comment);
    Result<void> setStarred(const QueryHistoryOwner &owner, const QString &uid, bool isStarred);
    Result<void> remove(const QueryHistoryOwner &owner, const QString &uid);
    /// Deletes at most @p most older than keptFor, but none with a star. Answers how many.
    Result<qint64> removeOld(qint64 most);

private:
    Database &m_database;
};

} // namespace mdash
