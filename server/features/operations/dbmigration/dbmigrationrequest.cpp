#include "features/move/moveorder.h"

#include "features/move/changelog.h"
#include "features/move/movetarget.h"
#include "platform/cluster/mustmatch.h"
#include "platform/crypto/random.h"
#include "platform/crypto/sealedsecret.h"
#include "platform/storage/databaseurl.h"
#include "platform/storage/migrator.h"
#include "platform/storage/pooler.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Secret urlKey(const Secret &secretKey)
{
    return deriveKey(secretKey, "database move");
}

SecretPlace urlPlace(const QString &moveId)
{
    return {OrgId{0}, u"database_move"_s, moveId, u"url"_s};
}

Result<void> expectNoOtherMove(const StoredMove &move)
{
    if (move.state == StoredMove::State::Copying && !move.isSilent)
        return fail(ErrorCode::Conflict, u"%1 is moving the database to %2; wait for the end, or a minute if that was interrupted"_s.arg(
                                             move.report.startedBy, move.report.to));
    if (move.state == StoredMove::State::Left || move.state == StoredMove::State::Arriving)
        return fail(ErrorCode::Conflict, u"the move to %1 has to end first: start a node"_s.arg(move.report.to));
    return {};
}

/// Answers the id of the cluster.
Result<QString> checkSource(Database &source, const Secret &secretKey)
{
    SchemaStore schema(source);
    const auto state = schema.state();
    const auto pending = state.and_then([&](const SchemaState &) { return pendingMigrations(source, {}); });
    const auto keyCheck = pending.and_then([&](const PendingMigrations &) { return schema.keyCheck(); });
    if (!keyCheck)
        return keyCheck;
    if (!pending->now.empty() || state->expanded != schemaRelease)
        return fail(ErrorCode::PreconditionFailed, u"the database is of another release than this program; upgrade all nodes first"_s);
    if (!keyCheck->isEmpty() && *keyCheck != Fingerprints(secretKey).keyCheck(state->clusterId))
        return fail(ErrorCode::PreconditionFailed, u"[security] secret_key is not the cluster's; expected the settings of a node"_s);
    return state->clusterId;
}

Result<qint64> clockOf(Database &database)
{
    return database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); }).map([](std::optional<qint64> now) {
        return now.value_or(0);
    });
}

/// Answers the time of @p source.
Result<qint64> checkClocks(Database &source, Database &target)
{
    const auto there = clockOf(target);
    const auto here = there.and_then([&](qint64) { return clockOf(source); });
    if (here && std::abs(*here - *there) > 5'000)
        return fail(
            ErrorCode::PreconditionFailed,
            u"the clocks of the two databases differ by %1 s; expected at most 5, since sessions and alerts are timed by them"_s.arg(
                std::abs(*here - *there) / 1000));
    return here;
}

Result<qint64> countAllRows(Database &database)
{
    return readMovedTables(database).and_then([&](const std::vector<TableShape> &tables) -> Result<qint64> {
        qint64 rows = 0;
        for (const TableShape &table : tables) {
            const auto done =
                database.forEach(u"SELECT COUNT(*) FROM "_s + table.name, {}, [&](const Row &row) { rows += row.integer(0); });
            if (!done)
                return tl::unexpected(done.error());
        }
        return rows;
    });
}

} // namespace

QString databaseName(const DatabaseOptions &database)
{
    if (database.kind == DatabaseKind::Sqlite)
        return database.path;
    return u"%1://%2@%3/%4"_s.arg(database.kind == DatabaseKind::Postgres ? u"postgres"_s : u"mysql"_s, database.user,
                                  database.hosts.join(u','), database.name);
}

Result<DatabaseOptions> movedDatabase(const Secret &url, const DatabaseOptions &former)
{
    const QString text = QString::fromUtf8(url.reveal());
    if (!text.contains("://"_L1) || !parseDatabaseKind(text.section("://"_L1, 0, 0))) // not quoted: it may be a password
        return fail(ErrorCode::InvalidInput,
                    u"url %1, expected postgres://… or mysql://…"_s.arg(text.isEmpty() ? u"is empty"_s : u"has no known scheme"_s));
    auto database = parseDatabaseUrl(text);
    if (!database)
        return database;
    if (database->kind == DatabaseKind::Sqlite)
        return fail(ErrorCode::InvalidInput, u"url names an SQLite file, expected postgres://… or mysql://…"_s);
    database->pipelines = former.pipelines;
    database->statementTimeout = former.statementTimeout;
    return database;
}

Result<std::unique_ptr<Database>> openForMove(DatabaseOptions options, std::chrono::milliseconds statementTimeout)
{
    options.gate = nullptr;
    options.statementTimeout = statementTimeout;
    return isPooledByTransaction(options).and_then([&](bool isPooled) {
        options.preparesStatements = !isPooled;
        return Database::open(options);
    });
}

Error explainMoveFailure(const Error &failure, const QString &place, const Database &database)
{
    const QString said = database.lastDriverText().left(300);
    const bool isVague =
        failure.code == ErrorCode::Internal || failure.code == ErrorCode::Conflict || failure.code == ErrorCode::Unavailable;
    return {failure.code, u"%1: %2"_s.arg(place, isVague && !said.isEmpty() ? said : failure.detail), {}, {}};
}

Result<MoveReport> checkMove(Database &source, const MoveOrder &order)
{
    const auto options = movedDatabase(order.url, order.source);
    const auto clusterId =
        options.and_then([&](const DatabaseOptions &) { return MoveStore(source).find(); }).and_then(expectNoOtherMove).and_then([&] {
            return checkSource(source, order.secretKey);
        });
    if (!clusterId)
        return tl::unexpected(clusterId.error());
    const auto target = openForMove(*options, std::chrono::seconds(10));
    if (!target) // not 503: nothing is wrong with the node that was asked
        return fail(ErrorCode::InvalidInput, target.error().detail);
    const auto now = expectEmptyTarget(**target, *clusterId).and_then([&] { return checkClocks(source, **target); });
    return now.and_then([&](qint64) { return countAllRows(source); }).map([&](qint64 rows) {
        return MoveReport{.state = u"possible"_s,
                          .step = u"prepare"_s,
                          .from = databaseName(order.source),
                          .to = databaseName(*options),
                          .startedBy = order.by,
                          .startedAt = *now,
                          .rows = rows};
    });
}

Result<StoredMove> beginMove(Database &source, const MoveOrder &order)
{
    MoveStore store(source);
    const auto before = store.find();
    const auto report = before.and_then(expectNoOtherMove).and_then([&] { return checkMove(source, order); });
    if (!report)
        return tl::unexpected(report.error());
    StoredMove move{.id = QString::fromLatin1(randomBytes(4).toHex()), .state = StoredMove::State::Copying, .report = *report};
    move.sealedUrl = sealSecret(urlKey(order.secretKey), DataKeyId{0}, urlPlace(move.id), order.url);
    move.report.state = u"running"_s;
    const auto isBegun = store.announce(*before, move);
    if (!isBegun)
        return tl::unexpected(isBegun.error());
    if (!*isBegun)
        return fail(ErrorCode::Conflict, u"somebody else has just begun a move"_s);
    if (!before->id.isEmpty()) // only now that the move before cannot go on; what stays of it does no harm
        static_cast<void>(ChangeLog(source, before->id).end());
    return move;
}

Result<Secret> forwardingUrl(const StoredMove &move, const Secret &secretKey)
{
    return openSecret(urlKey(secretKey), urlPlace(move.id), move.sealedUrl).map_error([&](const Error &) {
        return Error{
            ErrorCode::PreconditionFailed,
            u"the database %1 was left for %2, under another secret key than this node has; set [database] url to the new one"_s.arg(
                move.report.from, move.report.to),
            {},
            {}};
    });
}

} // namespace mdash
