#include "runtime/databaseprobe.h"
#include "support/ownserver.h"
#include "support/testdatabase.h"
#include "support/timelimits.h"

#include <QElapsedTimer>
#include <QSemaphore>

#include <atomic>
#include <thread>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

/// A node's view of a server that the test harms.
struct Probed
{
    explicit Probed(const OwnServer &server) : options(server.options())
    {
        options.gate = std::make_shared<DatabaseGate>();
        connection = Database::open(options).value();
        probe = std::make_unique<DatabaseProbe>(options, QString(), [this] { ++answers; });
    }
    [[nodiscard]] bool asks() const { return connection->selectOne(u"SELECT 1"_s, {}, [](const Row &row) { return row.integer(0); }).has_value(); }

    DatabaseOptions options;
    std::unique_ptr<Database> connection;
    std::atomic<int> answers = 0;
    std::unique_ptr<DatabaseProbe> probe;
};

qint64 millisecondsUntil(const std::function<bool()> &isSo)
{
    QElapsedTimer timer;
    timer.start();
    while (!isSo() && timer.elapsed() <= hangLimit)
        QThread::msleep(1);
    return timer.elapsed();
}

} // namespace

class tst_DatabaseProbe : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addServerRows(); }

    void killedServer_closesTheGateUntilItIsBack()
    {
        REQUIRE_DATABASE();
        OwnServer server(TestDatabase::presentKind());
        Probed node(server);
        QTRY_VERIFY(node.answers > 0);
        server.kill();
        VERIFY_WITHIN(millisecondsUntil([&] { return !node.options.gate->isOpen(); }), 1'500);
        QVERIFY(!node.asks());
        VERIFY_WITHIN(millisecondsUntil([&] { return !node.asks(); }), 100); // who asks later waits for nothing
        server.resume();
        VERIFY_WITHIN(millisecondsUntil([&] { return node.asks(); }), 2'500);
        QVERIFY(node.options.gate->isOpen());
        QCOMPARE(node.options.gate->reconnects(), 1);
    }

    void lostConnection_isOpenedAgainAtOnceWhenTheDatabaseIsThere()
    {
        REQUIRE_DATABASE();
        OwnServer server(TestDatabase::presentKind());
        Probed node(server);
        QTRY_VERIFY(node.answers > 0);
        node.options.gate->sockets.cutAll();
        QElapsedTimer timer;
        timer.start();
        QVERIFY(node.asks()); // a SELECT is repeated by itself
        VERIFY_WITHIN(timer.elapsed(), 1'000);
    }

    void frozenServer_endsWhatWaitsForIt()
    {
        REQUIRE_DATABASE();
        OwnServer server(TestDatabase::presentKind());
        Probed node(server);
        QTRY_VERIFY(node.answers > 0);
        server.freeze();
        QElapsedTimer timer;
        timer.start();
        QVERIFY(!node.asks());
        const qint64 took = timer.elapsed();
        server.thaw();
        VERIFY_WITHIN(took, 5'500);
        VERIFY_WITHIN(millisecondsUntil([&] { return node.asks(); }), 4'000);
    }

    void slowFirstConnection_isNoOutage()
    {
        REQUIRE_DATABASE();
        OwnServer server(TestDatabase::presentKind());
        DatabaseOptions options = server.options();
        options.gate = std::make_shared<DatabaseGate>();
        QSemaphore closings;
        options.gate->onChange([&](bool isOpen) { closings.release(isOpen ? 0 : 1); });
        std::atomic<bool> hasClosed = false, hasAnswered = false;
        options.currentPassword = [&, password = options.password]() -> Result<Secret> {
            if (closings.tryAcquire(1, 4'500)) // longer than an open connection gets for an answer
                hasClosed = true;
            return password;
        };

        const DatabaseProbe probe(options, QString(), [&] { hasAnswered = true; });

        QTRY_VERIFY_WITH_TIMEOUT(hasAnswered, hangLimit);
        QVERIFY(!hasClosed);
    }

    void connectionThatTimesOutInAPause_isTriedAgain()
    {
        REQUIRE_DATABASE();
        OwnServer server(TestDatabase::presentKind());
        DatabaseOptions options = server.options();
        options.gate = std::make_shared<DatabaseGate>();
        std::atomic<bool> hasClosed = false, hasAnswered = false;
        std::atomic<int> attempts = 0;
        options.gate->onChange([&](bool) { hasClosed = true; });
        options.currentPassword = [&, password = options.password]() -> Result<Secret> {
            ++attempts;
            return password;
        };
        server.freeze();

        const DatabaseProbe probe(options, QString(), [&] { hasAnswered = true; });
        millisecondsUntil([&] { return attempts > 1; });
        server.thaw();

        QTRY_VERIFY_WITH_TIMEOUT(hasAnswered, hangLimit);
        QVERIFY(!hasClosed);
    }

    void readOnlyServer_isAnOutage()
    {
        REQUIRE_DATABASE();
        OwnServer server(TestDatabase::presentKind());
        Probed node(server);
        QTRY_VERIFY(node.answers > 0);
        const auto administrator = Database::open(server.options()).value();
        const auto setReadOnly = [&](const QString &state) {
            if (TestDatabase::presentKind() == DatabaseKind::Mysql)
                return administrator->run(u"SET GLOBAL read_only = "_s + state).has_value();
            return administrator->run(u"SET default_transaction_read_only = off"_s)
                && administrator->run(u"ALTER SYSTEM SET default_transaction_read_only = "_s + state)
                && administrator->forEach(u"SELECT pg_reload_conf()"_s, {}, [](const Row &) {});
        };
        QVERIFY(setReadOnly(u"on"_s));
        VERIFY_WITHIN(millisecondsUntil([&] { return !node.options.gate->isOpen(); }), 3'000);
        QVERIFY(!node.asks());
        QVERIFY(setReadOnly(u"off"_s));
        VERIFY_WITHIN(millisecondsUntil([&] { return node.asks(); }), 3'000);
    }
};

QTEST_GUILESS_MAIN(tst_DatabaseProbe)
#include "tst_databaseprobe.moc"
