#include "client/clustermonitor.h"

#include "api/alerting/deliverystatus.h"
#include "support/fakeupstream.h"
#include "support/timelimits.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

namespace {

struct WatchedNode : test::FakeUpstream
{
    WatchedNode()
    {
        answer("/readyz", R"({"database":"ok"})");
        answer("/api/login/console", R"({"token":"t"})");
        QObject::connect(&monitor, &ClusterMonitor::polled, &monitor, [this](const std::vector<ProbeResult> &all) {
            seenLast = all.empty() ? ProbeResult() : all.front();
            ++looks;
        });
    }
    [[nodiscard]] QString address() const { return QString::fromStdString(url()); }
    HealthProblem poll()
    {
        const int before = looks;
        monitor.poll();
        std::ignore = QTest::qWaitFor([&] { return looks > before; }, hangLimit);
        return seenLast.problem;
    }

    std::unique_ptr<ClusterClient> client;
    ClusterMonitor monitor{{}, [this](const QString &) { return client.get(); }};
    ProbeResult seenLast;
    int looks = 0;
};

} // namespace

class tst_ClusterMonitor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void poll_distinguishesProblems_andNeverSignsIn()
    {
        WatchedNode node;
        auto other = std::make_unique<test::FakeUpstream>();
        const QString gone = QString::fromStdString(other->url());
        other.reset();
        node.monitor.watch({{.id = u"a"_s, .nodes = {gone, node.address()}, .isWatched = true}, {.id = u"b"_s, .nodes = {gone}}});
        QCOMPARE(node.poll(), HealthProblem::None);

        node.answer("/readyz", R"({"database":"failing"})", 503);
        QCOMPARE(node.poll(), HealthProblem::NoDatabase);
        node.answer("/readyz", R"({"database":"ok"})", 503);
        QCOMPARE(node.poll(), HealthProblem::NotReady);
        node.monitor.watch({{.id = u"a"_s, .nodes = {gone}, .isWatched = true}});
        QCOMPARE(node.poll(), HealthProblem::NoNode);

        for (const auto &request : node.seen())
            QCOMPARE(request.path, "/readyz");
    }

    void poll_reportsAFailingLoadBalancerAlthoughANodeIsReady()
    {
        WatchedNode node;
        test::FakeUpstream balancer;
        balancer.answer("/readyz", "No server is available", 503);
        node.monitor.useBalancers([&balancer](const Profile &) { return QUrl(QString::fromStdString(balancer.url())); });
        node.monitor.watch({{.id = u"a"_s, .nodes = {node.address()}, .isWatched = true}});
        QCOMPARE(node.poll(), HealthProblem::NoBalancer);

        balancer.answer("/readyz", R"({"database":"ok"})");
        QCOMPARE(node.poll(), HealthProblem::None);
    }

    void poll_reportsFailedAndLateNotifications()
    {
        WatchedNode node;
        const auto setTotals = [&node](qint64 overdue, qint64 failed, qint64 seconds) {
            node.answer("/api/alerting/delivery-status",
                        jsonOf(DeliveryStatus{overdue, overdue, failed, seconds, {{u"pager"_s, overdue, overdue, failed}}}));
        };
        setTotals(0, 1, 0);
        node.client = std::make_unique<ClusterClient>();
        node.client->open(QUrl(node.address()), {.user = u"ana"_s, .secret = Secret("x")});
        node.monitor.watch({{.id = u"a"_s, .nodes = {node.address()}, .isWatched = true}});

        QTRY_VERIFY(node.poll() == HealthProblem::LateMessage);
        QCOMPARE(node.seenLast.detail, u"Notifications to pager: 0 overdue, 1 failed."_s);
        setTotals(1, 0, 299);
        QTRY_VERIFY(node.poll() == HealthProblem::None);
        setTotals(1, 0, 301);
        QTRY_VERIFY(node.poll() == HealthProblem::LateMessage);
    }
};

QTEST_GUILESS_MAIN(tst_ClusterMonitor)
#include "tst_clustermonitor.moc"
