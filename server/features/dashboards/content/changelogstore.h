#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// The first two as ObjectRef::Kind.
enum class ContentKind { Folder = 1, Dashboard = 2, Playlist = 3 };

/// The last step of a transaction, which an error undoes. Called again if the transaction is.
using BeforeCommit = std::function<Result<void>()>;

/// Where the rows of a kind have what all kinds have, as parts of SQL.
struct ContentColumns
{
    QString table;
    QString from; // the table as `o`, with what it is joined to
    QString folder, title;
    QString note; // a dashboard's message, a playlist's interval
    QString data; // a dashboard's JSON, a folder's description, a playlist's items

    [[nodiscard]] static const ContentColumns &of(ContentKind kind);
};

/// Table content_change, for history, trash and watches. Written in transactions that have taken their content number.
class ChangeLogStore
{
public:
    explicit ChangeLogStore(Database &database) : m_database(database) {}

    /// After a folder or a playlist was written. Dashboards have their versions instead.
    Result<void> noteWritten(ContentKind kind, qint64 id);
    /// Before the object is deleted.
    Result<void> noteDeleted(ContentKind kind, OrgId orgId, qint64 id, qint64 seq, UserId by);
    /// Deletes at most @p most rows that are older than 30 days. Answers how many.
    Result<qint64> prune(qint64 most);

private:
    Database &m_database;
};

} // namespace mdash
