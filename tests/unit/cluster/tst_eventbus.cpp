#include "ownredis.h"
#include "platform/cluster/eventbus.h"
#include "support/testdatabase.h"
#include "support/timelimits.h"

#include <mutex>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// A node's bus that notes what it is told.
class Listener
{
public:
    explicit Listener(const DatabaseOptions &options, std::optional<RedisOptions> redis = {}) : bus(options, std::move(redis))
    {
        bus.subscribe(u"dashboard"_s, [this](const ReceivedEvent &event) {
            const std::lock_guard lock(m_mutex);
            m_payloads += event.payload;
        });
        bus.subscribe({}, [this](const ReceivedEvent &) { ++all; });
        bus.onResync([this] { ++resyncs; });
        bus.start();
    }
    [[nodiscard]] bool isPlaced() const { return bus.position() >= 0; }
    [[nodiscard]] QStringList payloads()
    {
        const std::lock_guard lock(m_mutex);
        return m_payloads;
    }

    std::atomic<int> all = 0, resyncs = 0;

private:
    std::mutex m_mutex;
    QStringList m_payloads;

public:
    EventBus bus; // ends first
};

void publish(Database &database, const QString &topic, const QString &payload)
{
    const auto done = database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(topic, payload);
        return {};
    });
    QVERIFY(done);
}

} // namespace

class tst_EventBus : public QObject
{
    Q_OBJECT

    static qint64 millisecondsUntil(const std::function<bool()> &isSo)
    {
        QElapsedTimer timer;
        timer.start();
        while (!isSo() && timer.elapsed() <= hangLimit)
            QThread::msleep(1);
        return timer.elapsed();
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void event_ofAnotherConnectionIsHeardInTime()
    {
        TEST_DATABASE(database);
        Listener listener(database.options());
        QTRY_VERIFY(listener.isPlaced());
        QStringList expected;
        std::vector<qint64> took;
        for (int i = 0; i < 5; ++i) {
            expected += QString::number(i);
            publish(database, u"dashboard"_s, expected.back());
            took.push_back(millisecondsUntil([&] { return listener.payloads().size() == expected.size(); }));
        }
        QCOMPARE(listener.payloads(), expected);
        const bool isNotified = database.kind() == DatabaseKind::Postgres;
        std::sort(took.begin(), took.end()); // a busy machine may delay one; looks without a notification would delay each
        VERIFY_WITHIN(took[2], isNotified ? 300 : 1'000);
        QVERIFY(!listener.bus.isListenSwallowed());
        QCOMPARE(listener.bus.lag(), 0ms);
    }

    void ownEvent_thatIsGoneBeforeItIsReadIsALostCommit()
    {
        TEST_DATABASE(database);
        const auto isLossRecorded = [&] {
            return **database->selectOne(u"SELECT commits_lost_at FROM database_timeline"_s, {},
                                         [](const Row &row) { return row.truth(0); });
        };
        Listener listener(database.options());
        publish(database, u"folder"_s, u"f"_s);
        listener.bus.announce(1);
        QTRY_COMPARE(listener.bus.position(), 1);
        QVERIFY(!isLossRecorded());
        listener.bus.announce(2);
        QTRY_VERIFY(isLossRecorded());
    }

    void topics_areKeptApart()
    {
        TEST_DATABASE(database);
        Listener listener(database.options());
        QTRY_VERIFY(listener.isPlaced());
        publish(database, u"folder"_s, u"f"_s);
        publish(database, u"dashboard"_s, u"d"_s);
        QTRY_COMPARE(listener.all.load(), 2);
        QCOMPARE(listener.payloads(), QStringList(u"d"_s));
    }

    /// Its notification comes with the rows of that look, and makes the socket ready no more.
    void event_thatIsCommittedDuringALookIsHeardInTime()
    {
        ONLY_ON(Postgres); // the others are polled
        TEST_DATABASE(database);
        const auto run = [&](const QString &sql) { return database->execute(sql).has_value(); };
        QVERIFY(run(u"CREATE FUNCTION takes_time() RETURNS boolean STABLE LANGUAGE sql"
                    " AS 'SELECT pg_advisory_xact_lock_shared(1) IS NOT NULL'"_s));
        QVERIFY(run(u"ALTER TABLE cluster_event RENAME TO cluster_event_rows"_s));
        QVERIFY(run(u"CREATE VIEW cluster_event AS SELECT * FROM cluster_event_rows WHERE takes_time()"_s));
        const auto isLooking = [&] {
            return database
                ->selectOne(u"SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'"_s, {},
                            [](const Row &row) { return row.truth(0); })
                ->value_or(false);
        };
        Listener listener(database.options());
        QTRY_VERIFY(listener.isPlaced());
        QVERIFY(database->run(u"SELECT pg_advisory_lock(1)"_s));
        publish(database, u"dashboard"_s, u"wakes"_s);
        VERIFY_WITHIN(millisecondsUntil(isLooking), 1'000);
        publish(database, u"dashboard"_s, u"during the look"_s);
        QCOMPARE(listener.all.load(), 0);
        QVERIFY(database->run(u"SELECT pg_advisory_unlock(1)"_s));
        VERIFY_WITHIN(millisecondsUntil([&] { return listener.all == 2; }), 1'500);
    }

    void word_ofWhoAsksAnywayReplacesLooks()
    {
        TEST_DATABASE(database);
        Listener listener(database.options());
        QTRY_VERIFY(listener.isPlaced());
        const qint64 position = listener.bus.position();
        std::atomic<bool> tells = true;
        std::thread other([&] {
            for (; tells; QThread::msleep(100))
                listener.bus.tell(position);
        });
        QThread::msleep(200);
        publish(database, u"dashboard"_s, u"untold"_s);
        const bool isNotified = database.kind() == DatabaseKind::Postgres;
        QTest::qWait(1'500); // longer than from one look to the next without that word
        const auto untold = listener.payloads();
        listener.bus.tell(position + 1);
        const qint64 took = millisecondsUntil([&] { return listener.payloads().size() == 1; });
        tells = false;
        other.join();
        QCOMPARE(untold.size(), isNotified ? 1 : 0);
        VERIFY_WITHIN(took, 300);
        publish(database, u"dashboard"_s, u"by itself again"_s);
        VERIFY_WITHIN(millisecondsUntil([&] { return listener.payloads().size() == 2; }), 2'500);
    }

    /// Nobody stands before the database: it only had no connection left to try it with.
    void listening_isTriedAgainWhereTheTryFailed()
    {
        ONLY_ON(Postgres); // the others are polled
        TEST_DATABASE(database);
        const QString role = u"few_connections_"_s + database.options().name;
        const auto run = [&](const QString &sql) { return database->run(sql.arg(role)).has_value(); };
        QVERIFY(run(u"CREATE ROLE %1 LOGIN PASSWORD 'few' CONNECTION LIMIT 1"_s));
        QVERIFY(run(u"GRANT SELECT ON cluster_event, cluster_event_seq TO %1"_s));
        DatabaseOptions options = database.options();
        options.user = role;
        options.password = Secret("few");
        {
            Listener listener(options);
            QTRY_VERIFY(listener.isPlaced());
            QVERIFY(!listener.bus.isListenSwallowed());
            QVERIFY(run(u"ALTER ROLE %1 CONNECTION LIMIT 5"_s));
            QTRY_VERIFY_WITH_TIMEOUT(
                [&] {
                    const auto expected = listener.payloads().size() + 1;
                    publish(database, u"dashboard"_s, u"x"_s);
                    return millisecondsUntil([&] { return listener.payloads().size() >= expected; }) < timeLimit(100);
                }(),
                timeLimit(10'000));
            QVERIFY(!listener.bus.isListenSwallowed());
        }
        QVERIFY(run(u"DROP OWNED BY %1"_s));
        QVERIFY(run(u"DROP ROLE %1"_s));
    }

    void commit_ofThisNodeIsHeardAtOnce()
    {
        TEST_DATABASE(database);
        DatabaseOptions options = database.options();
        Listener listener(options);
        QTRY_VERIFY(listener.isPlaced());
        QTest::qWait(100); // longer than from one look to the next
        options.onPublished = [&](qint64 id) { listener.bus.announce(id); };
        const auto own = Database::open(options);
        publish(**own, u"dashboard"_s, u"mine"_s);
        const qint64 took = millisecondsUntil([&] { return !listener.payloads().isEmpty(); });
        VERIFY_WITHIN(took, 200);
    }

    void eventRightAfterTheStart_isNotMissed()
    {
        TEST_DATABASE(database);
        Listener listener(database.options());
        publish(database, u"dashboard"_s, u"first"_s);
        listener.bus.wake();
        QTRY_VERIFY(listener.payloads() == QStringList(u"first"_s) || listener.resyncs > 0);
    }

    void lostHistory_isTold()
    {
        TEST_DATABASE(database);
        publish(database, u"dashboard"_s, u"1"_s);
        Listener listener(database.options());
        QTRY_VERIFY(listener.isPlaced());
        QVERIFY(database->execute(u"UPDATE cluster_event SET nonce = '0123456789abcdef'"_s));
        listener.bus.wake();
        QTRY_COMPARE(listener.resyncs.load(), 1);
        QCOMPARE(listener.bus.resyncs(), 1);
    }

    void events_comeThroughAfterTheConnectionWasLost()
    {
        ONLY_ON(Postgres, Mysql);
        TEST_DATABASE(database);
        DatabaseOptions options = database.options();
        options.gate = std::make_shared<DatabaseGate>();
        options.isProbe = true; // no probe asks here
        Listener listener(options);
        QTRY_VERIFY(listener.isPlaced());

        options.gate->sockets.cutAll();
        publish(database, u"dashboard"_s, u"meanwhile"_s);
        QTRY_COMPARE(listener.payloads(), QStringList(u"meanwhile"_s));
        QCOMPARE(listener.resyncs.load(), 0);
        publish(database, u"dashboard"_s, u"later"_s);
        const qint64 took = millisecondsUntil([&] { return listener.payloads().size() == 2; });
        VERIFY_WITHIN(took, 1'000);
    }

    void redis_wakesAndNothingIsLostWithoutIt()
    {
        ONLY_ON(Sqlite, Mysql); // PostgreSQL uses LISTEN instead
        TEST_DATABASE(database);
        REQUIRE_REDIS();
        OwnRedis redis;
        Listener reader(database.options(), redis.options()), writer(database.options(), redis.options());
        QTRY_VERIFY(reader.isPlaced() && writer.isPlaced());
        DatabaseOptions options = database.options();
        options.onPublished = [&](qint64 id) { writer.bus.announce(id); };
        const auto connection = Database::open(options);
        const auto heard = [&](const QString &payload) {
            publish(**connection, u"dashboard"_s, payload);
            return millisecondsUntil([&] { return reader.payloads().contains(payload); });
        };
        QTRY_VERIFY(heard(u"warm up"_s) < timeLimit(8'000)); // both have subscribed by now, or the poll found it
        QTRY_VERIFY_WITH_TIMEOUT(heard(u"woken"_s) < timeLimit(200), timeLimit(8'000));

        redis.kill();
        for (int i = 0; i < 3; ++i) {
            const qint64 took = heard(u"without %1"_s.arg(i));
            VERIFY_WITHIN(took, 2'000);
        }
        redis.start();
        QTRY_VERIFY_WITH_TIMEOUT(heard(u"back"_s) < timeLimit(200), timeLimit(10'000));
    }
};

QTEST_GUILESS_MAIN(tst_EventBus)
#include "tst_eventbus.moc"
