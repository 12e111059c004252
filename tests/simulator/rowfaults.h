#pragma once

#include "simulator/world.h"

struct sqlite3;

namespace mdash::simulator {

/// Watches which rows the connections to the shared database change. A change that meets a fault fails the transaction's next statement, as
/// a deferred write does. Only one may exist at a time.
class RowFaults
{
public:
    explicit RowFaults(const World &world);
    ~RowFaults();
    Q_DISABLE_COPY_MOVE(RowFaults)

    /// The fault that a change has met since the last call, or null.
    [[nodiscard]] const Fault *takeFault() { return std::exchange(m_met, nullptr); }
    /// Ends the open transaction.
    void rollBack();

private:
    static int onOpen(sqlite3 *connection, char **error, const void *functions);
    void onChange(sqlite3 *connection, int operation, QLatin1StringView table);

    const World &m_world;
    std::set<sqlite3 *> m_connections;
    const Fault *m_met = nullptr;
};

} // namespace mdash::simulator
