#include "alertrows.h"

#include <random>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::AlertRows;

/// Three nodes flush and send while they crash at any step or freeze, and while receivers fail. After the faults stop, the receiver's state
/// must be correct, and the notification log must explain every duplicate.
class tst_DeliveryFaults : public QObject
{
    Q_OBJECT

    /// Receives the notifications. Ignores an older one that arrives late.
    struct Receiver
    {
        void take(const ClaimedNotification &message)
        {
            ++copies[message.idempotencyKey];
            if (message.seq < seq)
                return;
            seq = message.seq;
            const auto document = JsonDocument::parse(message.payload);
            for (const JsonValue &alert : document->root()["alerts"].elements())
                fires[std::string(alert["labels"]["host"].string())] = alert["status"].string() == "firing";
        }
        std::map<std::string, int> copies;
        std::map<std::string, bool> fires;
        qint64 seq = 0;
    };
    struct Node
    {
        Node(Database &database, AlertRows &rows, QString name)
            : owner(std::move(name)), flusher(database, rows.node(owner)), outbox(database, owner)
        {}
        QString owner;
        GroupFlusher flusher;
        OutboxStore outbox;
        std::vector<ClaimedNotification> claimed, armed;
    };

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void afterFaults_theReceiverHasTheCurrentState()
    {
        TEST_DATABASE(database);
        const unsigned seeds = database.kind() == DatabaseKind::Sqlite ? 12 : 4;
        for (unsigned seed = 1; seed <= seeds; ++seed) {
            std::mt19937 random(seed);
            const auto chance = [&](unsigned one) { return random() % one == 0; };
            for (const QString &table : {u"alert_group"_s, u"alert_group_member"_s, u"alert_told"_s, u"alert_outbox"_s, u"alert_attempt"_s,
                                         u"alert_instance"_s, u"alert_message_rule"_s})
                QVERIFY(database->run(u"DELETE FROM "_s + table));
            AlertRows rows(database);
            Receiver receiver;
            std::map<std::string, bool> truth;
            std::vector<std::unique_ptr<Node>> nodes;
            for (const QString &name : {u"a/1"_s, u"b/1"_s, u"c/1"_s})
                nodes.push_back(std::make_unique<Node>(database, rows, name));
            for (int step = 0; step < 160; ++step) {
                const bool isQuiet = step >= 110;
                if (!isQuiet && chance(3)) {
                    const std::string host(1, static_cast<char>('a' + random() % 4));
                    truth[host] = chance(2);
                    rows.set(host, truth[host] ? AlertState::Alerting : AlertState::Normal);
                }
                if (isQuiet || chance(3))
                    rows.advanceTime();
                Node &node = *nodes[random() % nodes.size()];
                if (!isQuiet && chance(8)) { // the node crashes with all its claims
                    node.claimed.clear();
                    node.armed.clear();
                }
                go(node, rows, receiver, [&](unsigned one) { return !isQuiet && chance(one); });
                if (QTest::currentTestFailed())
                    return;
            }
            for (const auto &[host, fires] : truth)
                QVERIFY2(receiver.fires[host] == fires, qPrintable(u"seed %1, host %2"_s.arg(seed).arg(QString::fromStdString(host))));
            for (const auto &[idempotencyKey, copies] : receiver.copies) {
                const auto ambiguousAttempts =
                    database->selectOne(u"SELECT amb FROM alert_outbox WHERE nkey = ?"_s, {SqlValue::text(idempotencyKey)},
                                        [](const Row &row) { return row.integer(0); });
                QVERIFY2(copies <= 1 + **ambiguousAttempts, qPrintable(u"seed %1: %2 copies"_s.arg(seed).arg(copies)));
            }
        }
    }

private:
    /// Runs the node's next step. @p fails decides whether a fault occurs.
    static void go(Node &node, AlertRows &rows, Receiver &receiver, const std::function<bool(unsigned)> &fails)
    {
        const auto flushed = node.flusher.flush(rows.groupId);
        QVERIFY2(flushed, qPrintable(flushed ? UserText() : flushed.error().detail));
        if (*flushed)
            node.claimed.insert(node.claimed.end(), (*flushed)->messages.begin(), (*flushed)->messages.end());
        const auto due = node.outbox.findDue(true);
        for (const PendingNotification &waiting : *due) {
            if (const auto claimed = node.outbox.claim(waiting); *claimed)
                node.claimed.push_back(**claimed);
        }
        if (fails(3))
            return; // the node freezes and keeps its claims
        for (const ClaimedNotification &message : std::exchange(node.claimed, {})) {
            if (fails(6))
                QVERIFY(node.outbox.finish(message, {.result = DeliveryResult::NotDelivered, .endedAt = fromEpochMillis(1)}));
            else if (*node.outbox.arm(message, Millis(38'000)))
                node.armed.push_back(message);
        }
        if (fails(4))
            return;
        for (const ClaimedNotification &message : std::exchange(node.armed, {})) {
            const bool isLost = fails(6), isAmbiguous = fails(4);
            if (!isLost)
                receiver.take(message);
            if (!isAmbiguous || isLost)
                QVERIFY(node.outbox.finish(message, {.result = isLost ? DeliveryResult::Ambiguous : DeliveryResult::Delivered,
                                                     .armedAt = fromEpochMillis(1),
                                                     .endedAt = fromEpochMillis(1)}));
        }
    }
};

QTEST_MAIN(tst_DeliveryFaults)
#include "tst_deliveryfaults.moc"
