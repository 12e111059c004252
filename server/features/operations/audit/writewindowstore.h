#pragma once

#include "api/audit.h"
#include "platform/storage/database.h"

namespace mdash {

/// The columns of user_session that say until when a guarded session writes. The session check reads them with each request.
class WriteWindowStore
{
public:
    explicit WriteWindowStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<WriteWindow> find(SessionId id);
    /// Guards the session for the rest of its life; it writes for @p span from now, by the database's clock.
    Result<void> set(SessionId id, std::chrono::milliseconds span, const QString &reason);

private:
    Database &m_database;
};

} // namespace mdash
