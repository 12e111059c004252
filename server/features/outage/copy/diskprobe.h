#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Whether the database refuses rows of alerting for lack of space. Heartbeats may still fit then, and one failed write does not show
/// whether all would fail. Writes a large row to each table, and rolls that back.
[[nodiscard]] bool isDatabaseFull(Database &database);

} // namespace mdash
