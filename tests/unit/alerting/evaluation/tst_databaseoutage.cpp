#include "alertrules.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/delivery/groupflusher.h"
#include "features/alerting/evaluation/trackedrule.h"
#include "features/alerting/integrations/forwardingmemory.h"
#include "features/alerting/states/outagerecovery.h"
#include "persist.h"
#include "support/testdatabase.h"

#include <random>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Hosts = std::vector<std::string>;
using Texts = std::vector<QString>;

/// One rule with a group for each host, and one webhook. Evaluations are numbered, 10 s apart, and lie in the past.
struct OutageScenario
{
    explicit OutageScenario(Database &connection) : database(connection)
    {
        for (const char *table :
             {"rule_state", "instance", "transition", "group", "group_member", "told", "outbox", "message_rule", "silence"})
            run(u"DELETE FROM alert_"_s + QLatin1StringView(table));
        run(u"UPDATE alert_shard SET owner = 'a/1', epoch = 1"_s);
        rule.otherSettings = R"({"missing_series_evals_to_resolve":1})";
        config->orgId = rule.orgId;
        config->version = 0; // the version while alert_config has no row
        config->contactPoints = {{u"team"_s, {{.uid = u"hook"_s, .type = "webhook"}}}};
        config->root.receiver = u"team"_s;
        config->root.groupBy = {"host"};
        config->root.groupWait = 5s;
        config->root.groupInterval = 10s;
        nameRoutes(config->root);
    }

    void run(const QString &sql) { QVERIFY2(database.execute(sql), qPrintable(database.lastDriverText())); }
    [[nodiscard]] TimePoint at(int step) const { return origin + step * 10s; }
    [[nodiscard]] std::optional<AlertRuleState> stored() const { return *AlertStatesStore(database).find(rule.orgId, rule.uid); }

    /// A node that starts when all evaluations up to @p step are stored.
    std::unique_ptr<TrackedRule> start(int step, bool isOwner = true)
    {
        auto node = std::make_unique<TrackedRule>(std::make_shared<const PreparedRule>(rule), budget);
        std::invoke(isOwner ? &TrackedRule::acquire : &TrackedRule::follow, *node, stored(), at(step));
        return node;
    }
    /// Evaluates without the database.
    void evaluate(TrackedRule &node, int step, const Hosts &firing, const Hosts &quiet = {}) const
    {
        node.add(node.rule(), found(*node.rule(), at(step), firing, quiet));
        node.applyResults(*config);
    }
    /// Each host has one character for each evaluation from @p first on: `x` fires.
    void play(TrackedRule &node, int first, const std::map<std::string, std::string> &hosts) const
    {
        for (std::size_t i = 0; i < hosts.begin()->second.size(); ++i) {
            Hosts firing, quiet;
            for (const auto &[host, course] : hosts)
                (course.at(i) == 'x' ? firing : quiet).push_back(host);
            evaluate(node, first + static_cast<int>(i), firing, quiet);
        }
    }
    void store(TrackedRule &node) { QCOMPARE(persist(node, {database, u"a/1"_s}, 1, *config, origin), Persisted::Done); }
    /// Flushes all groups and ends their notifications in @p state.
    void flush(const QString &state = u"sent"_s)
    {
        run(u"UPDATE alert_group SET next_flush_at = %1, slot_at = 0"_s.arg(epochMillisOf(origin)));
        GroupFlusher flusher(database, {.owner = u"a/1"_s,
                                        .rootUrl = "http://localhost/",
                                        .configOf = [this](OrgId, qint64) -> Result<NotificationConfigPtr> { return config; },
                                        .unsendableReason = [](const Integration &) { return QString(); },
                                        .takeSlot = [](OrgId, const Integration &) { return true; }});
        auto ids = *database.select(u"SELECT group_id FROM alert_group"_s, {}, [](const Row &row) { return row.utf8(0); });
        while (!ids.empty()) {
            const auto flushed = flusher.flushAll(ids);
            QVERIFY2(flushed, qPrintable(database.lastDriverText()));
            ids = flushed->remaining;
        }
        run(u"UPDATE alert_outbox SET state = '%1' WHERE state IN ('claimed', 'queued')"_s.arg(state));
    }
    /// Flushes until nothing can be left, and returns what the webhook got, such as "a firing 1" and "a resolved 1 4".
    Texts notified()
    {
        for (int i = 0; i < 3; ++i)
            flush();
        const auto stepOf = [&](const JsonValue &time) {
            return (fromEpochMillis(QDateTime::fromString(time.text(), Qt::ISODateWithMs).toMSecsSinceEpoch()) - origin) / 10s;
        };
        Texts all = *database.select(u"SELECT payload FROM alert_outbox WHERE state = 'sent' ORDER BY seq"_s, {}, [&](const Row &row) {
            const auto payload = JsonDocument::parse(row.utf8(0));
            QString text;
            for (const JsonValue &alert : payload->root()["alerts"].elements()) {
                text += u"%1 %2 %3"_s.arg(alert["labels"]["host"].text(), alert["status"].text()).arg(stepOf(alert["startsAt"]));
                if (alert["status"].string() == "resolved")
                    text += u" %1"_s.arg(stepOf(alert["endsAt"]));
            }
            return text;
        });
        std::ranges::stable_sort(all, {}, [](const QString &text) { return text.section(u' ', 0, 0); });
        return all;
    }
    [[nodiscard]] QString describe(TimePoint tick, const Labels &labels, const QString &from, const QString &to) const
    {
        return u"%1 %2 %3 %4"_s.arg(QString::fromStdString(labels.at("host"))).arg((tick - origin) / 10s).arg(from, to);
    }
    [[nodiscard]] Texts history() const
    {
        return *database.select(
            u"SELECT tick, labels, from_state, to_state FROM alert_transition ORDER BY tick"_s, {},
            [&](const Row &row) { return describe(fromEpochMillis(row.integer(0)), readLabels(row.utf8(1)), row.text(2), row.text(3)); });
    }

    Database &database;
    AlertRule rule = loadRule();
    const TimePoint origin = EvaluationSchedule::of(rule).newest(*SilencesStore(database).now() - 3h);
    const std::shared_ptr<NotificationConfig> config = std::make_shared<NotificationConfig>();
    BacklogBudget budget;
};

/// Hosts that fire, recover and vanish at random, and the state machine's history without any fault.
struct RandomHosts
{
    AlertOutcome next(const OutageScenario &scenario, int step)
    {
        std::array<Hosts, 3> byCondition; // firing, quiet, missing
        for (auto &[host, condition] : conditions) {
            if (random() % 3 == 0)
                condition = random() % 4 % 3;
            byCondition.at(condition).push_back(host);
        }
        const PreparedRule rule(scenario.rule);
        AlertOutcome outcome = found(rule, scenario.at(step), byCondition[0], byCondition[1]);
        AlertStateUpdate update = advance(rule, std::move(instances), outcome);
        instances = std::move(update.instances);
        for (const AlertTransition &one : update.transitions) {
            const Labels &labels = instances.at(one.labelsHash).labels;
            history.push_back(scenario.describe(outcome.tick, labels, nameOf(one.from), nameOf(one.to)));
            if (one.startsFiring())
                firstStarts.try_emplace(labels.at("host"), step);
            if (one.endsFiring())
                lastEnds[labels.at("host")] = step;
        }
        return outcome;
    }

    std::mt19937 random;
    std::map<std::string, std::size_t> conditions{{"a", 1}, {"b", 1}, {"c", 2}, {"d", 0}};
    AlertInstances instances{};
    Texts history{};
    std::map<std::string, int> firstStarts{}, lastEnds{};
};

LabelMatcher hostIs(const std::string &host)
{
    return createMatcher("host", LabelMatcher::Operator::Equal, host);
}

unsigned outageSeeds()
{
    return static_cast<unsigned>(std::max(4, qEnvironmentVariableIntValue("MD_TEST_SEEDS")));
}

} // namespace

/// What is evaluated, stored and notified when the database is unavailable for a time.
class tst_DatabaseOutage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void anySequenceOfOutagesAndTakeovers_leavesTheHistoryOfAnUndisturbedRun()
    {
        TEST_DATABASE(database);
        for (unsigned seed = 0; seed < outageSeeds(); ++seed) {
            OutageScenario scenario(database);
            scenario.rule.pendingFor = seed % 3 * 20s;
            scenario.rule.keepFiringFor = seed % 2 * 20s;
            RandomHosts hosts{std::mt19937(seed)};
            auto owner = scenario.start(0), standby = scenario.start(0, false);
            for (int step = 0; step < 60;) {
                const int storedTo = step, length = hosts.random() % 3 == 0 ? 2 + static_cast<int>(hosts.random() % 20) : 1;
                while (step < storedTo + length) {
                    const AlertOutcome outcome = hosts.next(scenario, ++step);
                    for (TrackedRule *node : {owner.get(), standby.get()}) {
                        node->add(node->rule(), outcome);
                        node->applyResults(*scenario.config);
                    }
                }
                const auto event = hosts.random() % 4;
                if (event >= 2) {
                    owner->release();
                    std::swap(owner, standby);
                }
                if (event >= 1)
                    owner->acquire(scenario.stored(), scenario.at(storedTo));
                scenario.store(*owner);
                if (event == 3) // the former owner had restarted
                    standby = scenario.start(step, false);
                standby->setShardEvaluatedTo(scenario.at(step));
            }
            QVERIFY2(std::ranges::is_permutation(scenario.history(), hosts.history), qPrintable(u"seed %1"_s.arg(seed)));
        }
    }

    void anyAlertInsideAnOutage_isNotifiedOnceWithItsTimes()
    {
        TEST_DATABASE(database);
        for (unsigned seed = 0; seed < outageSeeds(); ++seed) {
            OutageScenario scenario(database);
            scenario.rule.pendingFor = seed % 2 * 20s;
            const bool sendsResolved = scenario.config->contactPoints[0].integrations[0].sendResolved = seed % 3 != 2;
            RandomHosts hosts{std::mt19937(seed)};
            const auto node = scenario.start(0);
            for (int step = 1; step <= 60; ++step) {
                node->add(node->rule(), hosts.next(scenario, step));
                node->applyResults(*scenario.config);
            }
            scenario.store(*node);
            Texts expected;
            for (const auto &[host, start] : hosts.firstStarts) {
                const QString name = QString::fromStdString(host);
                const AlertInstance &last = hosts.instances[labelsHashOf(node->rule()->labelsFor({{"host", host}}, {}))];
                expected.push_back(u"%1 firing %2"_s.arg(name).arg(last.isFiring() ? (last.startsAt - scenario.origin) / 10s : start));
                if (!last.isFiring() && sendsResolved)
                    expected.push_back(u"%1 resolved %2 %3"_s.arg(name).arg(start).arg(hosts.lastEnds.at(host)));
            }
            if (seed % 4 == 1)
                scenario.flush(u"queued"_s); // the receiver is still down
            if (seed % 4 == 3)
                scenario.flush(u"dead"_s);
            QCOMPARE(scenario.notified(), expected);
        }
    }

    void flappingAndChurn_stayWithinTheBudget()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        scenario.budget.maxHistoryBytes = scenario.budget.maxVanishedBytes = 10'000;
        auto node = scenario.start(0);
        std::array<qint64, 2> peaks{};
        for (int step = 1; step <= 120; ++step) {
            Hosts firing{"pod-" + std::to_string(1'000 + step)}, quiet;
            (step % 2 == 1 ? firing : quiet).push_back("a");
            scenario.evaluate(*node, step, firing, quiet);
            qint64 &peak = peaks.at(step > 40 ? 1 : 0);
            peak = std::max(peak, scenario.budget.bytes.load());
        }
        QCOMPARE(peaks[1], peaks[0]);
        scenario.store(*node);
        QCOMPARE(scenario.budget.bytes.load(), 0);
        QCOMPARE(std::ssize(scenario.history()) + scenario.budget.droppedTransitions, 120 + 2 * 120 - 1);
        const Texts notified = scenario.notified();
        QCOMPARE(Texts(notified.begin(), notified.begin() + 3), (Texts{u"a firing 1"_s, u"a resolved 1 120"_s, u"pod-1001 firing 1"_s}));
        QCOMPARE(std::ssize(notified) + 2 * scenario.budget.droppedAlerts, 2 + 2 * 120 - 1);
    }

    void alertFromBeforeTheOutage_isNotifiedAsFiringOnlyIfItWasNot()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        const auto node = scenario.start(0);
        scenario.play(*node, 1, {{"a", "x"}});
        scenario.store(*node);
        scenario.flush();
        scenario.run(u"UPDATE alert_group SET next_flush_at = %1"_s.arg(epochMillisOf(scenario.at(3))));
        scenario.play(*node, 2, {{"a", "x"}, {"b", "x"}});
        scenario.store(*node);
        scenario.play(*node, 3, {{"a", "x.xx."}, {"b", "xx..."}});
        scenario.store(*node);
        QCOMPARE(scenario.notified(), (Texts{u"a firing 1"_s, u"a resolved 1 7"_s, u"b firing 2"_s, u"b resolved 2 5"_s}));
    }

    void suppression_isThatOfTheAlertsTime()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        scenario.config->root.groupWait = 15s;
        scenario.config->contactPoints[0].integrations[0].sendResolved = false;
        const auto silence = [&](const char *host, int from, int to) {
            QVERIFY(SilencesStore(database).put(scenario.rule.orgId,
                                                {QString::fromUtf8(host), {hostIs(host)}, scenario.at(from), scenario.at(to)}));
        };
        silence("silenced", 0, 9);
        silence("partly", 0, 4);
        silence("later", 9, 100'000);
        for (const char *target : {"inhibited", "outlasting"})
            scenario.config->inhibitRules.push_back({.source = {hostIs("cause")}, .target = {hostIs(target)}});
        const auto node = scenario.start(0);
        scenario.play(*node, 1,
                      {{"silenced", "xxxxx..."},
                       {"partly", "xxxxx..."},
                       {"later", "xxxxx..."},
                       {"brief", "x......."},
                       {"cause", ".xxxx..."},
                       {"inhibited", "xxxxx..."},
                       {"outlasting", "xxxxxxx."}});
        scenario.store(*node);
        QCOMPARE(scenario.notified(), (Texts{u"cause firing 2"_s, u"later firing 1"_s, u"outlasting firing 1"_s, u"partly firing 1"_s}));
    }

    void muteTiming_dropsAnAlertOfItsTimeAndDelaysAnEarlierOne()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        const auto muteHourOf = [&](TimePoint time) {
            const QString hour = QDateTime::fromMSecsSinceEpoch(epochMillisOf(time), Qt::UTC).toString(u"HH");
            const QString json =
                uR"({"times":[{"start_time":"%1:00","end_time":"%2:00"}]})"_s.arg(hour).arg(hour.toInt() + 1, 2, 10, QChar(u'0'));
            scenario.config->muteTimings["quiet"].push_back(*TimeInterval::read(JsonDocument::parse(json.toStdString())->root()));
        };
        scenario.config->root.muteTimings = {"quiet"};
        for (const auto offset : {0min, 1min, 180min, 190min})
            muteHourOf(scenario.origin + offset);
        const auto node = scenario.start(0);
        scenario.play(*node, 1, {{"a", "xx."}});
        scenario.play(*node, 540, {{"b", "xx."}});
        scenario.store(*node);
        QCOMPARE(scenario.notified(), Texts());
        scenario.config->muteTimings["quiet"].pop_back();
        scenario.config->muteTimings["quiet"].pop_back();
        QCOMPARE(scenario.notified(), (Texts{u"b firing 540"_s, u"b resolved 540 542"_s}));
    }

    void unobservedGap_doesNotCountTowardsThePendingPeriod()
    {
        TEST_DATABASE(database);
        for (const auto &[resumesAt, firesAt] : {std::pair(4, 7), {6, 7}, {7, 10}, {100, 103}, {400, 405}}) {
            OutageScenario scenario(database);
            scenario.rule.pendingFor = 60s;
            const auto runNode = [&](int storedTo, int first, const char *course) {
                const auto node = scenario.start(storedTo);
                scenario.play(*node, first, {{"a", course}});
                scenario.store(*node);
            };
            runNode(0, 1, "xxx");
            runNode(3, resumesAt, "x");
            runNode(resumesAt, resumesAt + 1, "xxxxxxx");
            QCOMPARE(scenario.history(), (Texts{u"a 1 Normal Pending"_s, u"a %1 Pending Alerting"_s.arg(firesAt)}));
        }
    }

    void slowQuery_isNotAGap()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        scenario.rule.pendingFor = 60s;
        const auto node = scenario.start(0);
        for (const int first : {1, 7}) {
            for (int step = first; step < first + 6; ++step)
                QCOMPARE(node->begin(scenario.at(step)), step == first ? TrackedRule::Begin::Now : TrackedRule::Begin::Waiting);
            scenario.evaluate(*node, first, {"a"});
        }
        scenario.store(*node);
        QCOMPARE(scenario.history().back(), u"a 7 Pending Alerting"_s);
    }

    void frozenOwner_doesNotOverruleWhatItsSuccessorSaw()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        scenario.rule.pendingFor = 30s;
        const auto frozen = scenario.start(0);
        scenario.play(*frozen, 1, {{"a", "xxxx"}, {"b", "...."}});
        scenario.store(*frozen);
        const auto successor = scenario.start(4);
        scenario.play(*successor, 5, {{"a", "....x"}, {"b", "xxxxx"}});
        scenario.store(*successor);
        const Texts before = scenario.history();
        scenario.play(*frozen, 10, {{"a", "x"}, {"b", "x"}});
        frozen->acquire(scenario.stored(), scenario.at(9));
        scenario.store(*frozen);
        QVERIFY(std::ranges::is_permutation(scenario.history(), before));
    }

    void lostCommits_areWrittenAgain()
    {
        TEST_DATABASE(database);
        OutageScenario scenario(database);
        const auto node = scenario.start(0);
        scenario.play(*node, 1, {{"a", ".xx"}});
        scenario.store(*node);
        const OutageScenario emptied(database);
        node->acquire(scenario.stored(), scenario.at(0));
        scenario.store(*node);
        QCOMPARE(scenario.notified(), Texts{u"a firing 2"_s});
    }

    void recovery_lastsUntilAllOwnersHaveFinishedOrItsTimeIsUp()
    {
        TEST_DATABASE(database);
        OutageRecovery recovery(database);
        const auto set = [&](const char *columns) {
            QVERIFY(database->execute(u"UPDATE alert_shard SET "_s + QLatin1StringView(columns)));
        };
        QCOMPARE(recovery.isInProgress(true).value(), false); // no rule has ever been evaluated
        set("lease_until = DBNOW + 7000");
        QCOMPARE(recovery.isInProgress(false).value(), false); // the owner has died, which must not delay notifications
        QCOMPARE(recovery.isInProgress(true).value(), true);
        set("lease_until = DBNOW + 15000, owner = CASE WHEN shard = 0 THEN 'a/1' ELSE 'b/1' END");
        QVERIFY(recovery.finish(u"b/1"_s));
        QCOMPARE(recovery.isInProgress(false).value(), true);
        QVERIFY(recovery.finish(u"a/1"_s));
        QCOMPARE(recovery.isInProgress(false).value(), false);

        set("lease_until = DBNOW - 60000");
        QCOMPARE(recovery.isInProgress(false).value(), true);
        set("resumed_at = resumed_at - 30000"); // no node evaluates rules any more
        QCOMPARE(recovery.isInProgress(false).value(), false);
    }

    void externalAlertmanager_keepsFiringAlertsAndGetsMissedOnes()
    {
        const TimePoint start = fromEpochMillis(1'000'000);
        const auto isFirst = [](const AlertInstance &alert) { return alert.labelsHash == "a"; };
        ForwardingMemory memory;
        memory.markCurrent(start, 5s);
        memory.add({.alerts = {{.labelsHash = "a", .state = AlertState::Alerting}, {.labelsHash = "b", .state = AlertState::Alerting}}});
        QVERIFY(memory.takeDue(start + 10s, isFirst).empty());
        QCOMPARE(memory.takeDue(start + 20s, isFirst).at(0).alerts.size(), 1u);
        QVERIFY(memory.takeDue(start + 40s, isFirst).empty());
        QCOMPARE(memory.takeDue(start + 50s, isFirst).size(), 1u);

        memory.markCurrent(start + 5min, 5s);
        const auto isReplayed = [&](const char *hash, Millis startsAfter, Millis now) {
            std::vector<AlertInstance> alerts{{.labelsHash = hash, .startsAt = start + startsAfter, .resolvedAt = start + 2min}};
            memory.replayMissed(alerts, start + now);
            return alerts[0].isFiring();
        };
        QVERIFY(isReplayed("c", 1min, 5min));
        QVERIFY(!isReplayed("c", 1min, 6min));
        QVERIFY(!isReplayed("c", -1min, 5min));
        QVERIFY(!isReplayed("b", 1min, 5min));
    }

    void externalAlertmanager_getsNoResolutionOfAnAlertThatAnotherSenderReplays()
    {
        const TimePoint lost = fromEpochMillis(1'000'000);
        const auto forwarded = [&](Millis copyAge, Millis alertAge, Millis now) {
            ForwardingMemory memory;
            memory.takeOver({}, lost - copyAge, lost - copyAge);
            memory.markCurrent(lost + 30s, 5s);
            std::vector<AlertInstance> alerts{{.labelsHash = "a", .startsAt = lost - alertAge, .resolvedAt = lost + 20s}};
            memory.replayMissed(alerts, lost + now);
            return alerts.empty() ? u"nothing"_s : alerts[0].isFiring() ? u"firing"_s : u"resolved"_s;
        };
        for (Millis copyAge = 0s; copyAge <= 30s; copyAge += 1s) {
            for (Millis alertAge = -10s; alertAge <= copyAge; alertAge += 1s) {
                QCOMPARE(forwarded(copyAge, alertAge, 35s), u"firing"_s);
                QVERIFY(forwarded(0s, alertAge, 35s) != u"resolved"_s);
                QCOMPARE(forwarded(0s, alertAge, 90s), u"resolved"_s);
            }
        }
        QCOMPARE(forwarded(0s, 1min, 35s), u"resolved"_s);
    }

    void externalAlertmanager_getsNoAlertAgainThatWasStoredAfterTheLastCopy()
    {
        const TimePoint copiedAt = fromEpochMillis(1'000'000);
        const AlertInstance firing{.labelsHash = "a", .state = AlertState::Alerting, .startsAt = copiedAt + 5s};
        const AlertInstance resolved{.labelsHash = "a", .startsAt = firing.startsAt, .resolvedAt = copiedAt + 15s};
        const auto firesAfter = [&](const std::vector<AlertInstance> &rounds, const AlertInstance &onCopy) {
            ForwardingMemory previous, memory;
            TimePoint now = copiedAt;
            for (const AlertInstance &stored : rounds) {
                previous.markCurrent(now += 5s, 5s);
                previous.noteStored({stored});
            }
            memory.takeOver(previous, copiedAt, copiedAt);
            memory.markCurrent(copiedAt + 35s, 5s);
            std::vector alerts{onCopy};
            memory.replayMissed(alerts, copiedAt + 35s);
            return std::ranges::any_of(alerts, &AlertInstance::isFiring);
        };
        QVERIFY(!firesAfter({firing, firing}, resolved));
        QVERIFY(!firesAfter({firing, firing, resolved}, resolved));
        QVERIFY2(!firesAfter({firing, firing, resolved}, firing), "the copy has not caught up");
        QVERIFY2(firesAfter({firing, firing}, firing), "it still fires");
        QVERIFY2(firesAfter({firing}, resolved), "the lease holder may not have read it");
        QVERIFY2(firesAfter({resolved, resolved}, resolved), "it was never stored as firing");
        QVERIFY2(firesAfter({firing, firing, resolved}, {.labelsHash = "a", .startsAt = copiedAt + 20s, .resolvedAt = copiedAt + 30s}),
                 "it has fired a second time");
    }

    void externalAlertmanager_getsAnAlertThatALockedTableKeptOutOfACurrentCopy()
    {
        const TimePoint lockedAt = fromEpochMillis(1'000'000), copiedAt = lockedAt + 40s;
        const auto isReplayedByNodeSince = [&](TimePoint start) {
            ForwardingMemory previous, memory;
            for (TimePoint now = start; now < copiedAt; now += 5s) {
                previous.markCurrent(now, 5s);
                previous.noteStored({});
            }
            memory.takeOver(previous, copiedAt, lockedAt);
            memory.markCurrent(copiedAt + 5s, 5s);
            std::vector<AlertInstance> alerts{{.labelsHash = "a", .startsAt = lockedAt + 1s, .resolvedAt = lockedAt + 11s}};
            memory.replayMissed(alerts, copiedAt + 5s);
            return std::ranges::any_of(alerts, &AlertInstance::isFiring);
        };
        QVERIFY(isReplayedByNodeSince(lockedAt - 10min));
        QVERIFY2(!isReplayedByNodeSince(lockedAt + 20s), "it may have been forwarded before that node started");
    }
};

QTEST_GUILESS_MAIN(tst_DatabaseOutage)
#include "tst_databaseoutage.moc"
