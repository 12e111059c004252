#include "simulator/rowfaults.h"

#include <sqlite3.h>

namespace mdash::simulator {
namespace {

RowFaults *currentRowFaults = nullptr; // an automatic extension gets no pointer

} // namespace

RowFaults::RowFaults(const World &world) : m_world(world)
{
    currentRowFaults = this;
    sqlite3_auto_extension(reinterpret_cast<void (*)()>(&RowFaults::onOpen));
}

RowFaults::~RowFaults()
{
    sqlite3_reset_auto_extension();
}

int RowFaults::onOpen(sqlite3 *connection, char ** /*error*/, const void * /*functions*/)
{
    if (!std::string_view(sqlite3_db_filename(connection, "main")).ends_with("/shared.db"))
        return SQLITE_OK;
    const auto changed = [](void *, sqlite3 *on, int operation, const char *, const char *table, sqlite3_int64, sqlite3_int64) {
        currentRowFaults->onChange(on, operation, QLatin1StringView(table));
    };
    const auto closed = [](unsigned, void *, void *on, void *) {
        currentRowFaults->m_connections.erase(static_cast<sqlite3 *>(on));
        return 0;
    };
    currentRowFaults->m_connections.insert(connection);
    sqlite3_preupdate_hook(connection, changed, nullptr);
    return sqlite3_trace_v2(connection, SQLITE_TRACE_CLOSE, closed, nullptr);
}

void RowFaults::onChange(sqlite3 *connection, int operation, QLatin1StringView table)
{
    const auto valueAt = [&](int column) {
        sqlite3_value *value = nullptr;
        (operation == SQLITE_INSERT ? sqlite3_preupdate_new : sqlite3_preupdate_old)(connection, column, &value);
        return value;
    };
    const Fault *lock = m_world.active(Fault::Kind::LockedRows), *failing = m_world.active(Fault::Kind::FailingWrites);
    constexpr int ruleUid = 1;
    if (lock && lock->table == table && operation != SQLITE_INSERT &&
        lock->names.contains(QLatin1StringView(reinterpret_cast<const char *>(sqlite3_value_text(valueAt(ruleUid))))))
        m_met = lock;
    for (int column = 0; failing && failing->table == table && column < sqlite3_preupdate_count(connection); ++column) {
        if (sqlite3_value_type(valueAt(column)) == SQLITE_INTEGER && sqlite3_value_int64(valueAt(column)) > 0)
            m_met = failing;
    }
}

void RowFaults::rollBack()
{
    for (sqlite3 *connection : m_connections) {
        if (sqlite3_get_autocommit(connection) == 0)
            sqlite3_exec(connection, "ROLLBACK", nullptr, nullptr, nullptr);
    }
}

} // namespace mdash::simulator
