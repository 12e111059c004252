#pragma once

#include "api/audit.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the columns of user_session that hold the end of a guarded session's write window. The session check reads them on each
/// request.
class WriteWindowStore
{
public:
    explicit WriteWindowStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<WriteWindow> find(SessionId id);
    /// Guards the session permanently, and allows writes for @p span from now, by the database's clock.
    Result<void> set(SessionId id, std::chrono::milliseconds span, const QString &reason);

private:
    Database &m_database;
};

} // namespace mdash
