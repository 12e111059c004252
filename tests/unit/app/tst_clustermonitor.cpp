#include "client/lookout.h"

#include "api/deliverystatus.h"
#include "support/fakeupstream.h"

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
        QObject::connect(&lookout, &Lookout::looked, &lookout, [this](const std::vector<Sighting> &all) {
            seenLast = all.empty() ? Sighting() : all.front();
            ++looks;
        });
    }
    [[nodiscard]] QString address() const { return QString::fromStdString(url()); }
    Trouble look()
    {
        const int before = looks;
        lookout.look();
        std::ignore = QTest::qWaitFor([&] { return looks > before; });
        return seenLast.trouble;
    }

    std::unique_ptr<ClusterClient> client;
    Lookout lookout{{}, [this](const QString &) { return client.get(); }};
    Sighting seenLast;
    int looks = 0;
};

} // namespace

class tst_Lookout : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void look_tellsTheTroublesApart_andSignsInNowhere()
    {
        WatchedNode node;
        auto other = std::make_unique<test::FakeUpstream>();
        const QString gone = QString::fromStdString(other->url());
        other.reset();
        node.lookout.watch({{.id = u"a"_s, .nodes = {gone, node.address()}, .isWatched = true}, {.id = u"b"_s, .nodes = {gone}}});
        QCOMPARE(node.look(), Trouble::None);

        node.answer("/readyz", R"({"database":"failing"})", 503);
        QCOMPARE(node.look(), Trouble::NoDatabase);
        node.answer("/readyz", R"({"database":"ok"})", 503);
        QCOMPARE(node.look(), Trouble::NotReady);
        node.lookout.watch({{.id = u"a"_s, .nodes = {gone}, .isWatched = true}});
        QCOMPARE(node.look(), Trouble::NoNode);

        for (const auto &request : node.seen())
            QCOMPARE(request.path, "/readyz");
    }

    void look_reportsFailedAndLateNotifications()
    {
        WatchedNode node;
        const auto setTotals = [&node](qint64 overdue, qint64 failed, qint64 seconds) {
            node.answer("/api/alerting/delivery-status",
                        jsonOf(DeliveryStatus{overdue, overdue, failed, seconds, {{u"pager"_s, overdue, overdue, failed}}}));
        };
        setTotals(0, 1, 0);
        node.client = std::make_unique<ClusterClient>();
        node.client->open(QUrl(node.address()), {.user = u"ana"_s, .secret = Secret("x")});
        node.lookout.watch({{.id = u"a"_s, .nodes = {node.address()}, .isWatched = true}});

        QTRY_VERIFY(node.look() == Trouble::LateMessage);
        QCOMPARE(node.seenLast.detail, u"Notifications to pager: 0 overdue, 1 failed."_s);
        setTotals(1, 0, 299);
        QTRY_VERIFY(node.look() == Trouble::None);
        setTotals(1, 0, 301);
        QTRY_VERIFY(node.look() == Trouble::LateMessage);
    }

    void look_findsAMessageThatWaitsOnAnOlderNode()
    {
        WatchedNode node;
        node.answer("/api/alerting/delivery-status", "{}", 404);
        node.answer("/api/alerting/notifications", [](const test::FakeUpstream::Seen &seen) {
            const bool isAsked = seen.query.ends_with("to=now-5m&state=sending");
            return test::FakeUpstream::response(isAsked ? R"({"notifications":[{"title":"Disk","receiver":"pager"}]})" : "{}");
        });
        node.client = std::make_unique<ClusterClient>();
        node.client->open(QUrl(node.address()), {.user = u"ana"_s, .secret = Secret("x")});
        node.lookout.watch({{.id = u"a"_s, .nodes = {node.address()}, .isWatched = true}});

        QTRY_VERIFY(node.look() == Trouble::LateMessage);
        QCOMPARE(node.seenLast.detail, u"\"Disk\" has not reached pager for more than 5 minutes."_s);
        node.answer("/api/alerting/notifications", R"({"notifications":[]})");
        QTRY_VERIFY(node.look() == Trouble::None);
    }
};

QTEST_GUILESS_MAIN(tst_Lookout)
#include "tst_lookout.moc"
