#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// How long a database server waits for a client that is in a transaction, before it closes the connection and releases its locks. It is
/// longer than DatabaseOptions::lockTimeout, so that the connections of a frozen node do not inherit a lock from each other.
constexpr std::chrono::seconds idleTransactionTimeout{8};
/// For work that may pause and blocks no node's writes, or that has proved to be too slow for the normal timeout.
constexpr std::chrono::minutes slowTransactionTimeout{10};

/// Assignments for MySQL's SET SESSION. They cover a half-sent statement, a result that is not read, and on MariaDB an idle transaction.
[[nodiscard]] QString mysqlIdleSettings(std::chrono::seconds timeout);

/// Changes the timeout of the open transaction. Call resetIdleTimeout() after it has ended.
[[nodiscard]] Result<void> extendIdleTimeout(Database &database, std::chrono::seconds timeout);
[[nodiscard]] Result<void> resetIdleTimeout(Database &database);

/// PostgreSQL's timeout does not run in a half-sent pipeline, or while a result is not read. This closes such connections of other nodes
/// once they are overdue, which a user may do to its own sessions. Does nothing on other databases. A failure is only logged.
void endAbandonedTransactions(Database &database);

} // namespace mdash
