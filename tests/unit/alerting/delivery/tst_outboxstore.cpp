#include "alertrows.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;

namespace {

constexpr Millis lease{38'000};

} // namespace

class tst_OutboxStore : public QObject
{
    Q_OBJECT

    /// A notification that node a/1 has claimed.
    static ClaimedNotification claimed(Database &database, AlertRows &rows, bool isAtMostOnce = false)
    {
        rows.fire("x");
        ClaimedNotification message = (*GroupFlusher(database, rows.node(u"a/1"_s)).flush(rows.groupId))->messages.at(0);
        if (isAtMostOnce) {
            message.isAtMostOnce = true;
            (void)database.execute(u"UPDATE alert_outbox SET delivery = 'amo'"_s);
        }
        return message;
    }
    static std::optional<ClaimedNotification> take(OutboxStore &outbox)
    {
        const auto due = outbox.findDue(true);
        return due && !due->empty() ? outbox.claim(due->front()).value_or(std::nullopt) : std::nullopt;
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void claim_hasOneWinner()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        OutboxStore a(database, u"a/1"_s), b(database, u"b/1"_s), c(database, u"c/1"_s);
        const ClaimedNotification first = claimed(database, rows);
        QVERIFY(b.findDue(true)->empty());
        rows.advanceTime();
        QVERIFY(b.findDue(false)->empty()); // it belongs to another node
        const auto due = b.findDue(true);
        QCOMPARE(due->size(), std::size_t(1));
        const auto second = b.claim(due->front());
        QVERIFY2(second, qPrintable(database->lastDriverText()));
        QCOMPARE((*second)->fence, 2);
        QCOMPARE((*second)->ambiguousAttempts, 0); // its body had not been sent
        QVERIFY(!*c.claim(due->front()));
        QVERIFY(!*a.arm(first, lease));
        QVERIFY(*b.arm(**second, lease));
    }

    void arm_needsAnUnexpiredClaim()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        OutboxStore a(database, u"a/1"_s);
        const ClaimedNotification message = claimed(database, rows);
        rows.advanceTime();
        QVERIFY(!*a.arm(message, lease));
    }

    void notificationThatMayHaveArrived_isResentAndMarked()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        OutboxStore a(database, u"a/1"_s), b(database, u"b/1"_s);
        const ClaimedNotification first = claimed(database, rows);
        QVERIFY(*a.arm(first, lease));
        rows.advanceTime();
        const auto second = take(b);
        QVERIFY(second);
        QCOMPARE(second->ambiguousAttempts, 1);
        QCOMPARE(second->attempt, 1);
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_attempt WHERE outcome = 'lost' AND fence = 1"_s), 1);
        // The first node recovers. Its result is recorded in the notification log and changes nothing.
        QVERIFY(!*a.finish(first, {.result = DeliveryResult::Delivered, .armedAt = fromEpochMillis(5), .endedAt = fromEpochMillis(6)}));
        QCOMPARE(rows.states(), QStringList{u"claimed"_s});
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_attempt WHERE outcome = 'delivered' AND fence = 1"_s), 1);
    }

    void atMostOnceNotification_endsAsUnknown()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        OutboxStore a(database, u"a/1"_s), b(database, u"b/1"_s);
        const ClaimedNotification first = claimed(database, rows, true);
        QVERIFY(*a.arm(first, lease));
        rows.advanceTime();
        QVERIFY(!take(b));
        QCOMPARE(rows.states(), QStringList{u"unknown"_s});
        QVERIFY(*a.finish(first,
                          // the owner's late result replaces "unknown"
                          {.result = DeliveryResult::Delivered, .armedAt = fromEpochMillis(5), .endedAt = fromEpochMillis(6)}));
        QCOMPARE(rows.states(), QStringList{u"sent"_s});
    }

    void previousIncarnation_isTakenOverImmediately()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        OutboxStore previous(database, u"a/1"_s), a(database, u"a/2"_s), b(database, u"b/1"_s);
        QVERIFY(*previous.arm(claimed(database, rows), lease));
        QVERIFY(b.findOfPreviousIncarnations()->empty());
        const auto left = a.findOfPreviousIncarnations();
        QCOMPARE(left->size(), std::size_t(1));
        QVERIFY(!*b.claim(left->front()));
        QCOMPARE((*a.claim(left->front()))->ambiguousAttempts, 1);
    }

    void finish_data()
    {
        QTest::addColumn<int>("result");
        QTest::addColumn<bool>("isSentOnce");
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("doubts");
        QTest::newRow("refused") << int(DeliveryResult::NotDelivered) << false << u"queued"_s << 0;
        QTest::newRow("refused, once") << int(DeliveryResult::NotDelivered) << true << u"queued"_s << 0;
        QTest::newRow("rejected") << int(DeliveryResult::Rejected) << false << u"dead"_s << 0;
        QTest::newRow("no answer") << int(DeliveryResult::Ambiguous) << false << u"queued"_s << 1;
        QTest::newRow("no answer, once") << int(DeliveryResult::Ambiguous) << true << u"unknown"_s << 0;
    }
    void finish()
    {
        TEST_DATABASE(database);
        QFETCH(const int, result);
        QFETCH(const bool, isSentOnce);
        AlertRows rows(database);
        OutboxStore a(database, u"a/1"_s);
        const ClaimedNotification message = claimed(database, rows, isSentOnce);
        QVERIFY(*a.arm(message, lease));
        QVERIFY(*a.finish(message, {.result = static_cast<DeliveryResult>(result),
                                    .detail = u"why"_s,
                                    .armedAt = fromEpochMillis(5),
                                    .endedAt = fromEpochMillis(6)}));
        QTEST(rows.states().front(), "state");
        QTEST(static_cast<int>(rows.number(u"SELECT amb FROM alert_outbox"_s)), "doubts");
        QVERIFY(a.findDue(true)->empty()); // the notification is backing off, or is finished
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_attempt WHERE detail = 'why' AND attempt = 1"_s), 1);
    }

    void batch_omitsLostClaims()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        OutboxStore a(database, u"a/1"_s);
        const ClaimedNotification lost = claimed(database, rows);
        rows.advanceTime();
        QVERIFY(take(a)); // the same owner with a new fence
        rows.groupId = std::string(32, '0');
        const ClaimedNotification kept = claimed(database, rows);
        const OutboxStore::Owned expected{&kept};
        QVERIFY(a.armAll({&lost, &kept}, lease) == expected);
        QVERIFY(a.renewAll({&lost, &kept}, lease) == expected);
        const DeliveryReport report{.result = DeliveryResult::Delivered};
        QVERIFY(a.finishAll({{lost, report}, {kept, report}}) == expected);
        QCOMPARE(rows.number(u"SELECT COUNT(*) FROM alert_outbox WHERE state = 'claimed' AND fence = 2"_s), 1);
    }
};

QTEST_MAIN(tst_OutboxStore)
#include "tst_outboxstore.moc"
