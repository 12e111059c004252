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

    void settle_endsTheDoubtOnce()
    {
        TEST_DATABASE(database);
        AlertRows rows(database);
        const QString nkey = QString::fromStdString(claimed(database, rows).nkey);
        MessageLedger ledger(database);
        QVERIFY(!*ledger.settle(OrgId{1}, nkey, true, u"ada"_s));
        QVERIFY(database->execute(u"UPDATE alert_outbox SET state = 'unknown'"_s));
        const auto settled = ledger.settle(OrgId{1}, nkey, false, u"ada"_s);
        QVERIFY2(settled && *settled, qPrintable(database->lastDriverText()));
        QCOMPARE(rows.states(), QStringList{u"queued"_s});
        const auto attempts = ledger.attempts(nkey);
        QCOMPARE(attempts->front().outcome, u"settled"_s);
        QVERIFY(attempts->front().detail.contains(u"ada"_s));
        const QStringList sentences = explain(**ledger.find(OrgId{1}, nkey), *attempts);
        QVERIFY2(sentences.join(u' ').contains(u"Node node-a decided it"_s), qPrintable(sentences.join(u'\n')));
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
