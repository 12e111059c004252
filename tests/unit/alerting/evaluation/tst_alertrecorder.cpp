#include "alertrules.h"
#include "features/alerting/evaluation/alertgrouping.h"
#include "features/alerting/evaluation/trackedrule.h"
#include "support/testdatabase.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// What the holder of a rule's shard writes, and who is refused.
class tst_alertrecorder : public QObject
{
    Q_OBJECT

    AlertRule m_rule = loadRule();
    NotificationConfig m_config;

    static void give(Database &database, const QString &owner, qint64 epoch)
    {
        QVERIFY(database.execute(u"UPDATE alert_shard SET owner = ?, epoch = ?, lease_until = DBNOW + 15000"_s, {owner, epoch}));
    }
    static qint64 number(Database &database, const QString &sql)
    {
        return database.selectOne(sql, {}, [](const Row &row) { return row.integer(0); })->value_or(-1);
    }
    [[nodiscard]] PreparedRulePtr prepared() const { return std::make_shared<const PreparedRule>(m_rule); }
    [[nodiscard]] ShardHold holdOf(qint64 epoch) const { return {AlertGrid::of(m_rule).shard, epoch}; }

    /// A rule that this node holds, as the database has it.
    std::unique_ptr<TrackedRule> held(Database &database, qint64 evaluatedTo = 0) const
    {
        auto tracked = std::make_unique<TrackedRule>(prepared());
        tracked->hold(*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid), evaluatedTo);
        return tracked;
    }
    TrackedRule::Settled settle(TrackedRule &tracked, Database &database, const QString &owner, qint64 epoch,
                                std::vector<AlertOutcome> outcomes)
    {
        for (AlertOutcome &outcome : outcomes)
            tracked.add(tracked.rule(), std::move(outcome));
        AlertRecorder recorder(database, owner);
        return tracked.settle(holdOf(epoch), recorder, m_config, 1'000'000);
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void init()
    {
        m_rule = loadRule();
        m_config = {};
        m_config.orgId = m_rule.orgId;
        m_config.version = 1;
        m_config.root.uid = "0123456789abcdef";
        m_config.root.receiver = u"sink"_s;
        m_config.root.groupBy = {"alertname"};
        m_config.root.groupWait = 30s;
    }

    void stateThatCannotBeStored_isAnErrorOfTheRuleAndBacksOff()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        const auto at = [&](qint64 second) {
            return settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), second * 1'000, {"a"})});
        };
        const auto state = [&] { return **AlertStatesStore(database).find(m_rule.orgId, m_rule.uid); };
        const std::string route = std::exchange(m_config.root.uid, std::string("\0", 1)); // which no database takes
        QCOMPARE(at(10), TrackedRule::Settled::Failed);
        QCOMPARE(state().health, "error");
        QVERIFY(state().lastError.starts_with("The state of the rule cannot be stored: "));
        QCOMPARE(at(20), TrackedRule::Settled::Failed);
        m_config.root.uid = route;
        QCOMPARE(at(30), TrackedRule::Settled::Done); // not tried
        QCOMPARE(state().health, "error");
        QVERIFY(tracked->recordedTo() >= tracked->rule()->grid.newest(30'000)); // its shard goes on
        QCOMPARE(at(40), TrackedRule::Settled::Done);
        QCOMPARE(state().health, "ok");
        QCOMPARE(state().instances.at(0).state, AlertState::Alerting);
    }

    void error_isStoredWithoutNulAndApartFromItsReason()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        const auto state = [&] { return **AlertStatesStore(database).find(m_rule.orgId, m_rule.uid); };
        const AlertOutcome::Trouble trouble{true, "A", "prom", std::string("bad\0", 4), false, u"connection refused"_s};
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {{10'000, {}, trouble}}), TrackedRule::Settled::Done);
        QCOMPARE(state().lastError, "bad\uFFFD");
        QCOMPARE(state().errorReason, u"connection refused"_s);
        QVERIFY(database->execute(u"UPDATE alert_rule_state SET version = version + 1, last_error = 'other'"_s)); // as release 2 writes it
        QCOMPARE(state().errorReason, QString());
    }

    void firing_isWrittenWithItsGroupAndHistory()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, {"a", "b"}, {"c"})}), TrackedRule::Settled::Done);

        const auto state = AlertStatesStore(database).find(m_rule.orgId, m_rule.uid);
        QVERIFY(state && *state);
        QCOMPARE((*state)->version, 1);
        QCOMPARE((*state)->lastTick, 10'000);
        QCOMPARE((*state)->health, "ok");
        QCOMPARE((*state)->instances.size(), 2u);
        QCOMPARE((*state)->instances[0].state, AlertState::Alerting);
        QCOMPARE((*state)->instances[0].startsAt, 10'000);
        QCOMPARE((*state)->normal.labels, (std::vector{Labels{{"alertname", "High load"}, {"grafana_folder", "Ops"}, {"host", "c"}}}));
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_transition WHERE to_state = 'Alerting' AND tick = 10000"_s), 2);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group_member"_s), 2);
        QCOMPARE(number(database, u"SELECT next_flush_at FROM alert_group"_s), 40'000);
        QCOMPARE(number(database, u"SELECT grid_from FROM alert_group"_s), 40'000);
    }

    void unchangedRule_costsNoStatement()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, {"a"}, {"b"})}), TrackedRule::Settled::Done);
        const qint64 before = database->statementCount();
        for (const qint64 tick : {20'000, 30'000, 40'000, 50'000, 60'000, 70'000, 80'000, 90'000})
            QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), tick, {"a"}, {"b"})}), TrackedRule::Settled::Done);
        QCOMPARE(database->statementCount(), before);
        QCOMPARE(tracked->recordedTo(), tracked->rule()->grid.newest(90'000) + 9'999);
    }

    void newValues_areWrittenOnceAMinute()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        for (qint64 tick = 10'000; tick <= 130'000; tick += 10'000) {
            AlertOutcome outcome = found(*tracked->rule(), tick, {"a"});
            outcome.series[0].values[0].value = static_cast<double>(tick);
            QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {outcome}), TrackedRule::Settled::Done);
        }
        QCOMPARE(number(database, u"SELECT version FROM alert_rule_state"_s), 3);
        QCOMPARE((*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid))->instances[0].value,
                 "[ var='B' labels={host=a} value=130000 ]");
    }

    void oldHolder_writesNothing()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto old = held(database);
        QCOMPARE(settle(*old, database, u"a/1"_s, 1, {found(*old->rule(), 10'000, {"a"})}), TrackedRule::Settled::Done);

        give(database, u"b/1"_s, 2); // a was frozen meanwhile
        const auto next = held(database);
        QCOMPARE(settle(*next, database, u"b/1"_s, 2, {found(*next->rule(), 20'000, {"a"}, {"b"})}), TrackedRule::Settled::Done);

        QCOMPARE(settle(*old, database, u"a/1"_s, 1, {found(*old->rule(), 30'000, {}, {"a"})}), TrackedRule::Settled::Fenced);
        QVERIFY(!old->isHeld());
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_transition"_s), 1);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_instance WHERE state = 'Alerting'"_s), 1);
        QCOMPARE(settle(*next, database, u"b/1"_s, 2, {found(*next->rule(), 30'000, {}, {"a"})}), TrackedRule::Settled::Done);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_instance WHERE state = 'Normal'"_s), 1);
    }

    void newHolder_recordsWhatItKeptTickByTick()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        m_rule.pendingFor = 20s;
        const auto old = held(database);
        QCOMPARE(settle(*old, database, u"a/1"_s, 1, {found(*old->rule(), 10'000, {"a"})}), TrackedRule::Settled::Done);

        TrackedRule standby(prepared());
        for (const qint64 tick : {10'000, 20'000, 30'000})
            standby.add(standby.rule(), found(*standby.rule(), tick, {"a"}));
        standby.add(standby.rule(), found(*standby.rule(), 40'000, {}, {"a"}));
        give(database, u"b/1"_s, 2);
        standby.hold(*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid), 12'000);
        QCOMPARE(settle(standby, database, u"b/1"_s, 2, {}), TrackedRule::Settled::Done);
        const auto history = database->select(u"SELECT tick, to_state FROM alert_transition ORDER BY tick"_s, {},
                                              [](const Row &row) { return u"%1 %2"_s.arg(row.integer(0)).arg(row.text(1)); });
        QCOMPARE(*history, (std::vector{u"10000 Pending"_s, u"30000 Alerting"_s, u"40000 Normal"_s}));
    }

    void olderPolicies_areRefused()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        m_config.version = 7;
        const auto tracked = held(database);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, {"a"})}), TrackedRule::Settled::Done);
        m_config.version = 6;
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 20'000, {}, {"a"})}), TrackedRule::Settled::Fenced);
    }

    void newPolicies_moveMembersToTheirNewGroups()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, {"a", "b"})}), TrackedRule::Settled::Done);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group"_s), 1);
        m_config.version = 2;
        m_config.root.groupBy = {"host"};
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 20'000, {"a", "b"})}), TrackedRule::Settled::Done);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group"_s), 3);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group_member"_s), 2);
        QCOMPARE(number(database, u"SELECT COUNT(DISTINCT group_id) FROM alert_group_member"_s), 2);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_transition"_s), 2); // nothing happened to the alerts
    }

    void group_thatIsScheduledKeepsItsGridAndAnIdleOneWakes()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, {"a"})}), TrackedRule::Settled::Done);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 20'000, {"a", "b"})}), TrackedRule::Settled::Done);
        QCOMPARE(number(database, u"SELECT next_flush_at FROM alert_group"_s), 40'000);
        QVERIFY(database->execute(u"UPDATE alert_group SET next_flush_at = ?"_s, {AlertGrouping::idle}));
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 50'000, {"a"}, {"b"})}), TrackedRule::Settled::Done);
        QCOMPARE(number(database, u"SELECT next_flush_at FROM alert_group"_s), 80'000);
        QCOMPARE(number(database, u"SELECT grid_from FROM alert_group"_s), 80'000);
    }

    void pausedRule_endsWithItsReason()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, {"a"})}), TrackedRule::Settled::Done);
        m_rule.isPaused = true;
        m_rule.version = 2;
        tracked->change(prepared());
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {}), TrackedRule::Settled::Done);
        const auto state = AlertStatesStore(database).find(m_rule.orgId, m_rule.uid);
        QCOMPARE((*state)->instances[0].reason, "Paused");
        QCOMPARE((*state)->instances[0].state, AlertState::Normal);
        QCOMPARE((*state)->instances[0].resolvedAt, 1'000'000);
    }

    void manyInstances_areWrittenInBatches()
    {
        TEST_DATABASE(database);
        give(database, u"a/1"_s, 1);
        std::vector<std::string> hosts;
        for (int i = 0; i < 250; ++i)
            hosts.push_back("host-" + std::to_string(i));
        const auto tracked = held(database);
        const qint64 before = database->statementCount();
        QCOMPARE(settle(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), 10'000, hosts)}), TrackedRule::Settled::Done);
        QVERIFY2(database->statementCount() - before <= 16, qPrintable(QString::number(database->statementCount() - before)));
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_instance"_s), 250);
    }
};

QTEST_GUILESS_MAIN(tst_alertrecorder)
#include "tst_alertrecorder.moc"
