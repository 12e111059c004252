#include "commands/commandlock.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "platform/storage/idletimeout.h"
#include "platform/storage/migrationlock.h"
#include "runtime/datafolder.h"

#include <QTextStream>

#include <thread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> waitForCommandLock(const std::function<Result<bool>()> &tryAcquire)
{
    for (bool isFirst = true;; isFirst = false) {
        const bool isAcquired = TRY(tryAcquire());
        if (isAcquired)
            return {};
        if (isFirst)
            QTextStream(stderr) << "metrics-dashboard-server: waiting for another import or restore to finish\n";
        std::this_thread::sleep_for(Millis(200));
    }
}

Result<void> withCommandLockFile(const NodeOptions &options, const std::function<Result<void>()> &work)
{
    TRY(makeDataFolder(options.dataPath));
    std::optional<ProcessLock> held;
    TRY(waitForCommandLock([&]() -> Result<bool> {
        auto lock = ProcessLock::acquire(options.database.path + ".command.lock"_L1, u"the database"_s);
        if (!lock && lock.error().code == ErrorCode::Conflict)
            return false;
        held = TRY(std::move(lock));
        return true;
    }));
    return work();
}

} // namespace

Result<void> withCommandLock(const NodeOptions &options, const std::function<Result<void>()> &work)
{
    if (options.database.kind == DatabaseKind::Sqlite)
        return withCommandLockFile(options, work);
    const auto connection = TRY(openForDbMigration(options.database, options.database.statementTimeout));
    const Transaction transaction = TRY(Transaction::begin(*connection)); // keeps the server's session behind a pooler
    // The work uses other connections, and could continue after losing the lock. This is nearly the longest timeout that servers accept.
    TRY(extendIdleTimeout(*connection, std::chrono::days(24)));
    MigrationLock lock(*connection, MigrationLock::Subject::Data);
    TRY(waitForCommandLock([&] { return lock.tryAcquire(); }));
    return work();
}

} // namespace mdash
