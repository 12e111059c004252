#include "platform/storage/idletimeout.h"
#include "support/testdatabase.h"
#include "support/timelimits.h"

#include <QElapsedTimer>
#include <QtEndian>

#include <future>
#include <poll.h>
#include <unistd.h>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

enum RowOf { Idle, HalfSent, NotReading, Queued, Pooled, Extended, SlowCommand, RowCount };

const QString increment = u"UPDATE counter SET n = n + 1 WHERE id = ?"_s;

/// A connection that has locked a row and does not commit.
struct Holder
{
    Holder(const DatabaseOptions &options, int row, const QString &setUp = u"SELECT 1"_s)
        : database(Database::open(options).value()),
          transaction(database->run(setUp).and_then([this] { return Transaction::begin(*database); }).value())
    {
        database->execute(increment, {row}).value();
    }
    [[nodiscard]] bool sendRaw(const QByteArray &bytes) const
    {
        return write(database->socket(), bytes.constData(), static_cast<std::size_t>(bytes.size())) == bytes.size();
    }

    std::unique_ptr<Database> database;
    Transaction transaction;
};

QByteArray postgresMessage(char type, const QByteArray &body)
{
    QByteArray length(4, 0);
    qToBigEndian(static_cast<qint32>(body.size() + 4), length.data());
    return type + length + body;
}

/// A short query in the server's wire protocol: COM_QUERY, or Parse, Bind, Execute and Sync.
QByteArray rawQuery(DatabaseKind kind, const QByteArray &sql)
{
    if (kind == DatabaseKind::Mysql)
        return static_cast<char>(sql.size() + 1) + "\0\0\0\3"_ba + sql;
    return postgresMessage('P', '\0' + sql + QByteArray(3, 0)) + postgresMessage('B', QByteArray(8, 0)) +
           postgresMessage('E', QByteArray(5, 0)) + postgresMessage('S', {});
}

bool waitUntilClosed(const Database &database)
{
    pollfd socket{database.socket(), POLLRDHUP, 0};
    return poll(&socket, 1, timeLimit(15'000)) == 1;
}

/// Pauses for too long in its first attempt. Returns the timeout in seconds that its second attempt has.
Result<qint64> runSlowCommand(DatabaseOptions options)
{
    options.origin.clear();
    const auto database = Database::open(options).value();
    const QString timeout = options.kind == DatabaseKind::Mysql
                                ? u"SELECT @@wait_timeout"_s
                                : u"SELECT setting::int / 1000 FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'"_s;
    return database->transact([&](Transaction &) -> Result<qint64> {
        database->execute(increment, {static_cast<int>(SlowCommand)}).value();
        if (database->openings() == 1 && waitUntilClosed(*database))
            return 0;
        return database->select(timeout, {}, [](const Row &row) { return row.integer(0); }).value().front();
    });
}

void createCounters(Database &database)
{
    QVERIFY(database.run(u"CREATE TABLE counter (id INTEGER NOT NULL PRIMARY KEY, n INTEGER NOT NULL)"_s));
    for (int row = 0; row < RowCount; ++row)
        database.execute(u"INSERT INTO counter (id, n) VALUES (?, 0)"_s, {row}).value();
}

} // namespace

class tst_IdleTimeout : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addServerRows(); }

    /// All cases share one wait for the server's timeout.
    void locksOfSilentClientsEnd_andOtherClientsContinue()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        createCounters(database);
        const DatabaseOptions &options = database.options();
        DatabaseOptions behindPooler = options;
        behindPooler.isPooled = std::make_shared<std::atomic<bool>>(true);
        const auto unused = database.connect();
        QVERIFY(unused->transact([](Transaction &) { return Result<void>(); }));
        Holder extended(options, Extended);
        QVERIFY(extendIdleTimeout(*extended.database, slowTransactionTimeout));
        auto command = std::async(std::launch::async, runSlowCommand, options);

        Holder pooled(behindPooler, Pooled, database.kind() == DatabaseKind::Postgres ? u"RESET ALL"_s : u"SELECT 1"_s);
        Holder halfSent(options, HalfSent), notReading(options, NotReading), queued(options, Queued), idle(options, Idle);
        QVERIFY(halfSent.sendRaw(rawQuery(database.kind(), "SELECT 1").chopped(1)));
        QVERIFY(notReading.sendRaw(rawQuery(database.kind(), "SELECT REPEAT('x', 1000000) FROM counter a, counter b")));
        QElapsedTimer silence;
        silence.start();
        const SqlValues locked{static_cast<int>(Idle)};
        QVERIFY(!queued.database->defer(increment, locked).and_then([&] { return queued.database->execute(increment, locked); }));

        QVERIFY(waitUntilClosed(*pooled.database));
        endAbandonedTransactions(database);
        for (const int row : {Idle, HalfSent, NotReading, Queued, Pooled}) {
            QVERIFY(database->transact([&](Transaction &) { return database->execute(increment, {row}); }));
            VERIFY_WITHIN(silence.elapsed(), 15'000);
        }
        QVERIFY(!idle.transaction.commit());
        QVERIFY(extended.transaction.commit());
        QCOMPARE(command.get().value_or(0), 600);
        QCOMPARE(unused->execute(u"DELETE FROM counter WHERE n = 1"_s).value_or(0), RowCount);
        QCOMPARE(unused->openings(), 1);
    }

    void aLockTimeoutInABatch_leavesLaterTransactionsTheirTimeout()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        createCounters(database);
        DatabaseOptions options = database.options();
        options.lockTimeout = std::chrono::seconds(1);
        const Holder holder(options, 0);
        const auto other = Database::open(options).value();
        {
            const auto transaction = Transaction::begin(*other);
            QVERIFY(!other->defer(increment, {0}).and_then([&] { return other->execute(increment, {1}); }));
        }
        QElapsedTimer wait;
        wait.start();
        QVERIFY(!other->execute(increment, {0}));
        QVERIFY(wait.elapsed() >= 900);
    }

    void insertIfAbsent_reportsTheConflictOfADeferredWrite()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        createCounters(database);
        QVERIFY(!database->transact([&](Transaction &) {
            return database->defer(u"INSERT INTO counter (id, n) VALUES (0, 0)"_s, {}).and_then([&] {
                return database->insertIfAbsent(u"counter"_s, {u"id"_s, u"n"_s}, {100, 0});
            });
        }));
    }
};

QTEST_GUILESS_MAIN(tst_IdleTimeout)
#include "tst_idletimeout.moc"
