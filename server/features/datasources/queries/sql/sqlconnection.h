#pragma once

#include "features/datasources/queries/sql/sqlrows.h"
#include "features/datasources/queries/sql/sqlsource.h"

namespace mdash {

class AddressPolicy;

/// A session with a data source's database. Calls block until the server responds or socket() is shut down. Use from one thread at a time.
class SqlConnection
{
public:
    virtual ~SqlConnection() = default;

    [[nodiscard]] virtual int socket() const = 0;
    /// Begins a transaction, which is read-only unless the data source allows writes. The server cancels its statements after @p timeout.
    [[nodiscard]] virtual Result<void> begin(Millis timeout) = 0;
    /// Runs exactly one statement. If @p rows gets truncated, the connection cannot be reused.
    [[nodiscard]] virtual Result<void> run(const std::string &statement, SqlRows &rows) = 0;
    /// Rolls back, and clears session settings and locks. Returns false if the connection cannot be reused.
    [[nodiscard]] virtual bool reset() = 0;
    /// The statement that another connection must run to cancel this one's work on the server. Empty if closing the connection is enough.
    [[nodiscard]] virtual std::string stoppingStatement() const = 0;
};

using OpenedSqlConnection = Result<std::unique_ptr<SqlConnection>>;

/// Resolves the host and connects if @p policy allows its addresses. Fails with BadGateway.
[[nodiscard]] OpenedSqlConnection openSqlConnection(const SqlSource &source, const AddressPolicy &policy, Millis timeout);

// Helpers for the two drivers:

[[nodiscard]] OpenedSqlConnection openPostgresConnection(const SqlSource &source, const std::string &address, unsigned seconds);
[[nodiscard]] OpenedSqlConnection openMySqlConnection(const SqlSource &source, const std::string &address, unsigned seconds);

/// Only the log shows whether a port was closed, filtered or not allowed.
[[nodiscard]] tl::unexpected<Error> sqlUnreachable(const SqlSource &source, const UserText &reason);
[[nodiscard]] tl::unexpected<Error> sqlConnectionRefused(const SqlSource &source, std::string_view words);
[[nodiscard]] tl::unexpected<Error> sqlQueryError(ErrorCode code, std::string_view words);
[[nodiscard]] tl::unexpected<Error> sqlQueryError(ErrorCode code, const UserText &problem);

} // namespace mdash
