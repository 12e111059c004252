#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Keeps two nodes from migrating one database at once: the database's own lock, which ends with the connection that has it.
/// PostgreSQL: an advisory lock of the present transaction, taken anew for each step. MySQL: GET_LOCK for the connection.
/// SQLite: nothing to do, its transactions exclude each other.
class MigrationLock
{
public:
    enum class Subject { Schema, Data }; // two independent locks; imports and restores take the second
    explicit MigrationLock(Database &database, Subject subject = Subject::Schema) : m_database(database), m_subject(subject) {}

    /// True if this connection has the lock now. Does not wait.
    Result<bool> tryAcquire();
    void release();
    /// Fails if the connection that took the lock was lost. Call before each write that no earlier transaction protects.
    [[nodiscard]] Result<void> requireHeld() const;
    /// Who has it, as a sentence's subject ("node-a, connection 17"), and whether it is at work. Empty if nobody is seen.
    struct Holder
    {
        QString name;
        bool active = false;
    };
    Result<Holder> holder();

private:
    Database &m_database;
    const Subject m_subject;
    int m_opening = 0; // of the connection that took the lock
};

} // namespace mdash
