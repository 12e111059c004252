#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// The first two values match ObjectRef::Kind.
enum class ContentKind { Folder = 1, Dashboard = 2, Playlist = 3 };

/// The last step of a transaction. An error rolls the transaction back. Called again if the transaction is retried.
using BeforeCommit = std::function<Result<void>()>;

/// SQL fragments that locate the common fields in the rows of one kind.
struct ContentColumns
{
    QString table;
    QString from; // the table with the alias `o`, and its joins
    QString folder, title;
    QString note; // a dashboard's message, a playlist's interval
    QString data; // a dashboard's JSON, a folder's description, a playlist's items

    [[nodiscard]] static const ContentColumns &of(ContentKind kind);
};

/// Accesses the table content_change, for history, trash and watches. Write only in transactions that have taken their content number.
class ChangeLogStore
{
public:
    explicit ChangeLogStore(Database &database) : m_database(database) {}

    /// Call after writing a folder or a playlist. Dashboards use their versions instead.
    Result<void> recordWritten(ContentKind kind, qint64 id);
    /// Call before deleting the objects.
    Result<void> recordDeleted(ContentKind kind, OrgId orgId, const SqlValues &ids, qint64 seq, UserId by);
    /// Deletes at most @p limit rows that are older than 30 days, and returns their number.
    Result<qint64> prune(qint64 limit);

private:
    Database &m_database;
};

} // namespace mdash
