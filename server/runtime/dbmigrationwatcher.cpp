#include "runtime/dbmigrationwatcher.h"

#include "features/operations/dbmigration/dbmigrationstore.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

DbMigrationWatcher::DbMigrationWatcher(DatabaseOptions database, std::function<void(bool)> onPause, std::function<void()> onMigratedAway)
    : m_database(std::move(database)), m_onPause(std::move(onPause)), m_onMigratedAway(std::move(onMigratedAway)),
      m_thread(1h, [this] { watch(); })
{}

void DbMigrationWatcher::watch()
{
    std::unique_ptr<Database> connection;
    for (; !m_isOver; std::this_thread::sleep_for(50ms)) {
        if (!connection && m_database.gate->isOpen())
            connection = Database::open(m_database).value_or(nullptr);
        const auto migration = connection ? DbMigrationStore(*connection).find() : fail(ErrorCode::Unavailable, {});
        if (!migration) {
            std::this_thread::sleep_for(450ms);
            continue;
        }
        if (migration->state == StoredDbMigration::State::MigratedAway) {
            m_isOver = true;
            return m_onMigratedAway();
        }
        const bool isCopying = migration->state == StoredDbMigration::State::Copying, isPausing = isCopying && migration->report.isPausing;
        if (std::exchange(m_isPausing, isPausing) != isPausing)
            m_onPause(isPausing);
        if (!isCopying)
            return;
        if (migration->isStale)
            static_cast<void>(
                DbMigrationStore(*connection)
                    .abandon(*migration, userText("dbMigration.heartbeatLost",
                                                  u"the process that was copying the data has sent no heartbeat for a minute"_s)));
    }
}

} // namespace mdash
