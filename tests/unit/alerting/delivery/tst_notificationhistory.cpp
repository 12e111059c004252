#include "alertrows.h"
#include "features/alerting/delivery/messageexplanation.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;

namespace {

const QString owner = u"11111111-2222-3333-4444-555555555555/1"_s;

} // namespace

class tst_MessageLedger : public QObject
{
    Q_OBJECT

    /// A message that node "node-a" has taken.
    static ClaimedMessage claimed(Database &database, AlertRows &rows)
    {
        (void)database.execute(
            u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state, started_at, heartbeat_at,"
            " clock_offset, last_event, fingerprints, detail) VALUES (?, 1, '', 'node-a', '', 2, '', 'ready', 0, 0, 0, 0, '', '')"_s,
            {owner.section(u'/', 0, 0)});
        rows.fire("x");
        return (*GroupFlusher(database, rows.node(owner)).flush(rows.groupId))->messages.at(0);
    }

    static ClaimedMessage takenBy(OutboxStore &node, AlertRows &rows)
    {
        rows.letTimePass();
        return **node.claim(node.findDue({}, true)->at(0));
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void list_findsMessagesByWhatTheyAreAbout()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const ClaimedMessage message = claimed(database, rows);
        MessageLedger ledger(database);
        const auto all = ledger.list(OrgId{1}, {}, 10);
        QVERIFY2(all, qPrintable(database->lastDriverText()));
        QCOMPARE(all->size(), std::size_t(1));
        QCOMPARE(all->front().nkey, QString::fromStdString(message.nkey));
        QCOMPARE(all->front().node, u"node-a"_s);
        QCOMPARE(all->front().title, u"[FIRING:1] Down (x)"_s);
        QCOMPARE(ledger
                     .list(OrgId{1},
                           {.rule = u"rule"_s,
                            .group = QString::fromStdString(rows.groupId),
                            .integration = u"hook"_s,
                            .state = u"claimed"_s,
                            .from = 1},
                           10)
                     ->size(),
                 std::size_t(1));
        for (const MessageLedger::Filter &other : {MessageLedger::Filter{.rule = u"other"_s}, MessageLedger::Filter{.state = u"sent"_s},
                                                   MessageLedger::Filter{.beforeTime = message.decidedAt, .beforeKey = all->front().nkey}})
            QVERIFY(ledger.list(OrgId{1}, other, 10)->empty());
        QVERIFY(ledger.list(OrgId{2}, {}, 10)->empty());
        QCOMPARE(ledger.rulesOf(*all)->at(all->front().nkey).uids, QStringList{u"rule"_s});
        QCOMPARE(ledger.groups(OrgId{1})->front().group.integrations.front().reason, u"fires"_s);
    }

    void list_namesRuleAndIntegration()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        (void)claimed(database, rows);
        const NotificationEntry entry = MessageLedger(database).list(OrgId{1}, {}, 10)->front();
        QCOMPARE(entry.integrationName, u"Webhook"_s);
        QVERIFY((entry.rules == std::vector<NotifiedRule>{{u"rule"_s, u"Down"_s}}));
    }

    void attemptsThatCouldNotConnect_areCountedAndAreNoTakeovers()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const ClaimedMessage first = claimed(database, rows);
        const DeliveryReport refused{.detail = u"could not be reached"_s, .endedAt = 5, .reason = u"connection refused"_s};
        QVERIFY(*OutboxStore(database, owner).finish(first, refused));
        OutboxStore other(database, u"b/1"_s);
        QVERIFY(*other.finish(takenBy(other, rows), refused));

        MessageLedger ledger(database);
        const QString nkey = QString::fromStdString(first.nkey);
        const MessageLedger::Found found = **ledger.find(OrgId{1}, nkey);
        QCOMPARE(found.entry.attempts, 2);
        QCOMPARE(explain(found, *ledger.attempts(nkey)),
                 (QStringList{u"Node node-a created it because an alert was firing that had not been notified yet."_s,
                              u"Attempt 2 failed, and it will be retried: could not be reached."_s}));
        QCOMPARE(ledger.attempts(nkey, true)->back().detail, u"could not be reached: connection refused"_s);
        QCOMPARE(ledger.lastErrors(OrgId{1}, false)->value(u"team"_s), u"could not be reached"_s);
        QCOMPARE(ledger.lastErrors(OrgId{1}, true)->value(u"team"_s), u"could not be reached: connection refused"_s);
        QCOMPARE(alertsInPayload(found.payload).at(0).labels.at(u"host"_s), u"x"_s);
    }

    void claimThatRanOut_isATakeover()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const QString nkey = QString::fromStdString(claimed(database, rows).nkey);
        OutboxStore other(database, u"b/1"_s);
        QVERIFY(*other.finish(takenBy(other, rows), {.result = DeliveryResult::Delivered, .armedAt = 5, .endedAt = 6}));
        MessageLedger ledger(database);
        QCOMPARE(
            explain(**ledger.find(OrgId{1}, nkey), *ledger.attempts(nkey)).mid(1),
            (QStringList{u"Node b/1 delivered it on attempt 2."_s, u"Node b/1 took over, because node node-a did not finish in time."_s}));
    }

    void cleanUp_keepsWhatReceiversWereToldLast()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        (void)claimed(database, rows);
        MessageLedger ledger(database);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'sent', finished_at = 1"_s));
        QCOMPARE(*ledger.removeMessages(Millis(1'000), 100), 0);
        QVERIFY(database->execute(u"UPDATE alert_told SET open_nkey = NULL"_s));
        QCOMPARE(*ledger.removeIdleGroups(Millis(1'000), 100), 0);
        QVERIFY(database->execute(u"UPDATE alert_group SET grid_from = 1, next_flush_at = ?"_s, {neverFlushed}));
        QCOMPARE(*ledger.removeIdleGroups(Millis(1'000), 100), 0); // it has a member
        QVERIFY(database->execute(u"DELETE FROM alert_group_member"_s));
        const auto removed = database->transact([&](Transaction &) { return ledger.removeIdleGroups(Millis(1'000), 100); });
        QVERIFY2(removed, qPrintable(database->lastDriverText()));
        QCOMPARE(*removed, 1);
        QCOMPARE(*ledger.removeMessages(Millis(1'000), 100), 1);
        for (const QString &table : {u"alert_outbox"_s, u"alert_message_rule"_s, u"alert_told"_s, u"alert_group"_s})
            QCOMPARE(rows.number(u"SELECT COUNT(*) FROM "_s + table), 0);
    }
};

QTEST_MAIN(tst_MessageLedger)
#include "tst_messageledger.moc"
