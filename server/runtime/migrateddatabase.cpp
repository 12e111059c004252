#include "runtime/moveddatabase.h"

#include "features/move/databasemove.h"
#include "runtime/administration.h"
#include "runtime/secretkey.h"

#include <QFile>
#include <QLoggingCategory>
#include <QTextStream>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> printMoveProgress(const MoveReport &report)
{
    const QString rows = u"%1 of about %2 rows"_s.arg(report.rowsDone).arg(report.rows);
    QTextStream(stdout) << (report.step == "prepare"_L1   ? u"preparing both databases"_s
                            : report.step == "copy"_L1    ? u"copying: "_s + rows
                            : report.step == "compare"_L1 ? u"comparing checksums: "_s + rows
                                                          : u"copying what has changed meanwhile: %1 rows"_s.arg(report.changedRows))
                        << '\n';
    return {};
}

void printMoved(const MoveReport &report, const NodeOptions &options)
{
    QTextStream out(stdout);
    for (const MovedTable &table : report.tables) {
        if (table.rows > 0)
            out << u"  %1 %2 rows  %3\n"_s.arg(table.name, -24).arg(table.rows, 10).arg(table.checksum);
    }
    out << u"moved to %1: the checksums of %2 tables are equal, and the old database was locked for %3 ms\n"_s.arg(
               report.to, QString::number(report.tables.size()), QString::number(report.pauseMs))
        << u"nodes follow by themselves; set [database] url on each before you remove %1\n"_s.arg(report.from);
    if (options.security.secretKey.isEmpty())
        out << u"further nodes need the content of %1/secret_key as [security] secret_key\n"_s.arg(options.dataPath);
}

} // namespace

Result<NodeOptions> followMoves(NodeOptions options)
{
    if (options.database.kind == DatabaseKind::Sqlite && !QFile::exists(options.database.path))
        return options;
    const auto move = Database::open(options.database).and_then([](const auto &database) { return MoveStore(*database).find(); });
    if (!move || move->state != StoredMove::State::Left)
        return options;
    if (options.followedMoves.contains(move->id)) // its address leads to a copy of the old database
        return fail(ErrorCode::PreconditionFailed,
                    u"the database %1 says that it was left for itself; set [database] url"_s.arg(move->report.to));
    return secretKeyOf(options.security.secretKey, options.dataPath)
        .and_then([&](const Secret &key) { return forwardingUrl(*move, key); })
        .and_then([&](const Secret &url) { return movedDatabase(url, options.database); })
        .and_then([&](DatabaseOptions moved) {
            options.database = std::move(moved);
            options.followedMoves.append(move->id);
            return followMoves(std::move(options));
        });
}

Result<void> expectServable(Database &database, const NodeOptions &options)
{
    MoveStore store(database);
    return store.find().and_then([&](const StoredMove &move) -> Result<void> {
        if (move.state == StoredMove::State::Left)
            return fail(ErrorCode::PreconditionFailed, u"the database was left for %1"_s.arg(move.report.to), databaseLeft);
        if (move.state != StoredMove::State::Arriving)
            return {};
        if (!options.followedMoves.contains(move.id))
            return fail(ErrorCode::PreconditionFailed,
                        u"a move from %1 has not finished filling this database; start the node with that one"_s.arg(move.report.from));
        StoredMove arrived = move;
        arrived.state = StoredMove::State::Arrived;
        return store.replace(move, arrived).map([](bool) {});
    });
}

Finding outdatedDatabaseSetting()
{
    return {u"database-moved"_s,
            FindingLevel::Yellow,
            {},
            {},
            u"The settings still name the database that was left; without it the node would not find the new one at its next start."_s,
            u"Set [database] url to the new database, and restart the node."_s,
            0};
}

Result<void> moveDatabase(const NodeOptions &options, const Secret &url, const QString &by, bool isDryRun)
{
    QLoggingCategory::setFilterRules(u"mdash.migration.info=false\nmdash.storage=false"_s); // a failure is said once, below
    const auto source = openServedDatabase(options);
    if (!source)
        return tl::unexpected(source.error());
    return secretKeyOf(options.security.secretKey, options.dataPath).and_then([&](const Secret &key) {
        const MoveOrder order{options.database, url, key, by};
        if (isDryRun) {
            return checkMove(**source, order).map([](const MoveReport &report) {
                QTextStream(stdout) << u"%1 rows can be moved from %2 to %3\n"_s.arg(QString::number(report.rows), report.from, report.to);
            });
        }
        return beginMove(**source, order)
            .and_then([&](const StoredMove &move) { return runMove(order, move, printMoveProgress); })
            .map([&](const MoveReport &report) { printMoved(report, options); });
    });
}

} // namespace mdash
