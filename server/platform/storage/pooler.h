#pragma once

#include "platform/storage/database.h"

// Behind a pooler in transaction mode, a connection gets another server process after each transaction. What it has prepared or listened
// for is then lost.

namespace mdash {

/// Sets `isPooled` of @p options if a test with two connections finds such a pooler. Does nothing if the mode is known.
[[nodiscard]] Result<void> detectPoolMode(const DatabaseOptions &options);

/// Sets `isPooled`, and logs @p sign the first time.
void notePooler(const DatabaseOptions &options, const char *sign);

/// Finds a pooler that detectPoolMode() has missed and that keeps prepared statements, so that no statement fails. Use from one thread.
class PoolerWatch
{
public:
    /// Costs a statement only while there is a pooler whose mode may be another than assumed.
    void check(Database &database, const DatabaseOptions &options);

private:
    int m_opening = 0;
    qint64 m_process = 0;
};

} // namespace mdash
