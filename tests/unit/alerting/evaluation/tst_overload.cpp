#include "alertrules.h"
#include "evaluatingnode.h"
#include "features/alerting/evaluation/ownprogress.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/prometheusrule.h"

#include <QRandomGenerator>

using namespace mdash;
using namespace std::chrono_literals;

namespace {

/// The data source "slow" responds after `delay`, and any other in the next step. Every seventh query fails.
class TimedBackend final : public DataSourceBackend
{
public:
    explicit TimedBackend(const BootClock &clock) : m_clock(clock) {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override
    {
        const DataQuery &query = queries.front();
        asked[std::string(JsonDocument::parse(query.model)->root()["expr"].string())].push_back({m_clock.now(), query.range.to});
        auto &[refId, promise] = m_pending.emplace(m_clock.now() + (source.uid == "slow" ? delay : 0ms), Pending{query.refId})->second;
        promise.start();
        return promise.future();
    }
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &) override { return {}; }
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &, std::string, TimeRange) override { return {}; }

    void respondUntil(Millis time)
    {
        while (!m_pending.empty() && m_pending.begin()->first <= time) {
            auto [refId, promise] = std::move(m_pending.extract(m_pending.begin()).mapped());
            QueryResults results{{refId, {}}};
            if (++m_responses % 7 == 0)
                results[refId].error = Error{ErrorCode::InvalidInput, u"bad query"_s, {}, {}};
            promise.addResult(std::move(results));
            promise.finish();
        }
    }

    struct Asked
    {
        Millis at;
        TimePoint tick;
    };
    Millis delay{0};
    std::map<std::string, std::vector<Asked>> asked; // by expression

private:
    struct Pending
    {
        std::string refId;
        QPromise<QueryResults> promise{};
    };
    const BootClock &m_clock;
    std::multimap<Millis, Pending> m_pending;
    int m_responses = 0;
};

/// A node whose slow data source needs three to five intervals for all of its rules. The rule "ALERTS" must follow "first".
struct OverloadedNode : EvaluatingNode
{
    OverloadedNode(TestDatabase &database, int places, QRandomGenerator &random)
        : EvaluatingNode(database, u"a"_s, EvaluationMode::All, {.places = places})
    {
        shared.backends.add({"grafana-testdata-datasource"}, backend);
        addSource(u"slow"_s, u"grafana-testdata-datasource"_s);
        addSource(u"fast"_s, u"grafana-testdata-datasource"_s);
        backend->delay = random.bounded(1, 3) * 2'500ms;
        onePass = random.bounded(3, 6) * 10s;
        for (qint64 number = 2; number < onePass / backend->delay * places; ++number)
            addRule(database, u"r%1"_s.arg(number), QString::number(random.bounded(4)), "slow");
        addRule(database, u"first"_s, u"ordered"_s, "slow");
        addRule(database, u"ALERTS"_s, u"ordered"_s, "slow");
        addRule(database, u"other"_s, u"0"_s, "fast");
        keep();
    }

    static void addRule(Database &database, const QString &expression, const QString &group, const std::string &source)
    {
        AlertRule rule = loadRule();
        rule.uid = rule.title = expression;
        rule.group = group;
        setPrometheusQuery(rule, expression, 0s);
        rule.data[0].datasourceUid = source;
        QVERIFY(AlertRulesStore(database).insert(rule, 1, u"me"_s));
    }

    void runFor(Millis duration)
    {
        for (; duration > 0ms; duration -= 500ms) {
            pass(500ms);
            backend->respondUntil(clock.now());
            store();
        }
    }

    [[nodiscard]] double counted(const std::string &name) const
    {
        double sum = 0;
        for (const auto &family : registry.Collect()) {
            for (const auto &each : family.metric)
                sum += family.name == name ? each.counter.value : 0;
        }
        return sum;
    }

    [[nodiscard]] EvaluationReport report() const { return evaluationReportOf(*ruleRegistry.rules(), *time.now()); }

    const std::shared_ptr<TimedBackend> backend = std::make_shared<TimedBackend>(clock);
    Millis onePass{0};
};

} // namespace

class tst_Overload : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void timeoutsHalveThePlaces_andQuickResponsesBringThemBack()
    {
        EvaluationQueue queue({});
        AlertRule rule = loadRule();
        for (int number = 0; number < 200; ++number) {
            rule.data[0].from += 1s;
            queue.add({nullptr, std::make_shared<const PreparedRule>(rule)}, {.took = 20s});
        }
        QList<std::size_t> rounds;
        for (const Millis took : {30s, 30s, 30s, 30s, 1s, 1s, 1s, 1s, 1s}) {
            const auto admitted = queue.admit();
            rounds.append(admitted.size());
            for (const EvaluationRun::Rule &each : admitted) {
                queue.adapt(each, took, took == 30s);
                queue.leave(each);
            }
        }
        QCOMPARE(rounds, (QList<std::size_t>{32, 16, 8, 4, 4, 8, 16, 32, 32}));
    }

    void rulesThatHaveNeverRun_getAllPlacesAgainIfFewerDoNotHelp()
    {
        EvaluationQueue queue({});
        AlertRule rule = loadRule();
        for (int number = 0; number < 100; ++number) {
            rule.data[0].from += 1s;
            queue.add({nullptr, std::make_shared<const PreparedRule>(rule)}, {});
        }
        for (const std::size_t expected : {32u, 16u, 8u, 4u, 32u}) {
            const auto admitted = queue.admit();
            QCOMPARE(admitted.size(), expected);
            for (const EvaluationRun::Rule &each : admitted) {
                queue.adapt(each, 30s, true);
                queue.leave(each);
            }
        }
    }

    void quickRule_keepsItsIntervalBesideAHundredThatTimeOut()
    {
        constexpr Millis interval = 10s, timeout = EvaluationRun::Limits().timeout;
        EvaluationQueue queue({});
        std::map<PreparedRulePtr, EvaluationQueue::Cost> costs;
        std::multimap<Millis, PreparedRulePtr> due;
        AlertRule rule = loadRule();
        PreparedRulePtr quick;
        for (int number = 0; number <= 100; ++number) {
            rule.data[0].from += 1s;
            due.emplace(0s, quick = std::make_shared<const PreparedRule>(rule));
        }
        costs[quick].took = 0s;
        std::multimap<Millis, EvaluationRun::Rule> running; // by their ends
        std::map<PreparedRulePtr, int> turns;
        for (Millis now = 0s; now < 1h; now += 1s) {
            while (!running.empty() && running.begin()->first <= now) {
                const EvaluationRun::Rule ended = running.extract(running.begin()).mapped();
                EvaluationQueue::Cost &cost = costs[ended.rule];
                cost = ended.rule == quick ? EvaluationQueue::Cost{1s} : EvaluationQueue::Cost{timeout, cost.timeouts + 1};
                queue.adapt(ended, cost.took, cost.timeouts > 0);
                queue.leave(ended);
                due.emplace((now / interval + 1) * interval, ended.rule);
            }
            while (!due.empty() && due.begin()->first <= now) {
                const PreparedRulePtr next = due.extract(due.begin()).mapped();
                queue.add({.rule = next, .waitsSince = TimePoint(now)}, costs[next]);
            }
            for (const EvaluationRun::Rule &each : queue.admit()) {
                running.emplace(now + (each.rule == quick ? 1s : timeout), each);
                turns[each.rule] += now >= timeout ? 1 : 0; // before that, nobody knows which rules time out
            }
        }
        QCOMPARE(turns[quick], (1h - timeout) / interval);
        QCOMPARE(turns.size(), 101u);
        QVERIFY(std::ranges::all_of(turns, [](const auto &each) { return each.second >= 3; }));
    }

    void skippedEvaluations_doNotCountASeriesAsMissing()
    {
        const auto rule = std::make_shared<const PreparedRule>(loadRule());
        const TimePoint start = rule->schedule.newest(fromEpochMillis(1'700'000'000'000));
        TrackedRule tracked(rule);
        tracked.acquire(std::nullopt, start);
        const auto firesAfter = [&](Millis time, const std::vector<std::string> &hosts) {
            tracked.add(rule, found(*rule, start + time, hosts, {"other"}));
            tracked.applyResults({});
            return std::ranges::any_of(tracked.instances(), [](const auto &each) { return each.second.isFiring(); });
        };
        QVERIFY(firesAfter(10s, {"a"}));
        QVERIFY(firesAfter(60s, {}));
        QVERIFY(!firesAfter(110s, {}));
    }

    void nodesThatEachReachOneDataSourceOfAShard_takeTurns()
    {
        const QString a = u"a/1"_s, b = u"b/1"_s;
        const AlertSource east{OrgId{1}, "east"}, west{OrgId{1}, "west"};
        AlertClusterSnapshot snapshot{.evaluators = {a, b}, .sources = {{east, {{{b, {}}}, {a}}}, {west, {{{a, {}}}, {b}}}}};
        QStringList owners;
        for (const Millis now : {600s, 629s, 630s, 660s}) {
            snapshot.now = TimePoint(now);
            for (const QString &node : {a, b}) {
                if (AlertShards::plan(snapshot, node, EvaluationMode::Shard, true, true, {{east, {0}}, {west, {0}}}).acquire.at(0) == 0)
                    owners.append(node);
            }
        }
        QCOMPARE(owners, (QStringList{a, a, b, a}));
    }

    void shortWaitAfterAStart_isNoOverload()
    {
        TrackedRule tracked(std::make_shared<const PreparedRule>(loadRule()));
        QCOMPARE(tracked.begin(TimePoint(10s), TimePoint(19s)), TrackedRule::Begin::Now);
        for (const Millis tick : {20s, 30s}) {
            QCOMPARE(tracked.begin(TimePoint(tick)), TrackedRule::Begin::Waiting);
            QCOMPARE(tracked.activity().isOverloaded, tick == 30s);
        }
    }

    void freezeThatIsTooShortForATakeover_skipsNoEvaluation()
    {
        TEST_DATABASE(database);
        QRandomGenerator random(1);
        OverloadedNode node(database, 1, random);
        node.backend->delay = 0ms;
        for (int phase = 0; phase < 10; ++phase) { // each freeze begins one second later in the interval
            node.runFor(26s);
            node.pass(15s);
        }
        node.runFor(5s);
        const auto &asked = node.backend->asked["other"];
        QVERIFY(asked.size() > 40);
        for (std::size_t i = 1; i < asked.size(); ++i)
            QCOMPARE(asked[i].tick - asked[i - 1].tick, 10s);
    }

    void everyRuleGetsItsTurn_andEveryDueEvaluationIsCounted_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 4; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }

    void everyRuleGetsItsTurn_andEveryDueEvaluationIsCounted()
    {
        QFETCH(int, seed);
        TEST_DATABASE(database);
        QRandomGenerator random(static_cast<quint32>(seed));
        OverloadedNode node(database, random.bounded(1, 5), random);
        node.runFor(500ms);
        const Millis start = node.clock.now();
        node.runFor(300s);

        auto &asked = node.backend->asked;
        QCOMPARE(asked.size(), node.ruleRegistry.rules()->size());
        for (const auto &[name, queries] : asked) {
            const Millis longest = name == "other" ? 10'500ms : node.onePass * 3 / 2;
            Millis last = start;
            for (const auto &each : queries)
                QVERIFY2(each.at - std::exchange(last, each.at) <= longest, name.c_str());
            QVERIFY2(node.clock.now() - last <= longest, name.c_str());
        }
        for (std::size_t i = 0; i < asked["ALERTS"].size(); ++i) {
            QCOMPARE(asked["ALERTS"][i].tick, asked["first"].at(i).tick);
            QVERIFY(asked["ALERTS"][i].at >= asked["first"][i].at + node.backend->delay);
        }
        QCOMPARE(node.report().sources.size(), 1u);
        QVERIFY(node.report().sources[0].uid == "slow" && node.report().sources[0].overloaded > 0);

        node.pass(40s); // the node was frozen
        node.backend->delay = 0ms;
        node.shared.watch.setIsolated(true); // its timeouts are not diagnosed
        node.runFor(60s);
        QVERIFY(node.report().sources.empty());
        const double due = 41.0 * static_cast<double>(asked.size()); // 400 s, and the start
        QCOMPARE(node.counted("md_alert_evaluations_due_total"), due);
        QCOMPARE(node.counted("md_alert_evaluations_total") + node.counted("md_alert_evaluations_skipped_total"), due);
        QVERIFY(node.counted("md_alert_evaluation_failures_total") > 0);
    }
};

QTEST_GUILESS_MAIN(tst_Overload)
#include "tst_overload.moc"
