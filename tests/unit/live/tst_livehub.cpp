#include "features/operations/live/liveclient.h"
#include "features/operations/live/livehub.h"
#include "support/testclock.h"

#include <QTest>

#include <algorithm>

using namespace mdash;

namespace {

/// Keeps what a client is sent.
class FakeSocket final : public WebSocket
{
public:
    void send(std::shared_ptr<const std::string> text) override { sent.push_back(*text); }
    void readNext() override {}
    void close(quint16 code, std::string text) override
    {
        closeCode = code;
        reason = std::move(text);
    }

    std::vector<std::string> sent;
    int closeCode = 0;
    std::string reason;
};

struct Visitor
{
    explicit Visitor(LiveHub &hub) : client(std::make_shared<LiveClient>(hub, Principal{}))
    {
        handler().onOpen(socket);
        static_cast<void>(client->introduce());
    }
    [[nodiscard]] WebSocketHandler &handler() const { return *client; }

    std::shared_ptr<FakeSocket> socket = std::make_shared<FakeSocket>();
    std::shared_ptr<LiveClient> client;
};

const LiveChannel stream{OrgId{1}, "stream/plant/steam"};
const LiveChannel dashboard = LiveChannel::ofDashboard(OrgId{1}, "abc");

} // namespace

class tst_livehub : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void publish_reachesSubscribersAndTheOtherNodes()
    {
        TestClock clock;
        LiveHub hub(clock, {});
        std::vector<std::string> relayed;
        hub.attach([](const LiveHub::Task &) { return true; }, [&](const std::string &channel, const std::string &data) { relayed.push_back(channel + data); });
        const Visitor listener(hub), other(hub);
        QVERIFY(hub.subscribe(*listener.client, 7, stream, std::nullopt));
        QVERIFY(!hub.subscribe(*listener.client, 8, stream, std::nullopt)); // one is enough
        hub.publish(stream, "1");
        QCOMPARE(listener.socket->sent, (std::vector<std::string>{liveSubscribed(7, std::nullopt, {}), livePublication(stream.name(), "1")}));
        QVERIFY(other.socket->sent.empty());
        QCOMPARE(relayed, std::vector<std::string>{stream.name() + "1"});
    }

    void frame_isToldWithItsSchemaOnceAndWholeToWhoComesLate()
    {
        TestClock clock;
        LiveHub hub(clock, {});
        const std::string first = R"({"schema":{"a":1},"data":{"values":[1]}})", second = R"({"schema":{"a":1},"data":{"values":[2]}})";
        const Visitor early(hub), late(hub);
        QVERIFY(hub.subscribe(*early.client, 1, stream, std::nullopt));
        hub.deliver(stream.name(), first);
        hub.deliver(stream.name(), second);
        QCOMPARE(early.socket->sent[1], livePublication(stream.name(), first));
        QCOMPARE(early.socket->sent[2], livePublication(stream.name(), R"({"data":{"values":[2]}})"));
        QVERIFY(hub.subscribe(*late.client, 1, stream, std::nullopt));
        QCOMPARE(late.socket->sent.front(), liveSubscribed(1, std::nullopt, second));
    }

    void deliverAt_tellsEachSubscriberWhatHeHasNotSeen()
    {
        TestClock clock;
        LiveHub hub(clock, {});
        const Visitor behind(hub), ahead(hub);
        QVERIFY(hub.subscribe(*behind.client, 1, dashboard, LivePosition{"5", 2}));
        QVERIFY(hub.subscribe(*ahead.client, 1, dashboard, LivePosition{"5", 3}));
        QCOMPARE(hub.lowestOffset(dashboard.name()), qint64(2));
        hub.deliverAt(dashboard.name(), "{}", 3);
        hub.deliverAt(dashboard.name(), "{}", 3);
        QCOMPARE(behind.socket->sent.size(), std::size_t(2));
        QCOMPARE(ahead.socket->sent.size(), std::size_t(1));
    }

    void client_thatIsGoneLeavesNothingBehind()
    {
        TestClock clock;
        LiveHub hub(clock, {});
        {
            const Visitor visitor(hub);
            QVERIFY(hub.subscribe(*visitor.client, 1, dashboard, LivePosition{"5", 2}));
            QCOMPARE(hub.clientCount(), 1);
            visitor.handler().onClosed();
        }
        QCOMPARE(hub.clientCount(), 0);
        QVERIFY(hub.dashboards().empty());
    }

    void add_sendsAwayWhomItHasNoRoomFor()
    {
        TestClock clock;
        LiveHub hub(clock, {.mostClients = 1});
        const Visitor first(hub), second(hub);
        QCOMPARE(hub.clientCount(), 1);
        QCOMPARE(first.socket->closeCode, 0);
        QCOMPARE(second.socket->closeCode, static_cast<int>(LiveEnd::goingAway));
    }

    void moveSome_sendsAFifthAwayEachSecond()
    {
        TestClock clock;
        LiveHub hub(clock, {});
        std::vector<Visitor> visitors;
        for (int i = 0; i < 10; ++i)
            visitors.emplace_back(hub);
        const auto gone = [&] {
            return std::ranges::count_if(visitors, [](const Visitor &one) { return one.socket->closeCode == LiveEnd::goingAway; });
        };
        for (int second = 1; second <= 5; ++second) {
            hub.moveSome();
            QCOMPARE(static_cast<int>(gone()), 2 * second);
        }
        QVERIFY(visitors.front().socket->reason.starts_with("{\"reconnectAfter\":"));
    }

    void tick_pingsAndEndsWhoSaysNothing()
    {
        TestClock clock;
        LiveHub hub(clock, {});
        const Visitor visitor(hub);
        const auto silent = std::make_shared<LiveClient>(hub, Principal{});
        const auto socket = std::make_shared<FakeSocket>();
        static_cast<WebSocketHandler &>(*silent).onOpen(socket);
        for (int second = 0; second < 25; ++second)
            hub.tick();
        QCOMPARE(visitor.socket->sent, std::vector<std::string>{"{}"});
        QCOMPARE(socket->closeCode, static_cast<int>(LiveEnd::stale));
    }
};

QTEST_APPLESS_MAIN(tst_livehub)
#include "tst_livehub.moc"
