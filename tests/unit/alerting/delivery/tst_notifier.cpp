#include "features/alerting/evaluation/alertrecorder.h"
#include "sendingnode.h"
#include "storedrule.h"

#include <QScopeGuard>
#include <QSemaphore>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;
using namespace mdash;
using mdash::test::FakeUpstream;
using mdash::test::SendingNode;

class tst_Notifier : public QObject
{
    Q_OBJECT

    /// Adds a contact point with a route for alerts of that name, one group each.
    static void addPoint(SendingNode &node, const QString &name, const std::string &url, const char *password = "lovelace")
    {
        auto config = std::make_shared<NotificationConfig>(*node.rows.config);
        Integration integration{.uid = name, .type = "webhook"};
        integration.settings = "{\"username\":\"ada\",\"url\":\"" + url + "\"}";
        integration.secrets["password"] = Secret(QByteArray(password));
        config->contactPoints.push_back({name, {integration}});
        NotificationRoute &route = config->root.routes.emplace_back();
        route.receiver = name;
        route.groupBy = {"host"};
        route.matchers = {{"alertname", LabelMatcher::Operator::Equal, name.toStdString()}};
        nameRoutes(config->root);
        node.rows.config = config;
    }

    static void fireGroups(SendingNode &node, const QString &name, int count, OrgId orgId = OrgId{1})
    {
        NotificationConfig config = *node.rows.config;
        config.orgId = orgId;
        AlertRecord record;
        record.orgId = orgId;
        record.ruleUid = name;
        record.tick = node.clock.now() - 1min;
        std::vector<AlertInstance> instances(static_cast<std::size_t>(count));
        for (AlertInstance &instance : instances) {
            instance.orgId = orgId;
            instance.ruleUid = name;
            instance.labels = {{"alertname", name.toStdString()}, {"host", std::to_string(record.instances.size())}};
            instance.labelsHash = labelsHashOf(instance.labels);
            instance.state = AlertState::Alerting;
            record.instances.push_back(&instance);
            record.transitions.push_back({.labelsHash = instance.labelsHash, .from = AlertState::Normal, .to = AlertState::Alerting});
        }
        QVERIFY(node.database->transact([&](Transaction &) { return AlertRecorder(node.database, {}).write(record, config); }));
    }

    static qint64 count(SendingNode &node, const char *condition)
    {
        return node.rows.number(u"SELECT COUNT(*) FROM alert_outbox WHERE "_s + QLatin1StringView(condition));
    }

    /// The webhook does not respond while the result exists.
    [[nodiscard]] static auto hang(SendingNode &node)
    {
        const auto released = std::make_shared<QSemaphore>();
        node.receiver.answer("/hook", [released](const FakeUpstream::Seen &) {
            released->acquire();
            return FakeUpstream::response("ok");
        });
        return qScopeGuard([released] { released->release(1'000); });
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void storm_needsFewStatementsAndArrivesOnce()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        addPoint(node, u"chat"_s, node.receiver.url() + "/hook");
        addPoint(node, u"pager"_s, node.receiver.url() + "/hook");
        const qint64 before = database->statementCount();
        fireGroups(node, u"chat"_s, 160);
        fireGroups(node, u"pager"_s, 1);
        QCOMPARE(node.notifier.poll(true), Result<bool>(true));
        QVERIFY2(database->statementCount() - before < 100, qPrintable(QString::number(database->statementCount() - before)));
        QCOMPARE(count(node, "integration_uid = 'pager' AND fence = 1"), 1);
        QVERIFY(node.pollUntil([&] { return count(node, "state = 'sent'") == 161; }));
        QCOMPARE(node.receiver.seen().size(), std::size_t(161));
    }

    void organisationsAndContactPoints_takeTurns()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        for (const QString &name : {u"a"_s, u"b"_s, u"c"_s})
            addPoint(node, name, node.receiver.url());
        fireGroups(node, u"a"_s, 4);
        fireGroups(node, u"b"_s, 2);
        fireGroups(node, u"c"_s, 3, OrgId{2});
        FlushNode busy = node.rows.node(u"a/1"_s);
        busy.takeSlot = [](OrgId, const Integration &) { return false; };
        GroupFlusher flusher(database, busy);
        const auto orderOf = [](const std::vector<PendingNotification> &messages) {
            QString order;
            for (const PendingNotification &message : messages)
                order += message.integrationUid;
            return order;
        };
        QCOMPARE(orderOf(flusher.flushAll(flusher.findDue().value().ids).value().queued), u"bccabcaaa"_s);
        QCOMPARE(orderOf(OutboxStore(database, u"a/1"_s).findDue(false).value()), u"bccabcaaa"_s);
    }

    void groupThatCannotBeWritten_doesNotFailItsBatch()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        node.rows.fire("x");
        node.pollUntil(u"sent"_s);
        QVERIFY(database->execute(u"UPDATE alert_told SET seq = seq - 1"_s)); // its next notification violates a unique index
        node.rows.fire("y");
        node.rows.advanceTime();
        addPoint(node, u"chat"_s, node.receiver.url() + "/hook");
        fireGroups(node, u"chat"_s, 7);
        QVERIFY(node.notifier.poll(true));
        QCOMPARE(count(node, "integration_uid = 'chat'"), 7);
        QCOMPARE(node.metrics.flushFailures.Value(), 1);
    }

    void failureForAllGroups_postponesNone_andLastsUntilANotificationCanBeStored()
    {
        TEST_DATABASE(database);
        test::storeRule(database);
        SendingNode node(database);
        node.rows.fire("x");
        QVERIFY(database->run(u"ALTER TABLE alert_message_rule RENAME TO hidden"_s));
        QVERIFY(!node.notifier.poll(true));
        QCOMPARE(node.metrics.flushFailures.Value(), 0);
        node.control.work->observe(5s);
        QVERIFY(node.notifier.poll(false)); // it has nothing to do
        QCOMPARE(node.control.work->failure().value().age, 5s);
        QVERIFY(database->run(u"ALTER TABLE hidden RENAME TO alert_message_rule"_s));
        QVERIFY(node.notifier.poll(false) && !node.control.work->isFailing());
        QCOMPARE(node.rows.states(), QStringList()); // the trial has left nothing
        node.pollUntil(u"sent"_s);
    }

    void retryAfter_pausesTheUrlAndCredentialOnAllNodes()
    {
        TEST_DATABASE(database);
        SendingNode first(database), second(database, u"b/1"_s);
        first.receiver.answer("/hook", "slow down", 429, "Retry-After: 600\r\n");
        first.rows.fire("x");
        first.pollUntil(u"queued"_s);
        first.receiver.answer("/hook", "ok");
        first.receiver.answer("/other", "ok");
        second.rows.config = first.rows.config;
        addPoint(second, u"same"_s, first.receiver.url() + "/hook");
        addPoint(second, u"path"_s, first.receiver.url() + "/other");
        addPoint(second, u"password"_s, first.receiver.url() + "/hook", "another");
        for (const QString &name : {u"same"_s, u"path"_s, u"password"_s})
            fireGroups(second, name, 3);
        QVERIFY(second.pollUntil([&] { return count(second, "state = 'sent'") == 6 && count(second, "state = 'queued'") == 4; }));
        QCOMPARE(count(second, "integration_uid = 'same' AND attempt = 0 AND last_error LIKE '%Retry-After%'"), 3);
        QCOMPARE(first.receiver.seen().size(), std::size_t(7));

        QVERIFY(database->execute(u"UPDATE alert_pause SET ends_at = ends_at - 600000"_s));
        second.rows.advanceTime();
        second.boot.advance(10min);
        QVERIFY(second.pollUntil([&] { return count(second, "state = 'sent' AND amb = 0") == 10; }));
    }

    void fallback_isNotified_data()
    {
        QTest::addColumn<QString>("state");
        QTest::newRow("during a pause") << u"queued"_s;
        QTest::newRow("during a slow attempt") << u"sending"_s;
    }
    void fallback_isNotified()
    {
        TEST_DATABASE(database);
        QFETCH(const QString, state);
        SendingNode node(database);
        const auto hanging = hang(node);
        if (state == "queued"_L1)
            node.receiver.answer("/hook", "slow down", 429, "Retry-After: 600\r\n");
        node.receiver.answer("/other", "ok");
        auto config = std::make_shared<NotificationConfig>(*node.rows.config);
        config->contactPoints[0].integrations[0].fallbackAfter = 1min;
        config->contactPoints[0].integrations.push_back(
            {.uid = u"fallback"_s, .type = "webhook", .settings = "{\"url\":\"" + node.receiver.url() + "/other\"}"});
        node.rows.config = config;
        node.rows.fire("x");
        node.pollUntil(state);
        QCOMPARE(node.rows.states().size(), 1);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET waiting_since = waiting_since - 60000"_s));
        QVERIFY(database->execute(u"UPDATE alert_group SET next_flush_at = next_flush_at - 60000"_s));
        QVERIFY(node.pollUntil([&] { return count(node, "integration_uid = 'fallback' AND state = 'sent'") == 1; }));
        QVERIFY(node.rows.states().contains(state));
    }

    void slowAttempt_keepsItsLease()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        const auto hanging = hang(node);
        node.rows.fire("x");
        QVERIFY(node.pollUntil([&] { return !node.receiver.seen().empty(); }));
        node.rows.advanceTime();
        node.boot.advance(3s);
        QVERIFY(node.pollUntil([&] { return count(node, "fence = 1 AND lease_until > DBNOW AND lease_until <= DBNOW + 10000") == 1; }));
    }

    void lostClaim_sendsNoBodyAndDoesNotBlameTheReceiver()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        node.rows.fire("x");
        const ClaimedNotification message = (*GroupFlusher(database, node.rows.node(u"a/1"_s)).flush(node.rows.groupId))->messages.at(0);
        QVERIFY(database->execute(u"UPDATE alert_outbox SET owner = 'b/1', fence = 2"_s));
        node.sender.send({{message, node.rows.config}});
        QTRY_COMPARE_WITH_TIMEOUT(node.rows.number(u"SELECT COUNT(*) FROM alert_attempt WHERE detail LIKE 'the node aborted%'"_s), 1,
                                  30'000);
        QVERIFY(std::ranges::all_of(node.receiver.seen(), [](const FakeUpstream::Seen &seen) { return seen.body.empty(); }));
    }

    void deliveryAfterANewerNotification_isCorrected()
    {
        TEST_DATABASE(database);
        SendingNode slow(database), other(database, u"b/1"_s);
        {
            const auto hanging = hang(slow);
            slow.rows.fire("x");
            QVERIFY(slow.pollUntil([&] { return !slow.receiver.seen().empty(); }));
            QVERIFY(database->execute(u"UPDATE alert_outbox SET owner = 'b/1', fence = 2, state = 'sent'"_s));
            other.rows.resolve("x");
            other.rows.advanceTime();
            QVERIFY(other.pollUntil([&] { return count(other, "kind = 'resolved' AND state = 'sent'") == 1; }));
            other.rows.advanceTime();
            QVERIFY(other.pollUntil([&] { return other.rows.number(u"SELECT COUNT(*) FROM alert_group_member"_s) == 0; }));
        }
        QVERIFY(other.pollUntil([&] { return count(other, "kind = 'resolved' AND state = 'sent'") == 2; }));
    }
};

QTEST_MAIN(tst_Notifier)
#include "tst_notifier.moc"
