#include "alertrows.h"
#include "features/alerting/delivery/deliverytotals.h"
#include "features/alerting/delivery/failednotifications.h"
#include "features/alerting/delivery/notificationhistory.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;

namespace {

constexpr OrgId org{1};

/// One node, one alert group and one webhook.
struct Delivery
{
    explicit Delivery(Database &connection) : database(connection) {}

    /// Flushes the group; its notification ends with @p result.
    NotificationEntry notify(DeliveryResult result)
    {
        rows.advanceTime();
        const ClaimedNotification message = (*GroupFlusher(database, rows.node(u"a/1"_s)).flush(rows.groupId))->messages.at(0);
        (void)outbox.finish(message, {.result = result, .detail = result == DeliveryResult::Delivered ? QString() : u"no"_s});
        return (*history.find(org, QString::fromStdString(message.idempotencyKey)))->entry;
    }
    NotificationEntry fireAndFail()
    {
        rows.fire("x");
        return notify(DeliveryResult::Rejected);
    }
    /// Adds delivered notifications of other groups that are newer than all existing ones.
    void addDelivered(int count)
    {
        (void)database.transact([&](Transaction &) {
            Result<qint64> done;
            for (int i = 0; done && i < count; ++i) {
                done = database.execute(
                    u"INSERT INTO alert_outbox (nkey, org_id, group_id, integration_uid, seq, kind, delivery, config_version, payload, tells,"
                    " state, owner, fence, lease_ms, lease_until, attempt, amb, available_at, decided_at, decided_by, finished_at, last_error,"
                    " receiver) VALUES (?, 1, 'other', 'mail', ?, 'firing', 'alo', 0, '{}', ?, 'sent', ?, 1, 0, 0, 1, ?, 0, DBNOW + 1, '',"
                    " DBNOW, '', 'others')"_s,
                    {QString::number(i), i, NotifiedSet().bytes(), u"b/%1"_s.arg(i % 2), i < 3 ? 1 : 0});
            }
            return done;
        });
    }
    DeliveryStatus status() { return DeliveryTotals(database).of(org, true).value(); }
    QString rejectionOfRetry(const NotificationEntry &message)
    {
        const auto retried = failed.retry(org, message, u"ada"_s);
        return retried ? UserText() : retried.error().detail;
    }

    Database &database;
    AlertRows rows{database};
    OutboxStore outbox{database, u"a/1"_s};
    NotificationHistory history{database};
    FailedNotifications failed{database};
};

} // namespace

class tst_FailedNotifications : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void deadReceiver_isCountedBehind500NewerNotifications()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        node.rows.fire("x");
        const NotificationEntry stuck = node.notify(DeliveryResult::NotDelivered);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET waiting_since = waiting_since - 29 * 60000"_s));
        node.addDelivered(500);

        const DeliveryStatus status = node.status();
        QCOMPARE((QList<qint64>{status.pending, status.overdue, status.failed}), (QList<qint64>{1, 1, 0}));
        QVERIFY(status.oldestPendingSeconds >= 29 * 60);
        QVERIFY((status.states == std::map<QString, qint64>{{u"queued"_s, 1}, {u"sent"_s, 500}}));
        QVERIFY((status.receivers ==
                 std::vector<ReceiverDeliveryStatus>{{.name = u"others"_s, .sent = 500}, {.name = u"team"_s, .pending = 1, .overdue = 1}}));
        QVERIFY((status.nodes == std::vector<NodeDeliveryStatus>{{u"b"_s, u"b"_s, 500, 0, 0}})); // three are flagged, but had no retry
        QCOMPARE(node.history.list(org, {.state = u"problem"_s, .receiver = u"team"_s}, 10)->at(0).idempotencyKey, stuck.idempotencyKey);
        QVERIFY(node.history.list(org, {.state = u"problem"_s, .receiver = u"others"_s}, 10)->empty());
        QCOMPARE(DeliveryTotals(database).ofAllOrganisations()->overdue, 1);
        QCOMPARE(DeliveryTotals(database).of(OrgId{2}, true)->pending, 0);
    }

    void pendingNotification_isOverdueAfterAMinute()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        node.rows.fire("x");
        QVERIFY(GroupFlusher(database, node.rows.node(u"a/1"_s)).flush(node.rows.groupId));
        QCOMPARE((QList<qint64>{node.status().pending, node.status().overdue, node.status().nodes.at(0).sending}),
                 (QList<qint64>{1, 0, 1}));
        QVERIFY(database->execute(u"UPDATE alert_outbox SET waiting_since = waiting_since - 62000"_s));
        QCOMPARE(node.status().overdue, 1);
    }

    void failure_countsUntilALaterOneIsDelivered()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        const NotificationEntry first = node.fireAndFail();
        QCOMPARE(first.problem, u"failed"_s);
        (void)node.notify(DeliveryResult::Rejected);
        QCOMPARE(node.status().failed, 2);
        QVERIFY(node.rejectionOfRetry(first).contains(u"has replaced this one"_s));
        (void)node.notify(DeliveryResult::Delivered);
        QCOMPARE(node.status().failed, 0);
        QCOMPARE(node.rejectionOfRetry(first), u"a newer notification for this alert group has been delivered"_s);
    }

    void retry_queuesOnce()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        const NotificationEntry message = node.fireAndFail();
        QCOMPARE(node.rejectionOfRetry(message), QString());
        QVERIFY(node.rejectionOfRetry(message).contains(u"\"queued\""_s));
        QCOMPARE(node.rows.states(), QStringList{u"queued"_s});
        QCOMPARE((QList<qint64>{node.status().pending, node.status().failed}), (QList<qint64>{1, 0}));
        QCOMPARE(node.history.attempts(message.idempotencyKey)->back().detail, u"ada requested a retry"_s);
        QCOMPARE((*node.history.find(org, message.idempotencyKey))->entry.attempts, 1);
    }

    void retry_sendsNothingOutdated()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        const NotificationEntry firing = node.fireAndFail();
        node.rows.resolve("x");
        QCOMPARE(node.rejectionOfRetry(firing), u"an alert in this notification is no longer firing"_s);

        node.rows.fire("x");
        (void)node.notify(DeliveryResult::Delivered);
        node.rows.resolve("x");
        const NotificationEntry resolved = node.notify(DeliveryResult::Rejected);
        QCOMPARE(*node.failed.retryRejection(org, resolved), QString());
        node.rows.fire("x");
        QVERIFY(node.rejectionOfRetry(resolved).contains(u"is firing again"_s));
    }

    void unknownDelivery_countsAsFailedAndIsResolvedOnce()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        const NotificationEntry message = node.fireAndFail();
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'unknown'"_s));
        QCOMPARE(node.status().failed, 1);
        QCOMPARE(node.rejectionOfRetry(message), QString());
        const auto flag = database->selectOne(u"SELECT amb FROM alert_outbox"_s, {}, [](const Row &row) { return row.integer(0); });
        QVERIFY(**flag > 0); // X-MD-Repeat-Possible
        QVERIFY(!(*node.history.find(org, message.idempotencyKey))->entry.isRepeatPossible); // no attempt has followed yet
        QVERIFY(!node.failed.markDelivered(org, message, u"ada"_s));
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'unknown', finished_at = DBNOW"_s));
        QVERIFY(node.failed.markDelivered(org, message, u"ada"_s));
        QCOMPARE(node.rows.states(), QStringList{u"sent"_s});
    }

    void dismissal_appliesToOneFailure()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        const NotificationEntry message = node.fireAndFail();
        QCOMPARE(*node.failed.dismiss(OrgId{2}, {message.idempotencyKey}, u"eve"_s), 0);
        QCOMPARE(*node.failed.dismiss(org, {message.idempotencyKey}, u"ada"_s), 1);
        QCOMPARE(*node.failed.dismiss(org, {message.idempotencyKey}, u"bob"_s), 0);
        QCOMPARE(node.status().failed, 0);
        QCOMPARE((*node.history.find(org, message.idempotencyKey))->entry.dismissedBy, u"ada"_s);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET finished_at = dismissed_at + 1"_s)); // it failed again
        QCOMPARE(node.status().failed, 1);
    }

    void cleanUp_neitherRemovesNorRevivesAFailure()
    {
        TEST_DATABASE(database);
        Delivery node(database);
        (void)node.fireAndFail();
        (void)node.notify(DeliveryResult::Delivered);
        node.rows.resolve("x");
        (void)node.notify(DeliveryResult::Rejected);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET finished_at = 1"_s));
        QVERIFY(database->execute(u"DELETE FROM alert_told"_s));
        for (const qint64 removed : {1, 1, 0}) {
            QCOMPARE(*node.history.removeMessages(Millis(1'000), 1), removed);
            QCOMPARE(node.status().failed, 1);
        }
    }
};

QTEST_MAIN(tst_FailedNotifications)
#include "tst_failednotifications.moc"
