#include "alertrules.h"
#include "features/alerting/evaluation/evaluationrun.h"
#include "support/testclock.h"
#include "unit/queries/fakesources.h"

#include <QTest>

using namespace mdash;
using namespace mdash::test;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Responds to each query when the test requests it.
class SlowBackend final : public DataSourceBackend
{
public:
    struct PendingQuery
    {
        DataQuery query;
        QPromise<QueryResults> promise;
    };

    QFuture<QueryResults> query(const DataSourceSettings &, std::vector<DataQuery> queries) override
    {
        auto &one = requested.emplace_back(std::make_unique<PendingQuery>());
        one->query = queries.front();
        one->promise.start();
        return one->promise.future();
    }
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &) override
    {
        return readyFuture(Result<UserText>(QStringLiteral("fine")));
    }
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &, std::string, TimeRange) override
    {
        return readyFuture(Result<std::vector<std::string>>());
    }
    void onResult(std::size_t number, std::optional<Error> error = {})
    {
        QueryResults results;
        results[requested[number]->query.refId].error = std::move(error);
        requested[number]->promise.addResult(std::move(results));
        requested[number]->promise.finish();
    }

    std::vector<std::unique_ptr<PendingQuery>> requested;
};

} // namespace

/// Rules that are due at the same evaluation time, and a data source that is slow, fails or hangs.
class tst_evaluationrun : public QObject
{
    Q_OBJECT

    TestBootClock m_clock;
    std::shared_ptr<SlowBackend> m_backend;
    FakeRegistry m_registry;
    QueryBackends m_backends;
    std::map<QString, QueryResults> m_responded; // by rule

    std::shared_ptr<EvaluationRun> runOf(const std::vector<std::pair<QString, std::string>> &rules)
    {
        std::vector<EvaluationRun::Rule> all;
        for (const auto &[uid, expr] : rules) {
            AlertRule rule = loadRule();
            rule.uid = uid;
            rule.data[0].datasourceUid = "slow";
            rule.data[0].model = "{\"expr\":\"" + expr + "\"}";
            const auto prepared = std::make_shared<const PreparedRule>(rule);
            all.push_back({std::make_shared<TrackedRule>(prepared), prepared});
        }
        return std::make_shared<EvaluationRun>(fromEpochMillis(1'700'000'000'000), all, EvaluationRun::Limits{}, m_clock,
                                               [this](const EvaluationRun::Rule &rule, TimePoint, const EvaluationRun::Results &results) {
                                                   QVERIFY(!m_responded.contains(rule.rule->rule.uid)); // each result is reported once
                                                   m_responded.emplace(rule.rule->rule.uid, results.copied());
                                               });
    }

private Q_SLOTS:
    void init()
    {
        m_backend = std::make_shared<SlowBackend>();
        m_registry = {};
        m_registry.add("slow", "slow");
        m_backends.add({"slow"}, m_backend);
        m_responded.clear();
    }

    void equalQueries_runOnceAndEndAtTheEvaluationTime()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}, {u"b"_s, "up"}, {u"c"_s, "down"}});
        run->runQueries(service);
        QCOMPARE(m_backend->requested.size(), 2u);
        QCOMPARE(m_backend->requested[0]->query.range.to, TimePoint(Millis(1'700'000'000'000)));
        QCOMPARE(m_backend->requested[0]->query.range.from, TimePoint(Millis(1'699'999'400'000)));
        m_backend->onResult(0);
        QCOMPARE(m_responded.size(), 2u); // only c is still waiting
        QVERIFY(!run->isOver());
        m_backend->onResult(1);
        QCOMPARE(m_responded.size(), 3u);
        QVERIFY(run->isOver());
    }

    void failedQuery_isAttemptedThreeTimes()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}});
        const Error rejected{ErrorCode::BadGateway, u"refused"_s, {}, {}};
        run->runQueries(service);
        m_backend->onResult(0, rejected);
        QVERIFY(!run->follow());
        m_clock.advance(1s);
        QVERIFY(run->follow());
        run->runQueries(service);
        m_backend->onResult(1, rejected);
        QVERIFY(m_responded.empty());
        m_clock.advance(2s);
        run->runQueries(service);
        m_backend->onResult(2, rejected);
        QCOMPARE(m_responded.at(u"a"_s).at("A").error->detail, u"refused"_s);
        QVERIFY(run->isOver());
    }

    void invalidQuery_isNotRetried()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up("}});
        run->runQueries(service);
        m_backend->onResult(0, Error{ErrorCode::InvalidInput, u"bad query"_s, {}, {}});
        QCOMPARE(m_responded.size(), 1u);
    }

    void hangingQuery_failsAtTheTimeout()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}, {u"b"_s, "down"}});
        run->runQueries(service);
        m_backend->onResult(1);
        QCOMPARE(m_responded.size(), 1u); // b did not wait
        m_clock.advance(30s);
        QVERIFY(!run->follow());
        QCOMPARE(m_responded.at(u"a"_s).at("A").error->detail, u"the data source did not respond within 30 s"_s);
        QVERIFY(*m_backend->requested[0]->query.isUnwanted);
        QVERIFY(run->isOver());
        m_backend->onResult(0); // too late, so it is not reported again
    }

    void waitForAConnection_doesNotCountTowardsTheTimeout()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}});
        run->runQueries(service);
        auto wait = beginConnectionWait(m_backend->requested[0]->query.waits);
        for (const Millis time : {100s, 29s, 1s}) {
            QVERIFY(m_responded.empty());
            m_clock.advance(time);
            QVERIFY(!run->follow());
            wait.reset();
        }
        QCOMPARE(m_responded.size(), 1u);
    }

    void closedRun_reportsNothing()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}});
        run->runQueries(service);
        run->close();
        m_backend->onResult(0);
        QVERIFY(m_responded.empty());
    }

    void ruleWithoutQueries_completesImmediately()
    {
        AlertRule rule = loadRule();
        rule.data.erase(rule.data.begin(), rule.data.begin() + 2);
        rule.data[0].model = R"({"type":"math","expression":"1"})";
        const auto prepared = std::make_shared<const PreparedRule>(rule);
        int notified = 0;
        const auto run = std::make_shared<EvaluationRun>(
            fromEpochMillis(1'000), std::vector{EvaluationRun::Rule{std::make_shared<TrackedRule>(prepared), prepared}},
            EvaluationRun::Limits{}, m_clock, [&](const auto &, TimePoint, const auto &) { ++notified; });
        QueryService service(m_registry, m_backends, runAtOnce);
        run->runQueries(service);
        QCOMPARE(notified, 1);
        QVERIFY(run->isOver());
    }
};

QTEST_APPLESS_MAIN(tst_evaluationrun)
#include "tst_evaluationrun.moc"
