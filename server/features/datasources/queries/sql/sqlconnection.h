#pragma once

#include "features/queries/sql/sqlrows.h"
#include "features/queries/sql/sqlsource.h"

namespace mdash {

class AddressPolicy;

/// A session with the database of a data source. Calls block until it answers or socket() is shut down. One thread at a time.
class SqlConnection
{
public:
    virtual ~SqlConnection() = default;

    [[nodiscard]] virtual int socket() const = 0;
    /// Opens a transaction, read-only unless the source allows writes, whose statements the server ends after @p patience.
    [[nodiscard]] virtual Result<void> begin(Millis patience) = 0;
    /// Exactly one statement. Once @p rows is cut the connection is of no more use.
    [[nodiscard]] virtual Result<void> run(const std::string &statement, SqlRows &rows) = 0;
    /// Rolls back and forgets what was set or locked. False if the connection cannot serve another query.
    [[nodiscard]] virtual bool reset() = 0;
    /// What another connection has to run so that the server gives up this one's work; empty if closing is enough.
    [[nodiscard]] virtual std::string stoppingStatement() const = 0;
};

using OpenedSqlConnection = Result<std::unique_ptr<SqlConnection>>;

/// Resolves the host, and connects if @p policy allows its addresses. Fails with BadGateway.
[[nodiscard]] OpenedSqlConnection openSqlConnection(const SqlSource &source, const AddressPolicy &policy, Millis patience);

// For the two drivers:

[[nodiscard]] OpenedSqlConnection openPostgresConnection(const SqlSource &source, const std::string &address, unsigned seconds);
[[nodiscard]] OpenedSqlConnection openMySqlConnection(const SqlSource &source, const std::string &address, unsigned seconds);

/// Whether a port was closed, filtered or not allowed is only in the log.
[[nodiscard]] tl::unexpected<Error> sqlUnreachable(const SqlSource &source, std::string_view reason);
[[nodiscard]] tl::unexpected<Error> sqlRefusedUs(const SqlSource &source, std::string_view words);
[[nodiscard]] tl::unexpected<Error> sqlQueryError(ErrorCode code, std::string_view words);

} // namespace mdash
