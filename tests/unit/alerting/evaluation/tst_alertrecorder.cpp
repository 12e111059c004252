#include "alertrules.h"
#include "features/alerting/evaluation/alertgrouping.h"
#include "features/alerting/evaluation/trackedrule.h"
#include "features/alerting/evaluation/unrecordedmetrics.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "persist.h"
#include "support/testdatabase.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// What the owner of a rule's shard writes, and which writers are rejected.
class tst_alertrecorder : public QObject
{
    Q_OBJECT

    AlertRule m_rule = loadRule();
    NotificationConfig m_config;

    static void release(Database &database, const QString &owner, qint64 epoch)
    {
        QVERIFY(database.execute(u"UPDATE alert_shard SET owner = ?, epoch = ?, lease_until = DBNOW + 15000"_s, {owner, epoch}));
    }
    static qint64 number(Database &database, const QString &sql)
    {
        return database.selectOne(sql, {}, [](const Row &row) { return row.integer(0); })->value_or(-1);
    }
    [[nodiscard]] PreparedRulePtr prepared() const { return std::make_shared<const PreparedRule>(m_rule); }

    /// A rule that this node owns, with its stored state.
    std::unique_ptr<TrackedRule> held(Database &database, TimePoint evaluatedTo = {}) const
    {
        auto tracked = std::make_unique<TrackedRule>(prepared());
        tracked->acquire(*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid), evaluatedTo);
        return tracked;
    }
    Persisted persistResults(TrackedRule &tracked, Database &database, const QString &owner, qint64 epoch,
                             std::vector<AlertOutcome> outcomes, TimePoint now = fromEpochMillis(1'000'000))
    {
        for (AlertOutcome &outcome : outcomes)
            tracked.add(tracked.rule(), std::move(outcome));
        return persist(tracked, {database, owner}, epoch, m_config, now);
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
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        const auto at = [&](qint64 second) {
            const TimePoint now(second * 1s);
            return persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), now, {"a"})}, now);
        };
        const auto state = [&] { return **AlertStatesStore(database).find(m_rule.orgId, m_rule.uid); };
        const std::string route = std::exchange(m_config.root.uid, std::string("\0", 1)); // no database accepts this value
        QCOMPARE(at(10), Persisted::Failed);
        QCOMPARE(state().health, "error");
        QVERIFY(state().lastError.starts_with("Failed to store the rule's state: "));
        QCOMPARE(at(20), Persisted::Failed);
        m_config.root.uid = route;
        QCOMPARE(at(30), Persisted::Done); // no attempt is made
        QCOMPARE(state().health, "error");
        QVERIFY(tracked->recordedTo() >= tracked->rule()->schedule.newest(fromEpochMillis(30'000))); // the shard still advances
        QCOMPARE(at(40), Persisted::Done);
        QCOMPARE(state().health, "ok");
        QCOMPARE(state().instances.at(0).state, AlertState::Alerting);
    }

    void gapOfARecordingRule_isKnownAfterARestartAndFollowsOffsets()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        m_rule.otherSettings = R"({"record":{"metric":"recorded","from":"B"}})";
        QVERIFY(AlertRulesStore(database).insert(m_rule, 1, u"admin"_s));
        const auto tracked = held(database);
        const TimePoint recovery = fromEpochMillis(20'000);
        for (const AlertOutcome &outcome : {notEvaluated(recovery - 10s, Error{}), AlertOutcome{recovery}})
            QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {outcome}), Persisted::Done);
        UnrecordedMetrics restarted;
        for (const Millis later : {1s, 9s})
            QVERIFY(restarted.update(database, recovery + later, 1, [] { return Result<void>(); }));
        const auto read = [&](const std::string &expression, Millis later) {
            AlertRule reader = loadRule();
            reader.data[0].model = "{\"expr\":\"" + expression + "\"}"; // moc misreads raw strings
            AlertOutcome outcome{.tick = recovery + later, .notices = u"other"_s};
            restarted.protect(PreparedRule(reader), outcome);
            return outcome;
        };
        QVERIFY(read("recorded", 10s).notices.startsWith(u"other; Its alerts are not resolved"));
        QVERIFY(read("recorded", 10s).keepsAlerts && !read("recorded", 20s).keepsAlerts);
        for (const char *expression : {"recorded offset 1h", "max_over_time((recorded offset 50m)[1m:] OFFSET 10m)"})
            QVERIFY(!read(expression, 30min).keepsAlerts && read(expression, 1h).keepsAlerts && !read(expression, 61min).keepsAlerts);
    }

    void error_isStoredWithoutNulAndSeparatelyFromItsReason()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        const auto state = [&] { return **AlertStatesStore(database).find(m_rule.orgId, m_rule.uid); };
        const AlertOutcome::EvaluationError error{true, "A", "prom", QString::fromUtf8("bad\0", 4), false, u"connection refused"_s};
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {{fromEpochMillis(10'000), {}, error}}), Persisted::Done);
        QCOMPARE(state().lastError, "bad\uFFFD");
        QCOMPARE(state().errorReason, u"connection refused"_s);
        QVERIFY(database->execute(u"UPDATE alert_rule_state SET version = version + 1, last_error = 'other'"_s)); // as release 2 writes it
        QCOMPARE(state().errorReason, QString());
    }

    void firing_isWrittenWithItsGroupAndHistory()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), {"a", "b"}, {"c"})}),
                 Persisted::Done);

        const auto state = AlertStatesStore(database).find(m_rule.orgId, m_rule.uid);
        QVERIFY(state && *state);
        QCOMPARE((*state)->version, 1);
        QCOMPARE((*state)->lastTick, fromEpochMillis(10'000));
        QCOMPARE((*state)->health, "ok");
        QCOMPARE((*state)->instances.size(), 2u);
        QCOMPARE((*state)->instances[0].state, AlertState::Alerting);
        QCOMPARE((*state)->instances[0].startsAt, fromEpochMillis(10'000));
        QCOMPARE((*state)->normal.labels, (std::vector{Labels{{"alertname", "High load"}, {"grafana_folder", "Ops"}, {"host", "c"}}}));
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_transition WHERE to_state = 'Alerting' AND tick = 10000"_s), 2);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group_member"_s), 2);
        QCOMPARE(number(database, u"SELECT next_flush_at FROM alert_group"_s), 40'000);
        QCOMPARE(number(database, u"SELECT grid_from FROM alert_group"_s), 40'000);
    }

    void unchangedRule_costsNoStatement()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), {"a"}, {"b"})}),
                 Persisted::Done);
        const qint64 before = database->statementCount();
        for (const qint64 tick : {20'000, 30'000, 40'000, 50'000, 60'000, 70'000, 80'000, 90'000})
            QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(tick), {"a"}, {"b"})}),
                     Persisted::Done);
        QCOMPARE(database->statementCount(), before);
        QCOMPARE(tracked->recordedTo(), tracked->rule()->schedule.newest(fromEpochMillis(90'000)) + Millis(9'999));
    }

    void newValues_areWrittenOnceAMinute()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        for (qint64 tick = 10'000; tick <= 130'000; tick += 10'000) {
            AlertOutcome outcome = found(*tracked->rule(), fromEpochMillis(tick), {"a"});
            outcome.series[0].values[0].value = static_cast<double>(tick);
            QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {outcome}), Persisted::Done);
        }
        QCOMPARE(number(database, u"SELECT version FROM alert_rule_state"_s), 3);
        QCOMPARE((*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid))->instances[0].value,
                 "[ var='B' labels={host=a} value=130000 ]");
    }

    void formerOwner_writesNothing()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto old = held(database);
        QCOMPARE(persistResults(*old, database, u"a/1"_s, 1, {found(*old->rule(), fromEpochMillis(10'000), {"a"})}), Persisted::Done);

        release(database, u"b/1"_s, 2); // a was frozen meanwhile
        const auto next = held(database);
        QCOMPARE(persistResults(*next, database, u"b/1"_s, 2, {found(*next->rule(), fromEpochMillis(20'000), {"a"}, {"b"})}),
                 Persisted::Done);

        QCOMPARE(persistResults(*old, database, u"a/1"_s, 1, {found(*old->rule(), fromEpochMillis(30'000), {}, {"a"})}), Persisted::Fenced);
        QVERIFY(!old->isHeld());
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_transition"_s), 1);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_instance WHERE state = 'Alerting'"_s), 1);
        QCOMPARE(persistResults(*next, database, u"b/1"_s, 2, {found(*next->rule(), fromEpochMillis(30'000), {}, {"a"})}), Persisted::Done);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_instance WHERE state = 'Normal'"_s), 1);
    }

    void newOwner_recordsItsBufferedResultsTickByTick()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        m_rule.pendingFor = 20s;
        const auto old = held(database);
        QCOMPARE(persistResults(*old, database, u"a/1"_s, 1, {found(*old->rule(), fromEpochMillis(10'000), {"a"})}), Persisted::Done);

        TrackedRule standby(prepared());
        for (const qint64 tick : {10'000, 20'000, 30'000})
            standby.add(standby.rule(), found(*standby.rule(), fromEpochMillis(tick), {"a"}));
        standby.add(standby.rule(), found(*standby.rule(), fromEpochMillis(40'000), {}, {"a"}));
        release(database, u"b/1"_s, 2);
        standby.acquire(*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid), fromEpochMillis(12'000));
        QCOMPARE(persistResults(standby, database, u"b/1"_s, 2, {}), Persisted::Done);
        const auto history = database->select(u"SELECT tick, to_state FROM alert_transition ORDER BY tick"_s, {},
                                              [](const Row &row) { return u"%1 %2"_s.arg(row.integer(0)).arg(row.text(1)); });
        QCOMPARE(*history, (std::vector{u"10000 Pending"_s, u"30000 Alerting"_s, u"40000 Normal"_s}));
    }

    void olderPolicies_areRejected()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        m_config.version = 7;
        const auto tracked = held(database);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), {"a"})}),
                 Persisted::Done);
        m_config.version = 6;
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(20'000), {}, {"a"})}),
                 Persisted::Fenced);
    }

    void newPolicies_moveMembersToTheirNewGroups()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), {"a", "b"})}),
                 Persisted::Done);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group"_s), 1);
        m_config.version = 2;
        m_config.root.groupBy = {"host"};
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(20'000), {"a", "b"})}),
                 Persisted::Done);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group"_s), 3);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_group_member"_s), 2);
        QCOMPARE(number(database, u"SELECT COUNT(DISTINCT group_id) FROM alert_group_member"_s), 2);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_transition"_s), 2); // the alerts did not change state
    }

    void scheduledGroup_keepsItsScheduleAndAnIdleOneWakes()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), {"a"})}),
                 Persisted::Done);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(20'000), {"a", "b"})}),
                 Persisted::Done);
        QCOMPARE(number(database, u"SELECT next_flush_at FROM alert_group"_s), 40'000);
        QVERIFY(database->execute(u"UPDATE alert_group SET next_flush_at = ?"_s, {epochMillisOf(AlertGrouping::idle)}));
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(50'000), {"a"}, {"b"})}),
                 Persisted::Done);
        QCOMPARE(number(database, u"SELECT next_flush_at FROM alert_group"_s), 80'000);
        QCOMPARE(number(database, u"SELECT grid_from FROM alert_group"_s), 80'000);
    }

    void pausedRule_resolvesWithItsReason()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        const auto tracked = held(database);
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), {"a"})}),
                 Persisted::Done);
        m_rule.isPaused = true;
        m_rule.version = 2;
        tracked->change(prepared());
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {}), Persisted::Done);
        const auto state = AlertStatesStore(database).find(m_rule.orgId, m_rule.uid);
        QCOMPARE((*state)->instances[0].reason, "Paused");
        QCOMPARE((*state)->instances[0].state, AlertState::Normal);
        QCOMPARE((*state)->instances[0].resolvedAt, fromEpochMillis(1'000'000));
    }

    void manyInstances_areWrittenInBatches()
    {
        TEST_DATABASE(database);
        release(database, u"a/1"_s, 1);
        std::vector<std::string> hosts;
        for (int i = 0; i < 250; ++i)
            hosts.push_back("host-" + std::to_string(i));
        const auto tracked = held(database);
        const qint64 before = database->statementCount();
        QCOMPARE(persistResults(*tracked, database, u"a/1"_s, 1, {found(*tracked->rule(), fromEpochMillis(10'000), hosts)}),
                 Persisted::Done);
        QVERIFY2(database->statementCount() - before <= 16, qPrintable(QString::number(database->statementCount() - before)));
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM alert_instance"_s), 250);
    }
};

QTEST_GUILESS_MAIN(tst_alertrecorder)
#include "tst_alertrecorder.moc"
