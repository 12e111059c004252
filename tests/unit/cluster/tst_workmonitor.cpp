#include "platform/cluster/workmonitor.h"
#include "platform/storage/sqlfailure.h"
#include "support/testdatabase.h"

#include <future>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

class tst_WorkMonitor : public QObject
{
    Q_OBJECT

    using Kind = WorkMonitor::Work;

    const Result<void> m_success, m_timeout = tl::unexpected(toError(SqlFailure::Timeout)),
                                  m_lock = tl::unexpected(toError(SqlFailure::LockTimeout));
    std::shared_ptr<WorkMonitor> m_monitor;

    /// Negative if nothing fails.
    [[nodiscard]] Millis age() const { return m_monitor->failure().value_or(WorkMonitor::Failure{-1s}).age; }

private Q_SLOTS:
    void init() { m_monitor = std::make_shared<WorkMonitor>(); }

    void age_isThatOfTheOldestWork_whateverElseSucceeds()
    {
        WorkMonitor::Reporter flushes(m_monitor, Kind::Flushes), attempts(m_monitor, Kind::Attempts), shards(m_monitor, Kind::Shards);
        flushes.report(m_timeout);
        m_monitor->observe(20s);
        attempts.report(m_timeout);
        shards.report(m_success);
        flushes.report(m_lock);
        m_monitor->observe(5s);
        QCOMPARE(age(), 25s);
        QVERIFY(!m_monitor->isFailing(Kind::Shards));
        flushes.report(m_success);
        QCOMPARE(age(), 5s);
        attempts.report(m_success);
        QVERIFY(!m_monitor->isFailing());
    }

    void lock_isAFailureOnlyIfItLasts()
    {
        WorkMonitor::Reporter flushes(m_monitor, Kind::Flushes);
        flushes.report(m_lock);
        m_monitor->observe(WorkMonitor::patience - 1s);
        QVERIFY(m_monitor->isWaiting(Kind::Flushes) && !m_monitor->isFailing());
        m_monitor->observe(1s);
        QCOMPARE(age(), WorkMonitor::patience);
        QCOMPARE(m_monitor->failure()->cause, u"another transaction holds a lock"_s);
    }

    void states_failOnlyIfTheyDoOnAllConnections()
    {
        WorkMonitor::Reporter first(m_monitor, Kind::States), second(m_monitor, Kind::States);
        first.report(m_timeout);
        m_monitor->observe(30s);
        QVERIFY(m_monitor->isWaiting(Kind::States) && !m_monitor->isFailing());
        second.report(m_timeout);
        m_monitor->observe(2s);
        QCOMPARE(age(), 2s);
    }

    void statementWithoutAResponse_isWaitingWork_untilASuccessIsReported()
    {
        TestDatabase database;
        WorkMonitor::Reporter flushes(m_monitor, Kind::Flushes);
        std::promise<std::shared_ptr<const std::atomic<qint64>>> awaited;
        std::future<bool> write;
        {
            const auto locking = Transaction::begin(database);
            write = std::async(std::launch::async, [&] {
                DatabaseOptions options = database.options();
                options.lockTimeout = options.statementTimeout = 5min;
                const auto connection = Database::open(options).value();
                flushes.watch(*connection);
                awaited.set_value(connection->awaitedStatement());
                return connection->execute(u"DELETE FROM alert_group"_s).has_value();
            });
            const auto statement = awaited.get_future().get();
            QTRY_VERIFY(*statement != 0);
            m_monitor->observe(1h); // it may only just have been sent
            QVERIFY(!m_monitor->isWaiting(Kind::Flushes));
            m_monitor->observe(WorkMonitor::patience - 1s);
            QVERIFY(m_monitor->isWaiting(Kind::Flushes) && !m_monitor->isFailing());
            m_monitor->observe(1s);
            QCOMPARE(m_monitor->failure().value().cause, u"a statement gets no response"_s);
        }
        QVERIFY(write.get());
        m_monitor->observe(1s);
        QCOMPARE(age(), WorkMonitor::patience + 1s);
        flushes.report(m_success);
        QVERIFY(!m_monitor->isFailing());
    }
};

QTEST_GUILESS_MAIN(tst_WorkMonitor)
#include "tst_workmonitor.moc"
