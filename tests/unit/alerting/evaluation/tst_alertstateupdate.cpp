#include "alertrules.h"

#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace std::chrono_literals;

/// The state machine of a rule that is evaluated every ten seconds.
class tst_AlertStateUpdate : public QObject
{
    Q_OBJECT

    AlertRule m_rule;
    AlertInstances m_instances;

    AlertStateUpdate follow(AlertStateUpdate update)
    {
        m_instances = update.instances;
        return update;
    }
    /// The evaluation at @p second finds these hosts firing.
    AlertStateUpdate at(qint64 second, const std::vector<std::string> &firing, const std::vector<std::string> &quiet = {})
    {
        const PreparedRule rule(m_rule);
        return follow(advance(rule, m_instances, found(rule, fromEpochMillis(second * 1'000), firing, quiet)));
    }
    AlertStateUpdate without(const AlertOutcome &outcome) { return follow(advance(PreparedRule(m_rule), m_instances, outcome)); }

    const AlertInstance *instanceOf(const std::string &label, const std::string &value) const
    {
        for (const auto &[hash, one] : m_instances) {
            if (const auto found = one.labels.find(label); found != one.labels.end() && found->second == value)
                return &one;
        }
        return nullptr;
    }
    std::string stateOf(const std::string &host) const
    {
        const AlertInstance *one = instanceOf("host", host);
        return one ? nameOf(one->state).toStdString() : "gone";
    }

private Q_SLOTS:
    void init()
    {
        m_rule = loadRule();
        m_instances.clear();
    }

    void withoutFor_firesAndResolvesImmediately()
    {
        AlertStateUpdate update = at(10, {"a"}, {"b"});
        QCOMPARE(stateOf("a"), "Alerting");
        QCOMPARE(stateOf("b"), "Normal");
        QCOMPARE(update.transitions.size(), 1u);
        QCOMPARE(instanceOf("host", "a")->startsAt, fromEpochMillis(10'000));
        QVERIFY(at(20, {"a"}, {"b"}).transitions.empty());

        update = at(30, {}, {"a", "b"});
        QCOMPARE(stateOf("a"), "Normal");
        QCOMPARE(update.transitions.size(), 1u);
        QCOMPARE(instanceOf("host", "a")->resolvedAt, fromEpochMillis(30'000));
        QCOMPARE(instanceOf("host", "a")->startsAt, fromEpochMillis(10'000));
    }

    void withFor_isPendingUntilTheTimeHasPassed()
    {
        m_rule.pendingFor = 20s;
        at(10, {"a"});
        QCOMPARE(stateOf("a"), "Pending");
        at(20, {"a"});
        QCOMPARE(stateOf("a"), "Pending");
        at(30, {"a"});
        QCOMPARE(stateOf("a"), "Alerting");
        QCOMPARE(instanceOf("host", "a")->startsAt, fromEpochMillis(30'000));
    }

    void withFor_restartsAfterANormalEvaluation()
    {
        m_rule.pendingFor = 20s;
        at(10, {"a"});
        const AlertStateUpdate quiet = at(20, {}, {"a"});
        QCOMPARE(stateOf("a"), "Normal");
        QVERIFY(!instanceOf("host", "a")->resolvedAt); // no notification was sent
        QCOMPARE(quiet.transitions.size(), 1u);
        at(30, {"a"});
        at(40, {"a"});
        QCOMPARE(stateOf("a"), "Pending");
    }

    void missedEvaluations_neitherStartNorEndTheTimer()
    {
        m_rule.pendingFor = 60s;
        at(10, {"a"});
        at(70, {"a"});
        QCOMPARE(stateOf("a"), "Alerting");
    }

    void keepFiring_recoversForAWhile()
    {
        m_rule.keepFiringFor = 20s;
        at(10, {"a"});
        at(20, {}, {"a"});
        QCOMPARE(stateOf("a"), "Recovering");
        QVERIFY(instanceOf("host", "a")->isFiring());
        at(30, {"a"});
        QCOMPARE(stateOf("a"), "Alerting");
        QCOMPARE(instanceOf("host", "a")->startsAt, fromEpochMillis(10'000));
        at(40, {}, {"a"});
        at(50, {}, {"a"});
        QCOMPARE(stateOf("a"), "Recovering");
        at(60, {}, {"a"});
        QCOMPARE(stateOf("a"), "Normal");
    }

    void missingSeries_resolvesAfterTwoIntervals()
    {
        at(10, {"a", "b"});
        at(20, {"b"});
        QCOMPARE(stateOf("a"), "Alerting");
        at(30, {"b"});
        QCOMPARE(stateOf("a"), "Normal");
        QCOMPARE(instanceOf("host", "a")->reason, "MissingSeries");
        at(40, {"b"});
        QCOMPARE(stateOf("a"), "gone");
    }

    void noData_isAnAlertOfItsOwn()
    {
        at(10, {"a"});
        AlertStateUpdate update = without(foundNoData(fromEpochMillis(20'000)));
        QCOMPARE(update.health, "nodata");
        const AlertInstance *own = instanceOf("alertname", "DatasourceNoData");
        QVERIFY(own);
        QCOMPARE(own->state, AlertState::NoData);
        QCOMPARE(own->labels.at("rulename"), "High load");
        QCOMPARE(own->labels.at("datasource_uid"), "prom");
        QCOMPARE(own->labels.at("ref_id"), "A");
        QCOMPARE(stateOf("a"), "Alerting");

        update = at(30, {"a"}); // there is data again
        QCOMPARE(update.health, "ok");
        QCOMPARE(instanceOf("alertname", "DatasourceNoData")->state, AlertState::Normal);
        QCOMPARE(stateOf("a"), "Alerting");
    }

    void seriesWithoutAValue_isAnAlertDatasourceNoData()
    {
        at(10, {"a"});
        AlertOutcome outcome = found(PreparedRule(m_rule), fromEpochMillis(20'000), {"a"});
        outcome.series[0].condition = AlertOutcome::Condition::NoData;
        without(outcome);
        QCOMPARE(instanceOf("alertname", "High load")->state, AlertState::Normal);
        const AlertInstance *own = instanceOf("alertname", "DatasourceNoData");
        QCOMPARE(own->state, AlertState::NoData);
        QCOMPARE(own->labels,
                 (Labels{{"alertname", "DatasourceNoData"}, {"grafana_folder", "Ops"}, {"host", "a"}, {"rulename", "High load"}}));
        at(30, {}, {"a"});
        QCOMPARE(instanceOf("alertname", "DatasourceNoData")->state, AlertState::Normal);
    }

    void noDataAndErrors_shareThePendingPeriod()
    {
        m_rule.pendingFor = 20s;
        without(foundNoData(fromEpochMillis(10'000)));
        at(20, {}, {"a"});
        without(foundError(fromEpochMillis(30'000)));
        without(foundNoData(fromEpochMillis(40'000)));
        QVERIFY(std::ranges::none_of(m_instances, [](const auto &each) { return each.second.isFiring() || each.second.resolvedAt; }));
        without(foundError(fromEpochMillis(50'000)));
        QCOMPARE(instanceOf("alertname", "DatasourceError")->state, AlertState::Error);
    }

    void seriesThatLosesItsValue_keepsItsPendingPeriod()
    {
        m_rule.pendingFor = 20s;
        at(10, {"a"});
        AlertOutcome outcome = found(PreparedRule(m_rule), fromEpochMillis(20'000), {"a"});
        outcome.series[0].condition = AlertOutcome::Condition::NoData;
        without(outcome);
        QVERIFY(std::ranges::none_of(m_instances, [](const auto &each) { return each.second.isFiring(); }));
        at(30, {"a"});
        QCOMPARE(instanceOf("alertname", "High load")->state, AlertState::Alerting);
    }

    void stateReason_isAnAnnotationWhileItApplies()
    {
        const auto reasonOf = [this](const std::string &host) {
            Labels annotations = instanceOf("host", host)->annotations;
            return annotations["grafana_state_reason"];
        };
        m_rule.execErrState = ExecErrState::KeepLast;
        at(10, {"a", "b", "c"});
        without(foundError(fromEpochMillis(20'000)));
        QCOMPARE(reasonOf("a"), "Error, KeepLast");
        at(40, {"c"}, {"b"});
        QCOMPARE(reasonOf("a"), "MissingSeries");
        QCOMPARE(reasonOf("b") + reasonOf("c"), "");
        follow(resolveAll(m_instances, fromEpochMillis(45'000), "Paused"));
        QCOMPARE(reasonOf("c"), "Paused");
    }

    void annotationsOverTheMemoryBudget_areAnErrorOfTheRule()
    {
        m_rule.annotations = {{"summary", std::string(60'000, 'x')}};
        MemoryBudget::setLimits({.each = 1u << 20});
        const AlertStateUpdate few = at(10, {"a"}), many = at(20, {"a", "b", "c", "d"});
        MemoryBudget::setLimits({});
        QCOMPARE(few.health, "ok");
        QVERIFY(many.error.starts_with("annotations: The request needs more than 1 MiB of memory"));
        QCOMPARE(stateOf("a") + ' ' + stateOf("b"), "Alerting gone");
    }

    void error_keepsTheExistingStates()
    {
        at(10, {"a"});
        for (const qint64 second : {20, 30, 40, 50}) {
            const AlertStateUpdate update = without(foundError(fromEpochMillis(second * 1'000)));
            QCOMPARE(update.health, "error");
            QCOMPARE(update.error, "query A: refused");
        }
        QCOMPARE(stateOf("a"), "Alerting");
        QCOMPARE(instanceOf("alertname", "DatasourceError")->state, AlertState::Error);
        QVERIFY(at(60, {"a"}).transitions.size() == 1);
        QCOMPARE(instanceOf("alertname", "DatasourceError")->state, AlertState::Normal);
    }

    void noDataAsAlerting_makesAllInstancesFire()
    {
        m_rule.noDataState = NoDataState::Alerting;
        m_rule.pendingFor = 10s;
        at(10, {}, {"a", "b"});
        without(foundNoData(fromEpochMillis(20'000)));
        QCOMPARE(stateOf("a"), "Pending");
        without(foundNoData(fromEpochMillis(30'000)));
        QCOMPARE(stateOf("a"), "Alerting");
        QCOMPARE(instanceOf("host", "b")->reason, "NoData");
        QVERIFY(!instanceOf("alertname", "DatasourceNoData"));
    }

    void noDataAsAlerting_firesWithoutAnyInstance()
    {
        m_rule.noDataState = NoDataState::Alerting;
        without(foundNoData(fromEpochMillis(10'000)));
        QCOMPARE(instanceOf("alertname", "High load")->state, AlertState::Alerting);
    }

    void errorAsOk_resolves()
    {
        m_rule.execErrState = ExecErrState::Ok;
        at(10, {"a"});
        without(foundError(fromEpochMillis(20'000)));
        QCOMPARE(stateOf("a"), "Normal");
    }

    void keepLast_keepsTheStateAndARunningTimer()
    {
        m_rule.execErrState = ExecErrState::KeepLast;
        m_rule.pendingFor = 20s;
        at(10, {"a"}, {"b"});
        without(foundError(fromEpochMillis(20'000)));
        QCOMPARE(stateOf("a"), "Pending");
        without(foundError(fromEpochMillis(30'000)));
        QCOMPARE(stateOf("a"), "Alerting");
        QCOMPARE(stateOf("b"), "Normal");
        without(foundError(fromEpochMillis(90'000)));
        QCOMPARE(stateOf("a"), "Alerting");
    }

    void changedRule_keepsFiringWithTheSameStartTime()
    {
        at(10, {"a", "b"});
        const PreparedRule rule(m_rule);
        const AlertStateUpdate update = follow(advanceChanged(rule, m_instances, found(rule, fromEpochMillis(20'000), {"a"}, {"b"})));
        QCOMPARE(instanceOf("host", "a")->startsAt, fromEpochMillis(10'000));
        QCOMPARE(update.transitions.size(), 1u); // only b
        QCOMPARE(instanceOf("host", "b")->state, AlertState::Normal);
        QCOMPARE(instanceOf("host", "b")->reason, "Updated");
        QCOMPARE(instanceOf("host", "b")->resolvedAt, fromEpochMillis(20'000));
    }

    void changedRule_endsTheAlertsWithItsFormerLabels_onceItsQuerySucceeds()
    {
        at(10, {"a"});
        const std::string former = instanceOf("host", "a")->labelsHash;
        m_rule.labels["owner"] = "storage";
        const PreparedRule rule(m_rule);
        follow(advanceChanged(rule, m_instances, foundError(fromEpochMillis(20'000))));
        QCOMPARE(m_instances.at(former).state, AlertState::Alerting);
        const TimePoint tick = fromEpochMillis(30'000);
        follow(mdash::advance(rule, m_instances, found(rule, tick, {"a"})));
        QCOMPARE(m_instances.at(former).reason, "Updated");
        QCOMPARE(m_instances.at(former).resolvedAt, tick);
    }

    void changedLabels_endNoAlertWhileNoSuccessorCanBegin()
    {
        for (const bool isIncomplete : {false, true}) {
            init();
            at(10, {"a"});
            m_rule.labels["owner"] = "storage";
            m_rule.execErrState = isIncomplete ? ExecErrState::Error : ExecErrState::KeepLast;
            AlertOutcome failed = foundError(fromEpochMillis(20'000));
            failed.error->isIncomplete = isIncomplete;
            follow(advanceChanged(PreparedRule(m_rule), m_instances, failed));
            QCOMPARE(instanceOf("host", "a")->state, AlertState::Alerting);
        }
    }

    void anAlertThatHasLostALabel_waitsForItsSuccessor_alsoAfterAFailure()
    {
        m_rule.labels["owner"] = "storage";
        at(10, {"a"});
        const std::string earlier = instanceOf("host", "a")->labelsHash;
        m_rule.labels.erase("owner");
        m_rule.pendingFor = 1min;
        m_rule.execErrState = ExecErrState::KeepLast;
        m_rule.updatedAt = fromEpochMillis(15'000);
        follow(advanceChanged(PreparedRule(m_rule), m_instances, foundError(fromEpochMillis(20'000))));
        for (qint64 second = 30; second < 90; second += 10) {
            at(second, {"a"});
            QCOMPARE(m_instances.at(earlier).state, AlertState::Alerting);
        }
        at(90, {"a"});
        QCOMPARE(m_instances.at(earlier).state, AlertState::Normal);
        QCOMPARE(m_instances.at(earlier).reason, "Updated");
    }

    void aMovedAlert_waitsForItsSuccessor_throughFurtherEdits()
    {
        at(10, {"a"});
        const std::string earlier = instanceOf("host", "a")->labelsHash;
        m_rule.title = QStringLiteral("Renamed");
        m_rule.pendingFor = 1min;
        m_rule.noDataState = NoDataState::KeepLast;
        follow(advanceChanged(PreparedRule(m_rule), m_instances, foundNoData(fromEpochMillis(20'000))));
        at(30, {"a"});
        m_rule.pendingFor = 30s;
        const PreparedRule edited(m_rule);
        follow(advanceChanged(edited, m_instances, found(edited, fromEpochMillis(40'000), {"a"}, {})));
        at(50, {"a"});
        QCOMPARE(m_instances.at(earlier).state, AlertState::Alerting);
        at(60, {"a"});
        QCOMPARE(m_instances.at(earlier).state, AlertState::Normal);
        QCOMPARE(m_instances.at(earlier).reason, "Updated");
    }

    void anAlertThatLosesALabel_staysWhileAReplicaIsUnknown()
    {
        m_rule.labels["team"] = "db";
        at(10, {"a"});
        const std::string earlier = instanceOf("host", "a")->labelsHash;
        m_rule.labels.erase("team");
        const PreparedRule edited(m_rule);
        AlertOutcome outcome = found(edited, fromEpochMillis(20'000), {"b"}, {});
        outcome.servers.resize(2);
        outcome.servers.back().isKnown = true;
        outcome.series.front().verdicts = {AlertOutcome::Verdict::Absent, AlertOutcome::Verdict::True};
        follow(advanceChanged(edited, m_instances, outcome));
        QCOMPARE(m_instances.at(earlier).state, AlertState::Alerting);
    }

    void changedRule_neverEndsOrRestartsAnAlertWhoseConditionHolds()
    {
        for (quint32 seed = 1; seed <= 50; ++seed) {
            init();
            QRandomGenerator random(seed);
            m_rule.pendingFor = 1min;
            at(10, {"a"});
            for (qint64 second = 20; second < 300; second += 10) {
                m_rule.pendingFor = random.bounded(10) * 10s;
                m_rule.keepFiringFor = random.bounded(3) * 10s;
                m_rule.noDataState = random.bounded(2) ? NoDataState::Ok : NoDataState::NoData;
                m_rule.execErrState = random.bounded(2) ? ExecErrState::Error : ExecErrState::KeepLast;
                const PreparedRule rule(m_rule);
                const TimePoint tick = fromEpochMillis(second * 1'000);
                const AlertInstance before = *instanceOf("host", "a");
                const bool fails = random.bounded(4) == 0;
                follow(advanceChanged(rule, m_instances, fails ? foundError(tick) : found(rule, tick, {"a"})));
                const AlertInstance &after = *instanceOf("host", "a");
                const bool isDue = !before.isFiring() && tick - before.since >= m_rule.pendingFor &&
                                   (!fails || m_rule.execErrState == ExecErrState::KeepLast);
                QCOMPARE(after.state, isDue ? AlertState::Alerting : before.state);
                QCOMPARE(after.since, isDue ? tick : before.since);
                QCOMPARE(after.startsAt, isDue ? tick : before.startsAt);
            }
        }
    }

    void oneSeriesWithoutAValue_showsInTheHealth()
    {
        m_rule.noDataState = NoDataState::NoData;
        AlertOutcome outcome = found(PreparedRule(m_rule), fromEpochMillis(10'000), {}, {"a", "b"});
        outcome.series.front().condition = AlertOutcome::Condition::NoData;
        QCOMPARE(without(outcome).health, "nodata");
    }

    void resolveAll_resolvesInstancesThatAreNotNormal()
    {
        at(10, {"a"}, {"b"});
        const AlertStateUpdate update = resolveAll(m_instances, fromEpochMillis(15'000), "Paused");
        QCOMPARE(update.transitions.size(), 1u);
        QCOMPARE(update.instances.size(), 1u);
        QCOMPARE(update.instances.begin()->second.reason, "Paused");
        QCOMPARE(update.instances.begin()->second.resolvedAt, fromEpochMillis(15'000));
    }

    void annotations_followTheValuesOfFiringInstances()
    {
        m_rule.annotations = {{"summary", "{{ $labels.host }} is at {{ $values.B }}"}};
        at(10, {"a"}, {"b"});
        QCOMPARE(instanceOf("host", "a")->annotations.at("summary"), "a is at 3");
        QCOMPARE(instanceOf("host", "a")->value, "[ var='B' labels={host=a} value=3 ]");
        QVERIFY(instanceOf("host", "b")->annotations.empty()); // they would never be read
        QVERIFY(at(20, {"a"}, {"b"}).changed.empty());
        at(30, {}, {"a", "b"});
        QCOMPARE(instanceOf("host", "a")->annotations.at("summary"), "a is at 1");
    }
};

QTEST_APPLESS_MAIN(tst_AlertStateUpdate)
#include "features/alerting/states/fingerprint.h"
#include "tst_alertstateupdate.moc"
