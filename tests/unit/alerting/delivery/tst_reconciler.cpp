#include "alertrows.h"
#include "base/json.h"
#include "features/alerting/delivery/reconciler.h"
#include "platform/cluster/lostcommits.h"
#include "storedrule.h"
#include "support/testclock.h"

#include <QRandomGenerator>

using namespace mdash;
using namespace mdash::test;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Hosts = std::set<std::string>;

const QStringList replicatedTables =
    u"alert_group alert_group_member alert_instance alert_told alert_outbox alert_attempt alert_message_rule alert_rule_state"
    " alert_checkpoint database_timeline"_s.split(u' ');

/// Two nodes with their own journals, one receiver, and a standby that receives nothing after copyToStandby().
class Failover
{
public:
    struct Node
    {
        QString owner;
        QTemporaryDir folder{};
        std::optional<DeliveryJournal> journal{};
        std::optional<Reconciler> reconciler{};
    };

    explicit Failover(Database &database) : rows(database), m_database(database)
    {
        storeRule(database);
        for (const QString &table : replicatedTables)
            QVERIFY(database.run(u"CREATE TEMPORARY TABLE standby_%1 AS SELECT * FROM %1"_s.arg(table)));
        for (Node *node : {&a, &b}) {
            restart(*node);
            QVERIFY(reconcile(*node));
        }
    }

    void restart(Node &node)
    {
        node.journal.emplace(node.folder.path(), m_clock);
        node.reconciler.emplace(m_database, ReconcilerDependencies{*node.journal, node.owner, boot, repaired});
    }
    bool reconcile(Node &node)
    {
        boot.advance(Reconciler::sqliteCheckpointInterval);
        return node.reconciler->run().value();
    }
    void copyToStandby()
    {
        copy({}, u"standby_"_s);
        reconcile(a);
        reconcile(b);
    }
    void failOver() { copy(u"standby_"_s, {}); }

    void set(const std::string &host, AlertState state)
    {
        rows.set(host, state);
        QVERIFY(m_database.execute(u"UPDATE alert_instance SET since = ? WHERE since = 1"_s, {++m_tick}));
    }
    /// Flushes the group, and starts to send its notification if there is one.
    std::optional<ClaimedNotification> begin(Node &node)
    {
        rows.advanceTime();
        auto flushed = GroupFlusher(m_database, rows.node(node.owner)).flush(rows.groupId).value();
        if (!flushed || flushed->messages.empty())
            return std::nullopt;
        prepareForJournal(m_database, flushed->messages).map_error([](const Error &error) { QFAIL(qPrintable(error.detail)); });
        return OutboxStore(m_database, node.owner).arm(flushed->messages[0], 10s).value() ? std::optional(flushed->messages[0])
                                                                                          : std::nullopt;
    }
    void finish(Node &node, const ClaimedNotification &message, DeliveryResult result = DeliveryResult::Delivered)
    {
        const auto payload = JsonDocument::parse(message.payload);
        for (const JsonValue &alert : payload->root()["alerts"].elements()) {
            const std::string host(alert["labels"]["host"].string());
            if (alert["status"].string() == "firing")
                incidents.insert(host);
            else
                incidents.erase(host);
        }
        QVERIFY(
            node.journal->add(std::array{DeliveryJournal::Delivery{&message, message.claimedAt, {}, result == DeliveryResult::Delivered}}));
        QVERIFY(OutboxStore(m_database, node.owner).finish(message, {.result = result, .armedAt = message.claimedAt}));
    }
    std::optional<ClaimedNotification> notify(Node &node)
    {
        auto message = begin(node);
        if (message)
            finish(node, *message);
        return message;
    }
    void change(Node &node, const std::string &host, AlertState state)
    {
        set(host, state);
        QVERIFY(notify(node));
    }
    bool isLossRecorded() { return rows.number(u"SELECT commits_lost_at FROM database_timeline"_s) > 0; }

    AlertRows rows;
    TestBootClock boot;
    prometheus::Counter repaired;
    Node a{u"a/1"_s}, b{u"b/1"_s};
    Hosts incidents; // open at the receiver

private:
    void copy(const QString &from, const QString &to)
    {
        for (const QString &table : replicatedTables) {
            QVERIFY(m_database.execute(u"DELETE FROM %1%2"_s.arg(to, table)));
            QVERIFY(m_database.execute(u"INSERT INTO %1%3 SELECT * FROM %2%3"_s.arg(to, from, table)));
        }
    }

    Database &m_database;
    TestClock m_clock;
    int m_tick = 1;
};

constexpr AlertState fires = AlertState::Alerting, ends = AlertState::Normal;

} // namespace

class tst_Reconciler : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void lostPage_isNeitherRepeatedNorResolvedUntilItsAlertEnds()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.copyToStandby();
        cluster.change(cluster.a, "x", fires);
        cluster.restart(cluster.a);
        QVERIFY(cluster.reconcile(cluster.a) && !cluster.isLossRecorded());
        cluster.failOver();
        cluster.set("x", AlertState::Pending); // evaluation has started again
        QVERIFY(database->execute(u"INSERT INTO alert_transition (org_id, rule_uid, labels_hash, tick, from_state, to_state, reason, value)"
                                  " SELECT org_id, rule_uid, labels_hash, since, 'Normal', state, '', '' FROM alert_instance"_s));
        for (int i = 0; i < 2; ++i) {
            cluster.restart(cluster.a);
            cluster.reconcile(cluster.a);
        }
        QCOMPARE(cluster.repaired.Value(), 1);
        QCOMPARE(cluster.rows.number(u"SELECT COUNT(*) FROM alert_transition WHERE to_state = 'Pending'"_s), 0);
        QCOMPARE(cluster.rows.states(), QStringList{u"sent"_s});
        QCOMPARE(cluster.rows.number(u"SELECT COUNT(*) FROM alert_message_rule WHERE rule_title = 'Down'"_s), 1);
        QVERIFY(!cluster.notify(cluster.b));
        cluster.change(cluster.b, "x", ends);
        QCOMPARE(cluster.incidents, Hosts());
    }

    void lostRule_hasItsPageResolved()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.copyToStandby();
        cluster.change(cluster.a, "x", fires);
        cluster.failOver();
        QVERIFY(database->execute(u"DELETE FROM alert_rule"_s));
        cluster.reconcile(cluster.a);
        QVERIFY(cluster.notify(cluster.a));
        QCOMPARE(cluster.incidents, Hosts());
    }

    void lossWithoutNotifications_isRecordedAndWaitsForTheOtherNodes()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.copyToStandby();
        QVERIFY(database->execute(u"UPDATE standby_alert_checkpoint SET written_at = written_at - 1000"_s));
        cluster.failOver();
        QVERIFY(!cluster.reconcile(cluster.a));
        QVERIFY(cluster.isLossRecorded());
        QVERIFY(!cluster.a.reconciler->run().value());
        QVERIFY(cluster.b.reconciler->run());
        QVERIFY(cluster.a.reconciler->run().value());

        cluster.failOver(); // and the other node never returns
        QVERIFY(!cluster.reconcile(cluster.a));
        cluster.boot.advance(Reconciler::maxWaitForOthers);
        QVERIFY(cluster.a.reconciler->run().value());
    }

    void duplicate_isMarkedIfTheSenderIsGone()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.set("x", fires);
        cluster.copyToStandby();
        const auto first = cluster.notify(cluster.a).value();
        cluster.failOver();
        cluster.reconcile(cluster.b);
        QVERIFY(database->execute(u"UPDATE database_timeline SET commits_lost_at = commits_lost_at - 1"_s));
        const auto second = cluster.notify(cluster.b).value();
        QCOMPARE(second.idempotencyKey, first.idempotencyKey);
        QVERIFY(first.ambiguousAttempts == 0 && second.ambiguousAttempts > 0);
        cluster.set("y", fires);
        QCOMPARE(cluster.notify(cluster.b).value().ambiguousAttempts, 0);
    }

    void attemptInFlight_isRepairedWhenItEnds()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.copyToStandby();
        cluster.set("x", fires);
        const auto message = cluster.begin(cluster.a).value();
        cluster.failOver();
        cluster.reconcile(cluster.a);
        cluster.finish(cluster.a, message, DeliveryResult::Ambiguous);
        cluster.reconcile(cluster.a);
        QCOMPARE(cluster.rows.number(u"SELECT amb FROM alert_outbox WHERE state = 'queued'"_s), 1);
    }

    void oldAttempt_isNotSentAgainAndWaitsForEvaluation()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.copyToStandby();
        cluster.set("x", fires);
        auto message = cluster.begin(cluster.a).value();
        message.claimedAt -= 1h;
        cluster.finish(cluster.a, message, DeliveryResult::Ambiguous);
        cluster.failOver();
        cluster.reconcile(cluster.a);
        QCOMPARE(cluster.rows.states(), QStringList{u"superseded"_s});
        QVERIFY(cluster.rows.number(u"SELECT next_flush_at - DBNOW FROM alert_group"_s) > 30'000);
        cluster.change(cluster.a, "x", ends);
        QCOMPARE(cluster.incidents, Hosts());
    }

    void lostResult_isStoredAgain()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.set("x", fires);
        const auto message = cluster.begin(cluster.a).value();
        cluster.copyToStandby();
        cluster.finish(cluster.a, message);
        cluster.failOver();
        cluster.reconcile(cluster.a);
        QCOMPARE(cluster.rows.states(), QStringList{u"sent"_s});
    }

    void anotherTimeline_getsNothing()
    {
        TEST_DATABASE(database);
        QVERIFY(database->execute(u"UPDATE database_timeline SET started_at = 1"_s));
        Failover cluster(database);
        for (const bool isRestored : {true, false}) {
            cluster.copyToStandby();
            cluster.change(cluster.a, "x", fires);
            cluster.change(cluster.b, "y", fires);
            cluster.failOver();
            QVERIFY(isRestored ? startNewTimeline(database) : database->run(u"UPDATE schema_state SET cluster_id = 'another'"_s));
            QVERIFY(QFile::remove(cluster.b.folder.filePath(u"notify.checkpoint"_s)));
            for (Failover::Node *node : {&cluster.a, &cluster.b}) {
                cluster.restart(*node);
                QVERIFY(cluster.reconcile(*node));
            }
            QVERIFY(cluster.rows.states().isEmpty() && !cluster.notify(cluster.a) && !cluster.isLossRecorded());
            QVERIFY(cluster.a.journal->entriesAfter(0).empty());
        }
    }

    void lateDelivery_isCorrectedIfItOvertookANewerOne()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        cluster.set("x", fires);
        const auto page = cluster.notify(cluster.a).value();
        QVERIFY(reconcileLateDelivery(database, page, page.claimedAt + 1h) && !cluster.notify(cluster.b));
        cluster.change(cluster.b, "x", ends);
        QVERIFY(!cluster.notify(cluster.b)); // the alert leaves the group
        cluster.finish(cluster.a, page);
        QVERIFY(reconcileLateDelivery(database, page, page.claimedAt - 2s) && !cluster.notify(cluster.b)); // it had arrived before
        QVERIFY(reconcileLateDelivery(database, page, page.claimedAt + 1h) && cluster.notify(cluster.b));
        QCOMPARE(cluster.incidents, Hosts());
    }

    /// Once all journals are applied, the receiver holds exactly the firing alerts. If that happens before a flush, nothing is repeated.
    void anySequenceOfFailovers_leavesTheReceiverRight()
    {
        TEST_DATABASE(database);
        Failover cluster(database);
        QRandomGenerator random(static_cast<quint32>(qEnvironmentVariableIntValue("MD_TEST_SEED") + static_cast<int>(database.kind())));
        const std::array<std::string, 3> hosts{"x", "y", "z"};
        Hosts firing;
        const auto anyNode = [&] { return random.bounded(2) == 0 ? &cluster.a : &cluster.b; };
        const auto evaluate = [&] {
            for (const std::string &host : hosts)
                cluster.set(host, firing.contains(host) ? fires : ends);
        };
        const auto flap = [&](Failover::Node *sender) {
            for (int changes = random.bounded(4); changes > 0; --changes) {
                if (const std::string &host = hosts.at(random.bounded(3u)); firing.erase(host) == 0)
                    firing.insert(host);
                evaluate();
                cluster.notify(sender ? *sender : *anyNode());
            }
        };
        for (int round = 0; round < 25; ++round) {
            cluster.copyToStandby();
            flap(nullptr);
            cluster.failOver();
            Failover::Node *first = anyNode(), *second = first == &cluster.a ? &cluster.b : &cluster.a;
            const bool isSecondLate = random.bounded(2) == 0;
            cluster.reconcile(*first);
            if (isSecondLate) {
                flap(first);
                cluster.restart(*second);
            }
            cluster.reconcile(*second);
            QVERIFY2(isSecondLate || !cluster.notify(*first), qPrintable(QString::number(round)));
            evaluate();
            cluster.notify(*anyNode());
            QVERIFY2(cluster.incidents == firing, qPrintable(QString::number(round)));
            QVERIFY(!cluster.notify(*anyNode()));
        }
    }
};

QTEST_GUILESS_MAIN(tst_Reconciler)
#include "tst_reconciler.moc"
