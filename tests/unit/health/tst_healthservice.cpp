#include "features/operations/health/healthroutes.h"

#include "base/json.h"

#include "support/testclock.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

class tst_healthservice : public QObject
{
    Q_OBJECT

    static int statusOf(const HealthService &health, const std::string &path)
    {
        DirectRoutes routes;
        declareHealth(routes, health, {[] { return "10.4.0"; }, "abc"});
        DirectAnswer answer;
        routes.find(path)->handler({}, answer);
        return answer.status;
    }

private Q_SLOTS:
    void starting_isAliveButNotReady()
    {
        TestBootClock clock;
        HealthService health(clock);
        health.setProgress(u"node-b"_s, u"3 of 9"_s);
        health.onDatabaseAnswered();

        QCOMPARE(statusOf(health, "/api/health"), 503); // balancers that ask this one would send requests
        QCOMPARE(statusOf(health, "/livez"), 200);
        QCOMPARE(statusOf(health, "/readyz"), 503);
        QCOMPARE(statusOf(health, "/healthz"), 200);
        const auto body = JsonDocument::parse(health.readiness());
        QCOMPARE(body->root()["state"].text(), u"starting"_s);
        QCOMPARE(body->root()["waitingFor"].text(), u"node-b"_s);
        QCOMPARE(body->root()["schema"].text(), u"3 of 9"_s);
    }

    void ready_endsWhenTheDatabaseIsSilent()
    {
        TestBootClock clock;
        HealthService health(clock);
        health.setState(NodeState::Ready);
        health.onDatabaseAnswered();
        health.onMainLoopTick();
        QCOMPARE(statusOf(health, "/readyz"), 200);
        QCOMPARE(statusOf(health, "/api/health"), 200);

        clock.advance(5001ms);
        QCOMPARE(statusOf(health, "/api/health"), 503);
        QCOMPARE(statusOf(health, "/readyz"), 200);
        clock.advance(5s);
        QCOMPARE(statusOf(health, "/readyz"), 503);
        QCOMPARE(statusOf(health, "/healthz"), 200);
    }

    void readiness_namesTheReasonByCategory()
    {
        TestBootClock clock;
        HealthService health(clock);
        const auto said = [&health] {
            const auto body = JsonDocument::parse(health.readiness());
            return QString(body->root()["reason"].text() + u'|' + body->root()["waitingFor"].text());
        };
        QCOMPARE(said(), u"starting|the node is starting"_s);
        health.setState(NodeState::Ready);
        health.onDatabaseAnswered();
        QCOMPARE(said(), u"|"_s);

        clock.advance(5001ms);
        QCOMPARE(said(), u"database-unreachable|the database is unreachable"_s);
        health.setDatabaseReadOnly(true);
        QCOMPARE(said(), u"database-read-only|the database is read-only"_s);
        health.onDatabaseAnswered();
        health.setDatabaseProblem("database-full", u"full"_s);
        QCOMPARE(said(), u"database-full|full"_s);
        health.setDatabaseProblem({}, {});
        health.setState(NodeState::Draining);
        QCOMPARE(said(), u"draining|the node is draining"_s);
        health.beginEnd();
        QCOMPARE(said(), u"stopping|the node is shutting down"_s);
    }

    void alive_needsTheMainLoopAndTheWorkers()
    {
        TestBootClock clock;
        HealthService health(clock);
        qint64 stalled = 0;
        health.setStallProbe([&] { return stalled; });
        health.setState(NodeState::Ready);
        health.onMainLoopTick();
        QVERIFY(health.isAlive());

        stalled = 60'001;
        QVERIFY(!health.isAlive());
        stalled = 0;
        clock.advance(10'001ms);
        QVERIFY(!health.isAlive());
    }

    void draining_isNotReady()
    {
        TestBootClock clock;
        HealthService health(clock);
        health.onDatabaseAnswered();
        health.onMainLoopTick();
        health.setState(NodeState::Draining);

        QCOMPARE(statusOf(health, "/readyz"), 503);
        QCOMPARE(statusOf(health, "/livez"), 200);
        QCOMPARE(statusOf(health, "/api/health"), 200);

        health.beginEnd();
        QCOMPARE(health.state(), NodeState::Draining);
        QCOMPARE(statusOf(health, "/livez"), 200);
        QCOMPARE(statusOf(health, "/api/health"), 503);
    }

    void health_leavesOutWhatIsHidden()
    {
        TestBootClock clock;
        HealthService health(clock);
        health.setState(NodeState::Ready);
        health.onDatabaseAnswered();
        DirectRoutes routes;
        declareHealth(routes, health, {[] { return ""; }, {}});
        DirectAnswer answer;
        routes.find("/api/health")->handler({}, answer);
        QCOMPARE(answer.owned, std::string("{\"database\":\"ok\"}"));
    }
};

QTEST_APPLESS_MAIN(tst_healthservice)
#include "tst_healthservice.moc"
