#pragma once

#include "platform/storage/databaseoptions.h"
#include "platform/storage/statement.h"

#include <QSqlDatabase>

#include <functional>
#include <memory>
#include <optional>

namespace mdash {

/// Makes statements on @p connection, which is open: those of the database's own library where its driver lends its handle
/// and both speak to the same library, else Qt's.
[[nodiscard]] std::function<std::shared_ptr<Statement>()> statementsOf(const DatabaseOptions &options, QSqlDatabase &connection);

/// Runs @p sql, which has no parameters, and discards its rows. Returns the error if it fails.
[[nodiscard]] std::optional<QSqlError> runUnprepared(const DatabaseOptions &options, const QSqlDatabase &connection, const QString &sql);

/// Whether several statements may be sent before the first is answered. Not to MySQL, which does not promise it.
[[nodiscard]] bool takesPipelines(const DatabaseOptions &options, const QSqlDatabase &connection);

} // namespace mdash
