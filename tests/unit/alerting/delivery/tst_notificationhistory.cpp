#include "alertrows.h"
#include "features/alerting/delivery/notificationexplanation.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;

namespace {

const QString owner = u"11111111-2222-3333-4444-555555555555/1"_s;

} // namespace

class tst_NotificationHistory : public QObject
{
    Q_OBJECT

    /// A notification that node "node-a" has claimed.
    static ClaimedNotification claimed(Database &database, AlertRows &rows)
    {
        (void)database.execute(
            u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state, started_at, heartbeat_at,"
            " clock_offset, last_event, fingerprints, detail) VALUES (?, 1, '', 'node-a', '', 2, '', 'ready', 0, 0, 0, 0, '', '')"_s,
            {owner.section(u'/', 0, 0)});
        rows.fire("x");
        return (*GroupFlusher(database, rows.node(owner)).flush(rows.groupId))->messages.at(0);
    }

    static ClaimedNotification claimedBy(OutboxStore &node, AlertRows &rows)
    {
        rows.advanceTime();
        return **node.claim(node.findDue(true)->at(0));
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void list_findsNotificationsByTheirSubject()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const ClaimedNotification message = claimed(database, rows);
        NotificationHistory history(database);
        const auto all = history.list(OrgId{1}, {}, 10);
        QVERIFY2(all, qPrintable(database->lastDriverText()));
        QCOMPARE(all->size(), std::size_t(1));
        QCOMPARE(all->front().idempotencyKey, QString::fromStdString(message.idempotencyKey));
        QCOMPARE(all->front().node, u"node-a"_s);
        QCOMPARE(all->front().title, u"[FIRING:1] Down (x)"_s);
        QCOMPARE(history
                     .list(OrgId{1},
                           {.rule = u"rule"_s,
                            .group = QString::fromStdString(rows.groupId),
                            .integration = u"hook"_s,
                            .state = u"claimed"_s,
                            .from = TimePoint(Millis(1))},
                           10)
                     ->size(),
                 std::size_t(1));
        for (const NotificationHistory::Filter &other :
             {NotificationHistory::Filter{.rule = u"other"_s}, NotificationHistory::Filter{.state = u"sent"_s},
              NotificationHistory::Filter{.beforeTime = message.decidedAt, .beforeKey = all->front().idempotencyKey}})
            QVERIFY(history.list(OrgId{1}, other, 10)->empty());
        QVERIFY(history.list(OrgId{2}, {}, 10)->empty());
        QCOMPARE(history.rulesOf(*all)->at(all->front().idempotencyKey).uids, QStringList{u"rule"_s});
        QCOMPARE(history.groups(OrgId{1})->front().group.integrations.front().reason, u"fires"_s);
    }

    void list_namesRuleAndIntegration()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        (void)claimed(database, rows);
        const NotificationEntry entry = NotificationHistory(database).list(OrgId{1}, {}, 10)->front();
        QCOMPARE(entry.integrationName, u"Webhook"_s);
        QVERIFY((entry.rules == std::vector<NotifiedRule>{{u"rule"_s, u"Down"_s}}));
    }

    void attemptsThatCouldNotConnect_areCountedAndAreNoTakeovers()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const ClaimedNotification first = claimed(database, rows);
        const DeliveryReport rejected{
            .detail = u"could not be reached"_s, .endedAt = fromEpochMillis(5), .reason = u"connection refused"_s};
        QVERIFY(*OutboxStore(database, owner).finish(first, rejected));
        OutboxStore other(database, u"b/1"_s);
        QVERIFY(*other.finish(claimedBy(other, rows), rejected));

        NotificationHistory history(database);
        const QString idempotencyKey = QString::fromStdString(first.idempotencyKey);
        const NotificationHistory::Found found = **history.find(OrgId{1}, idempotencyKey);
        QCOMPARE(found.entry.attempts, 2);
        QCOMPARE(englishOf(explain(found, *history.attempts(idempotencyKey))),
                 (QStringList{u"Node node-a created it because an alert was firing that had not been notified yet."_s,
                              u"Attempt 2 failed, and it will be retried: could not be reached."_s}));
        QCOMPARE(history.attempts(idempotencyKey, true)->back().detail, u"could not be reached: connection refused"_s);
        QCOMPARE(history.lastErrors(OrgId{1}, false)->value(u"team"_s), u"could not be reached"_s);
        QCOMPARE(history.lastErrors(OrgId{1}, true)->value(u"team"_s), u"could not be reached: connection refused"_s);
        QCOMPARE(alertsInPayload(found.payload).at(0).labels.at(u"host"_s), u"x"_s);
    }

    void expiredClaim_isATakeover()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const QString idempotencyKey = QString::fromStdString(claimed(database, rows).idempotencyKey);
        OutboxStore other(database, u"b/1"_s);
        QVERIFY(*other.finish(claimedBy(other, rows),
                              {.result = DeliveryResult::Delivered, .armedAt = fromEpochMillis(5), .endedAt = fromEpochMillis(6)}));
        NotificationHistory history(database);
        QCOMPARE(
            englishOf(explain(**history.find(OrgId{1}, idempotencyKey), *history.attempts(idempotencyKey))).mid(1),
            (QStringList{u"Node b/1 delivered it on attempt 2."_s, u"Node b/1 took over, because node node-a did not finish in time."_s}));
    }

    void cleanUp_keepsTheLastNotificationOfEachReceiver()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        (void)claimed(database, rows);
        NotificationHistory history(database);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'sent', finished_at = 1"_s));
        QCOMPARE(*history.removeMessages(Millis(1'000), 100), 0);
        QVERIFY(database->execute(u"UPDATE alert_told SET open_nkey = NULL"_s));
        QCOMPARE(*history.removeIdleGroups(Millis(1'000), 100), 0);
        QVERIFY(database->execute(u"UPDATE alert_group SET grid_from = 1, next_flush_at = ?"_s, {epochMillisOf(neverFlushed)}));
        QCOMPARE(*history.removeIdleGroups(Millis(1'000), 100), 0); // the group has a member
        QVERIFY(database->execute(u"DELETE FROM alert_group_member"_s));
        const auto removed = database->transact([&](Transaction &) { return history.removeIdleGroups(Millis(1'000), 100); });
        QVERIFY2(removed, qPrintable(database->lastDriverText()));
        QCOMPARE(*removed, 1);
        QCOMPARE(*history.removeMessages(Millis(1'000), 100), 1);
        for (const QString &table : {u"alert_outbox"_s, u"alert_message_rule"_s, u"alert_told"_s, u"alert_group"_s})
            QCOMPARE(rows.number(u"SELECT COUNT(*) FROM "_s + table), 0);
    }
};

QTEST_MAIN(tst_NotificationHistory)
#include "tst_notificationhistory.moc"
