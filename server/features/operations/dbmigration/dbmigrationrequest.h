#pragma once

#include "features/move/movestore.h"

namespace mdash {

/// Who wants which database moved where. A plain value.
struct MoveOrder
{
    DatabaseOptions source;
    Secret url; // of the target, as `[database] url`
    Secret secretKey; // the cluster's; it seals the url for the nodes
    QString by;
};

/// A file's path, or an URL without its password.
[[nodiscard]] QString databaseName(const DatabaseOptions &database);
/// How the server of @p url is reached by a program whose settings made @p former. Fails with InvalidInput.
[[nodiscard]] Result<DatabaseOptions> movedDatabase(const Secret &url, const DatabaseOptions &former);
/// A connection that the node's watch over its database leaves alone, and that works behind a pooler.
[[nodiscard]] Result<std::unique_ptr<Database>> openForMove(DatabaseOptions options, std::chrono::milliseconds statementTimeout);
/// @p failure with its place, and with what @p database said if the sentence does not say it.
[[nodiscard]] Error explainMoveFailure(const Error &failure, const QString &place, const Database &database);

/// Tries all that can be known without a change. Answers the move as it would begin.
[[nodiscard]] Result<MoveReport> checkMove(Database &source, const MoveOrder &order);
/// Checks, and records that the move has begun, for runMove(). Fails with Conflict while another one runs.
[[nodiscard]] Result<StoredMove> beginMove(Database &source, const MoveOrder &order);
/// Where a database that was left went.
[[nodiscard]] Result<Secret> forwardingUrl(const StoredMove &move, const Secret &secretKey);

} // namespace mdash
