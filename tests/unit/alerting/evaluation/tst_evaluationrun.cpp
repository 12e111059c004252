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

/// Answers each query when the test says so.
class SlowBackend final : public DataSourceBackend
{
public:
    struct Asked
    {
        DataQuery query;
        QPromise<QueryResults> promise;
    };

    QFuture<QueryResults> query(const DataSourceSettings &, std::vector<DataQuery> queries) override
    {
        auto &one = asked.emplace_back(std::make_unique<Asked>());
        one->query = queries.front();
        one->promise.start();
        return one->promise.future();
    }
    QFuture<Result<std::string>> checkHealth(const DataSourceSettings &) override { return readyFuture(Result<std::string>("fine")); }
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &, std::string, TimeRange) override
    {
        return readyFuture(Result<std::vector<std::string>>());
    }
    void answer(std::size_t number, std::optional<Error> error = {})
    {
        QueryResults results;
        results[asked[number]->query.refId].error = std::move(error);
        asked[number]->promise.addResult(std::move(results));
        asked[number]->promise.finish();
    }

    std::vector<std::unique_ptr<Asked>> asked;
};

} // namespace

/// Rules that are due at one instant, and a data source that is slow, fails or hangs.
class tst_evaluationrun : public QObject
{
    Q_OBJECT

    TestBootClock m_clock;
    std::shared_ptr<SlowBackend> m_backend;
    FakeRegistry m_registry;
    QueryBackends m_backends;
    std::map<QString, QueryResults> m_answered; // by rule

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
        return std::make_shared<EvaluationRun>(1'700'000'000'000, all, EvaluationRun::Limits{}, m_clock,
                                               [this](const EvaluationRun::Rule &rule, qint64, const EvaluationRun::Answers &answers) {
                                                   QVERIFY(!m_answered.contains(rule.rule->rule.uid)); // told once
                                                   m_answered.emplace(rule.rule->rule.uid, answers.copied());
                                               });
    }

private Q_SLOTS:
    void init()
    {
        m_backend = std::make_shared<SlowBackend>();
        m_registry = {};
        m_registry.add("slow", "slow");
        m_backends.add({"slow"}, m_backend);
        m_answered.clear();
    }

    void equalQueries_areAskedOnceAndEndAtTheInstant()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}, {u"b"_s, "up"}, {u"c"_s, "down"}});
        run->ask(service);
        QCOMPARE(m_backend->asked.size(), 2u);
        QCOMPARE(m_backend->asked[0]->query.range.to, TimePoint(Millis(1'700'000'000'000)));
        QCOMPARE(m_backend->asked[0]->query.range.from, TimePoint(Millis(1'699'999'400'000)));
        m_backend->answer(0);
        QCOMPARE(m_answered.size(), 2u); // c waits alone
        QVERIFY(!run->isOver());
        m_backend->answer(1);
        QCOMPARE(m_answered.size(), 3u);
        QVERIFY(run->isOver());
    }

    void failedQuery_isAskedAgainThreeTimesInAll()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}});
        const Error refused{ErrorCode::BadGateway, u"refused"_s, {}, {}};
        run->ask(service);
        m_backend->answer(0, refused);
        QVERIFY(!run->follow());
        m_clock.advance(1s);
        QVERIFY(run->follow());
        run->ask(service);
        m_backend->answer(1, refused);
        QVERIFY(m_answered.empty());
        m_clock.advance(2s);
        run->ask(service);
        m_backend->answer(2, refused);
        QCOMPARE(m_answered.at(u"a"_s).at("A").error->detail, u"refused"_s);
        QVERIFY(run->isOver());
    }

    void mistake_isNotAskedAgain()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up("}});
        run->ask(service);
        m_backend->answer(0, Error{ErrorCode::InvalidInput, u"bad query"_s, {}, {}});
        QCOMPARE(m_answered.size(), 1u);
    }

    void queryThatHangs_endsWithAnErrorAtTheTimeLimit()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}, {u"b"_s, "down"}});
        run->ask(service);
        m_backend->answer(1);
        QCOMPARE(m_answered.size(), 1u); // b did not wait
        m_clock.advance(30s);
        QVERIFY(!run->follow());
        QCOMPARE(m_answered.at(u"a"_s).at("A").error->detail, u"the data source did not answer within 30 s"_s);
        QVERIFY(*m_backend->asked[0]->query.isUnwanted);
        QVERIFY(run->isOver());
        m_backend->answer(0); // too late: not told again
    }

    void closedRun_tellsNothing()
    {
        QueryService service(m_registry, m_backends, runAtOnce);
        const auto run = runOf({{u"a"_s, "up"}});
        run->ask(service);
        run->close();
        m_backend->answer(0);
        QVERIFY(m_answered.empty());
    }

    void ruleWithoutQueries_isAnsweredAtOnce()
    {
        AlertRule rule = loadRule();
        rule.data.erase(rule.data.begin(), rule.data.begin() + 2);
        rule.data[0].model = R"({"type":"math","expression":"1"})";
        const auto prepared = std::make_shared<const PreparedRule>(rule);
        int told = 0;
        const auto run =
            std::make_shared<EvaluationRun>(1'000, std::vector{EvaluationRun::Rule{std::make_shared<TrackedRule>(prepared), prepared}},
                                            EvaluationRun::Limits{}, m_clock, [&](const auto &, qint64, const auto &) { ++told; });
        QueryService service(m_registry, m_backends, runAtOnce);
        run->ask(service);
        QCOMPARE(told, 1);
        QVERIFY(run->isOver());
    }
};

QTEST_APPLESS_MAIN(tst_evaluationrun)
#include "tst_evaluationrun.moc"
