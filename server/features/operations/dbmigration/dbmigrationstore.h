#pragma once

#include "api/databasemove.h"
#include "platform/storage/database.h"

namespace mdash {

/// Topic of the event that makes nodes watch a move.
inline const QString moveTopic = QStringLiteral("move");

/// The newest move from or to a database.
struct StoredMove
{
    /// Of the old database: Copying, then Left or Failed. Of the new one: Arriving, then Arrived.
    enum class State { None, Copying, Failed, Left, Arriving, Arrived };

    QString id; // 8 hexadecimal digits
    State state = State::None;
    QByteArray sealedUrl;
    MoveReport report;
    bool isSilent = false; // whoever copies has said nothing for a minute
};

/// The row of `database_move`.
class MoveStore
{
public:
    explicit MoveStore(Database &database) : m_database(database) {}

    /// State None also where the schema is older than moves, or missing.
    [[nodiscard]] Result<StoredMove> find();
    /// Puts @p move in the place of @p before; false if somebody else has changed that.
    Result<bool> replace(const StoredMove &before, const StoredMove &move);
    /// The same in a transaction of its own, which tells the nodes.
    Result<bool> announce(const StoredMove &before, const StoredMove &move);
    /// Ends @p move, if it still copies, and takes its triggers away. Does nothing to a database that was left.
    Result<void> abandon(StoredMove move, const QString &why);

private:
    Database &m_database;
};

} // namespace mdash
