#include "platform/storage/pooler.h"

#include "base/try.h"

#include <QDebug>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<qint64> serverProcessOf(Database &database)
{
    return database.selectOne(u"SELECT pg_backend_pid()"_s, {}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &process) { return process.value_or(0); });
}

/// The transaction keeps the server's connection that was free, perhaps that of @p first, from all others. If that was another one, the
/// pool hands it out next.
Result<bool> sharesServerProcesses(Database &first, Database &second, qint64 processOfFirst)
{
    const bool isShared = TRY(second.transact([&](Transaction &) -> Result<bool> {
        const qint64 other = TRY(serverProcessOf(second));
        const qint64 now = TRY(serverProcessOf(first));
        return other == processOfFirst || now != processOfFirst;
    }));
    return isShared ? true : serverProcessOf(first).map([&](qint64 now) { return now != processOfFirst; });
}

} // namespace

Result<void> detectPoolMode(const DatabaseOptions &options)
{
    constexpr int roundsBehindPooler = 8; // other clients of a busy pool hide it in one round of ten
    if (options.kind != DatabaseKind::Postgres || options.isPoolModeKnown)
        return {};
    DatabaseOptions careful = options;
    careful.isPooled = std::make_shared<std::atomic<bool>>(true);
    const auto first = TRY(Database::open(careful));
    const auto second = TRY(Database::open(careful));
    const qint64 process = TRY(serverProcessOf(*first));
    for (int left = process == first->announcedServerProcess() ? 1 : roundsBehindPooler; left > 0 && !*options.isPooled; --left) {
        const bool isShared = TRY(sharesServerProcesses(*first, *second, process));
        if (isShared)
            *options.isPooled = true;
    }
    return {};
}

void notePooler(const DatabaseOptions &options, const char *sign)
{
    if (!options.isPooled->exchange(true))
        qWarning() << "the database is behind a pooler in transaction mode, so statements are no longer prepared" << "sign" << sign;
}

void PoolerWatch::check(Database &database, const DatabaseOptions &options)
{
    const bool isDirect = m_opening == database.openings() && m_process == database.announcedServerProcess();
    if (options.kind != DatabaseKind::Postgres || *options.isPooled || isDirect)
        return;
    const auto process = serverProcessOf(database);
    if (!process)
        return;
    const bool hasChanged = std::exchange(m_process, *process) != *process;
    if (std::exchange(m_opening, database.openings()) == database.openings() && hasChanged)
        notePooler(options, "a connection has changed its server process");
}

} // namespace mdash
