#include "features/alerting/delivery/notificationhistory.h"
#include "sendingnode.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;
using mdash::test::FakeUpstream;
using mdash::test::SendingNode;

class tst_NotificationSender : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void groupWhoseFlushFails_showsTheErrorAndBacksOff()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        FlushNode broken = node.rows.node(u"a/1"_s);
        broken.configOf = [](OrgId, qint64) -> Result<NotificationConfigPtr> { return fail(ErrorCode::Internal, u"unreadable"_s); };
        Notifier notifier(database, node.sender, {.node = broken, .boot = node.boot, .metrics = node.metrics, .control = node.control});
        node.rows.fire("x");
        const auto pause = [&] { return node.rows.number(u"SELECT next_flush_at - DBNOW FROM alert_group"_s); };
        for (int failures = 1; failures <= 8; ++failures) {
            node.rows.advanceTime();
            QCOMPARE(notifier.poll(true), Result<bool>(false));
            QCOMPARE(node.metrics.flushFailures.Value(), failures);
            QVERIFY(pause() <= std::min(300'000, 2'500 << failures));
        }
        QVERIFY(pause() > 200'000);
        QCOMPARE(NotificationHistory(database).groups(OrgId{1})->at(0).group.integrations.at(0).message,
                 u"No notification could be created: unreadable"_s);
        node.rows.advanceTime();
        node.pollUntil(u"sent"_s);
    }

    void notification_reachesTheReceiverWithItsKey()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        node.rows.fire("x");
        node.pollUntil(u"sent"_s);
        QCOMPARE(node.receiver.seen().size(), std::size_t(1));
        const FakeUpstream::Seen seen = node.receiver.last();
        const auto key = database->selectOne(u"SELECT nkey FROM alert_outbox"_s, {}, [](const Row &row) { return row.utf8(0); });
        QCOMPARE(seen.method, std::string("POST"));
        for (const std::string &header : {"Idempotency-Key: " + **key, std::string("X-MD-Attempt: 1"),
                                          std::string("X-MD-Repeat-Possible: false"), std::string("Authorization: Basic YWRhOmxvdmVsYWNl")})
            QVERIFY2(seen.head.find(header + "\r\n") != std::string::npos, seen.head.c_str());
        QCOMPARE(
            node.rows.number(u"SELECT COUNT(*) FROM alert_attempt WHERE outcome = 'delivered' AND armed_at > 0 AND ended_at >= armed_at"_s),
            1);
    }

    void responses_determineTheNextState_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("doubts");
        QTest::newRow("server error") << 500 << u"queued"_s << 1;
        QTest::newRow("too many requests") << 429 << u"queued"_s << 0;
        QTest::newRow("bad request") << 400 << u"dead"_s << 0;
        QTest::newRow("multiple choices") << 300 << u"dead"_s << 0;
    }
    void responses_determineTheNextState()
    {
        TEST_DATABASE(database);
        QFETCH(const int, status);
        QFETCH(const QString, state);
        SendingNode node(database);
        node.receiver.answer("/hook", "no", status, "Location: /elsewhere\r\n");
        node.rows.fire("x");
        node.pollUntil(state);
        QTEST(static_cast<int>(node.rows.number(u"SELECT amb FROM alert_outbox"_s)), "doubts");
        QCOMPARE(node.receiver.seen().size(), std::size_t(1));
    }

    void redirectingReceiver_getsTheBodyAtItsNewUrl()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        node.receiver.answer("/hook", "", 308, "Location: /moved\r\n");
        node.receiver.answer("/moved", "ok");
        node.rows.fire("x");
        node.pollUntil(u"sent"_s);
        const auto seen = node.receiver.seen();
        QCOMPARE(seen.size(), std::size_t(2));
        QVERIFY(seen[1].path == "/moved" && !seen[1].body.empty() && seen[1].body == seen[0].body);
    }

    void refusedConnection_isNotAmbiguous()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        {
            FakeUpstream gone;
            node.rows.setReceiver(gone.url());
        }
        node.rows.fire("x");
        node.pollUntil(u"queued"_s);
        QCOMPARE(node.rows.number(u"SELECT amb FROM alert_outbox"_s), 0);
        node.rows.setReceiver(node.receiver.url() + "/hook"); // the queued notification uses the corrected URL
        node.rows.advanceTime();
        node.pollUntil(u"sent"_s);
        QCOMPARE(node.rows.states().size(), 1);
    }

    void unknownType_failsVisibly()
    {
        TEST_DATABASE(database);
        SendingNode node(database);
        node.rows.setReceiver(node.receiver.url() + "/hook", "pigeon");
        node.rows.fire("x");
        node.pollUntil(u"dead"_s);
        const auto error = database->selectOne(u"SELECT last_error FROM alert_outbox"_s, {}, [](const Row &row) { return row.text(0); });
        QVERIFY2((*error)->contains(u"pigeon"_s), qPrintable(**error));
    }

    void journal_preventsADuplicateNotification()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        FakeUpstream receiver;
        rows.setReceiver(receiver.url());
        rows.fire("x");
        QTemporaryDir folder;
        SystemClock clock;
        {
            ClaimedNotification message = (*GroupFlusher(database, rows.node(u"a/1"_s)).flush(rows.groupId))->messages.at(0);
            QVERIFY(prepareForJournal(database, {&message, 1}));
            QVERIFY(*OutboxStore(database, u"a/1"_s).arm(message, Millis(38'000)));
            QVERIFY(DeliveryJournal(folder.path(), clock)
                        .add(std::array{DeliveryJournal::Delivery{&message}})); // the node crashes at this point
        }
        SystemBootClock boot;
        prometheus::Registry registry;
        DeliveryMetrics metrics(registry);
        Mailer mailer({}, clock);
        NotificationSender sender({.database = database.options(),
                                   .owner = u"a/2"_s,
                                   .dataFolder = folder.path(),
                                   .egress = {},
                                   .mailer = mailer,
                                   .clock = clock,
                                   .boot = boot,
                                   .metrics = metrics});
        OutageControl control(boot);
        Notifier notifier(database, sender, {.node = rows.node(u"a/2"_s), .boot = boot, .metrics = metrics, .control = control});
        QVERIFY(notifier.poll(true));
        QCOMPARE(rows.states(), QStringList{u"sent"_s});
        QVERIFY(receiver.seen().empty());
    }
};

QTEST_MAIN(tst_NotificationSender)
#include "tst_notificationsender.moc"
