#include "alertrows.h"
#include "features/alerting/delivery/alertingmonitor.h"
#include "features/alerting/delivery/deliverytotals.h"
#include "platform/cluster/lostcommits.h"
#include "storedrule.h"
#include "support/testclock.h"

using namespace mdash;
using namespace mdash::test;
using namespace Qt::Literals::StringLiterals;

namespace {

struct MonitoredNode
{
    /// Runs @p sql and returns the kinds of the warnings, after the time to catch up.
    QString warningsAfter(const QString &sql)
    {
        if (!database.execute(sql) || !monitor.check(database))
            return database.lastDriverText();
        boot.advance(AlertingMonitor::catchUpTime);
        return kinds();
    }
    QString kinds()
    {
        if (!monitor.check(database))
            return database.lastDriverText();
        QString all;
        for (const Finding &warning : warnings.all())
            all += warning.kind;
        return all;
    }

    Database &database;
    OwnFindings warnings{};
    prometheus::Registry registry = prometheus::Registry();
    TestBootClock boot{};
    AlertingMonitor monitor{{}, warnings, registry, boot};
};

} // namespace

class tst_AlertingMonitor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void overdueFlush_isSeenWhileItsRowIsLocked()
    {
        TEST_DATABASE(database);
        AlertRows(database).fire("x");
        MonitoredNode node{database};
        QCOMPARE(node.kinds(), QString()); // the node has just started
        QCOMPARE(node.warningsAfter(u"UPDATE alert_group SET next_flush_at = DBNOW"_s), QString());
        QVERIFY(database->execute(u"UPDATE alert_group SET next_flush_at = DBNOW - 31000"_s));
        const auto other = database.connect();
        const auto transaction = Transaction::begin(*other);
        QVERIFY(transaction && other->execute(u"UPDATE alert_group SET next_flush_at = DBNOW"_s));
        QCOMPARE(node.kinds(), u"alert-flush-overdue"_s);
        const DeliveryStatus status = DeliveryTotals(database).of(OrgId{1}, false).value();
        QVERIFY(status.overdueFlushes == 1 && status.problems() == 1 && status.oldestPendingSeconds >= 31);
        QCOMPARE(DeliveryTotals(database).of(OrgId{2}, false)->problems(), 0);
    }

    void flushThatKeepsFailing_isOverdueUntilItSucceeds()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        rows.fire("x");
        MonitoredNode node{database};
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        for (const QString &expected : {QString(), u"alert-flush-overdue"_s}) {
            QVERIFY(flusher.postpone(rows.groupId, Error()));
            QCOMPARE(node.kinds(), expected);
            node.boot.advance(AlertingMonitor::catchUpTime);
            rows.advanceTime();
        }
        QVERIFY(flusher.flush(rows.groupId));
        QCOMPARE(node.kinds(), QString());
    }

    void overdueEvaluation_needsARuleThatWasDue()
    {
        TEST_DATABASE(database);
        MonitoredNode node{database};
        const QString overdue = u"alert-evaluation-overdue"_s;
        QCOMPARE(node.warningsAfter(u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state,"
                                    " started_at, heartbeat_at, clock_offset, last_event, fingerprints, detail)"
                                    " VALUES ('a', 1, '', 'a', '', 3, '', 'ready', 0, 0, 0, 0, '', '{}')"_s),
                 QString());
        storeRule(database);
        QCOMPARE(node.warningsAfter(u"UPDATE alert_shard SET evaluated_to = DBNOW - 30000"_s), QString()); // as during a takeover
        QCOMPARE(node.warningsAfter(u"UPDATE alert_shard SET evaluated_to = DBNOW - 71000"_s), overdue);
        QCOMPARE(node.warningsAfter(u"UPDATE alert_rule SET is_paused = 1"_s), QString());
        QCOMPARE(node.warningsAfter(u"UPDATE alert_rule SET is_paused = 0, updated_at = DBNOW"_s), QString());
        QCOMPARE(node.warningsAfter(u"UPDATE alert_rule SET updated_at = 0"_s), overdue);
        QCOMPARE(node.warningsAfter(u"UPDATE cluster_node SET detail = '{\"evaluates\":false}'"_s), QString());
    }

    void lostCommits_areReportedForAnHour()
    {
        TEST_DATABASE(database);
        MonitoredNode node{database};
        QVERIFY(recordLostCommits(database, u"a row"_s));
        QCOMPARE(node.kinds(), u"database-lost-commits"_s);
        QCOMPARE(node.warningsAfter(u"UPDATE database_timeline SET commits_lost_at = commits_lost_at - 3600000"_s), QString());
    }
};

QTEST_GUILESS_MAIN(tst_AlertingMonitor)
#include "tst_alertingmonitor.moc"
