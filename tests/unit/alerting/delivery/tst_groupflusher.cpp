#include "alertrows.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;

class tst_GroupFlusher : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void flush_isDoneByOneNode()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher a(database, rows.node(u"a/1"_s)), b(database, rows.node(u"b/1"_s));
        rows.fire("x");
        QCOMPARE(a.findDue()->ids.size(), std::size_t(1));

        const auto flushed = a.flush(rows.groupId);
        QVERIFY2(flushed, qPrintable(flushed ? UserText() : flushed.error().detail + database->lastDriverText()));
        QCOMPARE((*flushed)->messages.size(), std::size_t(1));
        const ClaimedNotification &message = (*flushed)->messages.front();
        QCOMPARE(message.idempotencyKey.size(), std::size_t(52));
        const auto payload = JsonDocument::parse(message.payload);
        QCOMPARE(payload->root()["status"].text(), u"firing"_s);
        QCOMPARE(payload->root()["alerts"].elements().at(0)["labels"]["host"].text(), u"x"_s);
        QCOMPARE(rows.states(), QStringList{u"claimed"_s});

        QVERIFY(!*b.flush(rows.groupId)); // not due any more
        QVERIFY(b.findDue()->ids.empty());
        rows.advanceTime();
        QVERIFY((*b.flush(rows.groupId))->messages.empty()); // the notification is in flight
        QCOMPARE(rows.states().size(), 1);
    }

    void waitingGroup_isDueWhenItsNotificationFinishes()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        rows.fire("x");
        QVERIFY(*flusher.flush(rows.groupId));
        rows.resolve("x");
        rows.advanceTime();
        QCOMPARE((*flusher.flush(rows.groupId))->decided, 0);
        QVERIFY(flusher.findDue()->ids.empty());
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'sent'"_s));
        QCOMPARE(flusher.findDue()->ids, std::vector{rows.groupId});
        QCOMPARE((*flusher.flush(rows.groupId))->decided, 1);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'sent'"_s));
        QVERIFY(flusher.findDue()->ids.empty()); // that flush did not wait
    }

    void flush_skipsAGroupThatAnotherNodeFlushes()
    {
        ONLY_ON(Postgres, Mysql); // SQLite serialises its transactions
        TEST_DATABASE(database);
        AlertRows rows(database);
        rows.fire("x");
        const auto other = database.connect();
        const auto transaction = Transaction::begin(*other);
        QVERIFY(other->selectOne(u"SELECT group_id FROM alert_group {forupdate}"_s, {}, [](const Row &row) { return row.text(0); }));
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        const auto flushed = flusher.flush(rows.groupId);
        QVERIFY(flushed && !*flushed);
    }

    void notifications_followTheAlertUntilItResolves()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        OutboxStore outbox(database, u"a/1"_s);
        const auto deliver = [&] {
            rows.advanceTime();
            const auto flushed = flusher.flush(rows.groupId);
            for (const ClaimedNotification &message : (*flushed)->messages) {
                QVERIFY(database->execute(u"UPDATE alert_outbox SET lease_until = DBNOW + 8000"_s));
                QVERIFY(*outbox.arm(message, Millis(38'000)));
                QVERIFY(*outbox.finish(
                    message, {.result = DeliveryResult::Delivered, .armedAt = fromEpochMillis(5), .endedAt = fromEpochMillis(6)}));
            }
        };
        rows.fire("x");
        deliver();
        deliver();
        QCOMPARE(rows.states(), QStringList{u"sent"_s});
        rows.resolve("x");
        deliver();
        QCOMPARE(rows.states(), (QStringList{u"sent"_s, u"sent"_s}));
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_group_member"_s), 1);
        deliver();
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_group_member"_s), 0);
        QCOMPARE(rows.number(u"SELECT next_flush_at FROM alert_group"_s), epochMillisOf(neverFlushed));
        rows.fire("x");
        deliver();
        QCOMPARE(rows.states().size(), 3);
    }

    void incidents_keepTheKeyThatOpenedThem()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        const auto nextKey = [&] {
            rows.advanceTime();
            const auto payload = JsonDocument::parse((*flusher.flush(rows.groupId))->messages.at(0).payload);
            static_cast<void>(database->execute(u"UPDATE alert_outbox SET state = 'sent'"_s));
            return std::string(payload->root()["incidentKey"].string());
        };
        rows.setReceiver("http://127.0.0.1:9", "pagerduty");
        rows.fire("x");
        QCOMPARE(nextKey(), rows.groupId);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET payload = '{}'"_s)); // release 2 stored no key

        auto imported = std::make_shared<NotificationConfig>(*rows.config);
        imported->contactPoints[0].integrations[0].settings = R"({"incidentKey":"alertmanager"})";
        rows.config = imported;
        rows.resolve("x");
        QCOMPARE(nextKey(), rows.groupId);
        rows.fire("x");
        QCOMPARE(nextKey(), sha256Hex(R"({}:{alertname="Down"})"_ba).toStdString());
    }

    void silences_areReadWithTheGroup()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        QVERIFY(database->execute(u"INSERT INTO alert_silence (id, org_id, matchers, starts_at, ends_at, created_by, comment, updated_at)"
                                  " VALUES ('s1', 1, ?, 0, DBNOW + 60000, 'ada', '', 0)"_s,
                                  {SqlValue::text(matchersJson({{"host", LabelMatcher::Operator::Equal, "x"}}))}));
        rows.fire("x");
        QVERIFY((*flusher.flush(rows.groupId))->messages.empty());
        const auto reason = database->selectOne(u"SELECT last_why FROM alert_group"_s, {}, [](const Row &row) { return row.text(0); });
        QVERIFY2((*reason)->contains(u"suppressed"_s), qPrintable(**reason));
        QVERIFY(database->execute(u"UPDATE alert_silence SET ends_at = DBNOW"_s));
        rows.advanceTime();
        QCOMPARE((*flusher.flush(rows.groupId))->messages.size(), std::size_t(1));
    }

    void notifications_withoutCapacityWaitAndAreSupersededByNewerOnes()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        FlushNode node = rows.node(u"a/1"_s);
        node.takeSlot = [](OrgId, const Integration &) { return false; };
        GroupFlusher flusher(database, node);
        rows.fire("x");
        QVERIFY((*flusher.flush(rows.groupId))->messages.empty());
        QCOMPARE(rows.states(), QStringList{u"queued"_s});
        rows.fire("y");
        rows.advanceTime();
        QCOMPARE((*flusher.flush(rows.groupId))->superseded, 1);
        QCOMPARE(rows.states(), (QStringList{u"superseded"_s, u"queued"_s}));
    }

    void notificationOfAnAlertThatEndsWhileItIsQueued_isShownAsFailed()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        FlushNode node = rows.node(u"a/1"_s);
        node.takeSlot = [](OrgId, const Integration &) { return false; };
        GroupFlusher flusher(database, node);
        rows.fire("x");
        QVERIFY(*flusher.flush(rows.groupId));
        rows.resolve("x");
        rows.advanceTime();
        QCOMPARE((*flusher.flush(rows.groupId))->unsendable, 1);
        rows.advanceTime();
        QVERIFY(flusher.flush(rows.groupId));
        QCOMPARE(rows.states(), QStringList{u"dead"_s});
        const auto reason = database->selectOne(u"SELECT last_error FROM alert_outbox"_s, {}, [](const Row &row) { return row.text(0); });
        QCOMPARE(**reason, u"the alert ended before its notification could be delivered"_s);
    }

    void notificationOfAnAlertThatEndsWhileItIsQueued_isShownAsFailedThoughAnotherFollows()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        FlushNode node = rows.node(u"a/1"_s);
        node.takeSlot = [](OrgId, const Integration &) { return false; };
        GroupFlusher flusher(database, node);
        rows.fire("x");
        QVERIFY(*flusher.flush(rows.groupId));
        rows.resolve("x");
        rows.fire("y");
        rows.advanceTime();
        QVERIFY(*flusher.flush(rows.groupId));
        QCOMPARE(rows.states(), (QStringList{u"dead"_s, u"queued"_s}));
    }

    void unsendableNotifications_failImmediatelyWithAReason()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        FlushNode node = rows.node(u"a/1"_s);
        node.unsendableReason = [](const Integration &) { return u"set a real address"_s; };
        GroupFlusher flusher(database, node);
        rows.fire("x");
        for (int i = 0; i < 3; ++i) {
            QVERIFY((*flusher.flush(rows.groupId))->messages.empty());
            rows.advanceTime();
        }
        QCOMPARE(rows.states(), QStringList{u"dead"_s});
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_outbox WHERE last_error = 'set a real address'"_s), 1);
    }

    void instances_thatMoveToAnotherGroupKeepTheirNotifiedState()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        rows.fire("x");
        QCOMPARE((*flusher.flush(rows.groupId))->messages.size(), std::size_t(1));
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'sent'"_s));
        const std::string old = std::exchange(rows.groupId, std::string(32, '0'));
        rows.fire("x"); // now in the other group
        QVERIFY(
            NotificationLogStore(database).move(old, rows.groupId, {instanceHashOf(u"rule"_s, labelsHashOf(AlertRows::labelsOf("x")))}));
        QVERIFY((*flusher.flush(rows.groupId))->messages.empty());
        rows.fire("y");
        rows.advanceTime();
        QCOMPARE((*flusher.flush(rows.groupId))->messages.size(), std::size_t(1));
    }

    void instance_thatMovesDuringDeliveryIsNotNotifiedAgain()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        GroupFlusher flusher(database, rows.node(u"a/1"_s));
        rows.fire("x");
        QCOMPARE((*flusher.flush(rows.groupId))->messages.size(), std::size_t(1));
        const std::string old = std::exchange(rows.groupId, std::string(32, '0'));
        rows.fire("x");
        QVERIFY(
            NotificationLogStore(database).move(old, rows.groupId, {instanceHashOf(u"rule"_s, labelsHashOf(AlertRows::labelsOf("x")))}));
        QVERIFY((*flusher.flush(rows.groupId))->messages.empty());
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'sent'"_s));
        rows.advanceTime();
        QVERIFY((*flusher.flush(rows.groupId))->messages.empty());
    }

    void idempotencyKey_comesFromTheDecision()
    {
        AlertInstance instance;
        instance.ruleUid = u"rule"_s;
        instance.labelsHash = "0123456789abcdef";
        NotificationContent firing{.firing = {0}, .resolved = {}, .notifiedSet = {}},
            resolved{.firing = {}, .resolved = {0}, .notifiedSet = {}};
        firing.notifiedSet.add(instanceHashOf(instance), true);
        const auto key = [&](const QString &integration, qint64 seq, const NotificationContent &content) {
            return messageKey(u"cluster"_s, integration, "group", seq, {instance}, content);
        };
        QCOMPARE(key(u"hook"_s, 1, firing), key(u"hook"_s, 1, firing));
        const std::set<std::string> different{key(u"hook"_s, 1, firing), key(u"mail"_s, 1, firing), key(u"hook"_s, 2, firing),
                                              key(u"hook"_s, 1, resolved)};
        QCOMPARE(different.size(), std::size_t(4));
    }
};

QTEST_MAIN(tst_GroupFlusher)
#include "tst_groupflusher.moc"
