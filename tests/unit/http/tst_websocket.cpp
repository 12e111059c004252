#include "httpfixture.h"
#include "platform/http/websocket.h"
#include "support/timelimits.h"
#include "websocketclient.h"

#include <QTest>

#include <atomic>

using namespace mdash;
using namespace std::chrono_literals;

namespace {

constexpr int Text = 1, Close = 8, Ping = 9, Pong = 10;

/// What became of the sockets of a test.
struct Fate
{
    std::atomic<int> opened = 0, closed = 0, messages = 0;
    std::atomic<bool> reads = true; // false: never asks for the next message
    std::mutex mutex;
    std::shared_ptr<WebSocket> last; // guarded by mutex

    std::shared_ptr<WebSocket> socket()
    {
        const std::lock_guard lock(mutex);
        return last;
    }
};

/// Answers each message with itself.
class Echo final : public WebSocketHandler
{
public:
    explicit Echo(Fate &fate) : m_fate(fate) {}
    void onOpen(std::shared_ptr<WebSocket> socket) override
    {
        m_socket = std::move(socket);
        {
            const std::lock_guard lock(m_fate.mutex);
            m_fate.last = m_socket;
        }
        ++m_fate.opened;
    }
    void onMessage(std::string text) override
    {
        ++m_fate.messages;
        m_socket->send(std::make_shared<const std::string>(std::move(text)));
        if (m_fate.reads)
            m_socket->readNext();
    }
    void onClosed() override { ++m_fate.closed; }

private:
    Fate &m_fate;
    std::shared_ptr<WebSocket> m_socket;
};

HttpOptions strict()
{
    HttpOptions options;
    options.nodeName = "node-7";
    options.limits.webSocketMessage = 1'000;
    options.limits.webSocketQueue = 1u << 20;
    options.webSocketOrigins = {"https://*.example.org"};
    return options;
}

/// A server with the route /socket.
struct Server : Fate, HttpFixture
{
    explicit Server(HttpOptions options = strict())
        : HttpFixture(
            [this](Router &router) {
                const auto upgrade = answering([this](const Request &request, const Principal &) {
                    return upgradeToWebSocket(request, std::make_shared<Echo>(*this));
                });
                router.add({Method::Get, "/socket", Access::everyone(), 0, upgrade});
                router.add({Method::Get, "/api/socket", Access::signedIn(), 0, upgrade});
            },
            std::move(options))
    {
    }
    ~Server()
    {
        server().stop();
        last.reset();
    }
};

} // namespace

class tst_websocket : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void upgrade_isAnsweredAndMessagesPass()
    {
        Server server;
        WebSocketClient client(server.port());
        QCOMPARE(client.answer.status, 101);
        QVERIFY(client.answer.has("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo="));
        QVERIFY(client.answer.has("X-Mdash-Node: node-7"));
        for (const std::string text : {"hello", "again"}) {
            client.sendText(text);
            QCOMPARE(client.read().payload, text);
        }
        client.sendFrame(0x01, "in "); // two fragments with a ping between them
        client.sendFrame(0x80 | Ping, "x");
        client.sendFrame(0x80, "pieces");
        QCOMPARE(client.read().opcode, Pong);
        QCOMPARE(client.read().payload, std::string("in pieces"));
    }

    void upgrade_needsWhatItNeeds_data()
    {
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArray>("headers");
        QTest::addColumn<int>("status");
        const QByteArray upgrade = "Upgrade: websocket\r\nConnection: Upgrade\r\n", version = "Sec-WebSocket-Version: 13\r\n",
                         key = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
        QTest::newRow("plain request") << QByteArray("/socket") << QByteArray() << 426;
        QTest::newRow("old version") << QByteArray("/socket") << upgrade + key + "Sec-WebSocket-Version: 8\r\n" << 426;
        QTest::newRow("no key") << QByteArray("/socket") << upgrade + version << 426;
        QTest::newRow("short key") << QByteArray("/socket") << upgrade + version + "Sec-WebSocket-Key: abcd\r\n" << 426;
        QTest::newRow("nobody") << QByteArray("/api/socket") << upgrade + version + key << 401;
        QTest::newRow("foreign site") << QByteArray("/api/socket") << upgrade + version + key + "Cookie: session=ada\r\nOrigin: https://evil.test\r\n" << 403;
        QTest::newRow("own site") << QByteArray("/api/socket") << upgrade + version + key + "Cookie: session=ada\r\nOrigin: http://localhost\r\n" << 101;
        QTest::newRow("allowed site") << QByteArray("/api/socket") << upgrade + version + key + "Cookie: session=ada\r\nOrigin: https://a.example.org\r\n" << 101;
        QTest::newRow("like an allowed one") << QByteArray("/api/socket") << upgrade + version + key + "Cookie: session=ada\r\nOrigin: https://a.example.org.evil.test\r\n" << 403;
        QTest::newRow("program") << QByteArray("/api/socket") << upgrade + version + key + "Authorization: Bearer robot\r\n" << 101;
    }
    void upgrade_needsWhatItNeeds()
    {
        QFETCH(QByteArray, target);
        QFETCH(QByteArray, headers);
        QFETCH(int, status);
        Server server;
        QCOMPARE(server.get(target.toStdString(), headers.toStdString()).status, status);
    }

    void upgrade_carriesTheNextCookieOfTheSession()
    {
        Server server;
        const WebSocketClient client(server.port(), "Cookie: session=ada\r\nOrigin: http://localhost\r\n");
        QCOMPARE(client.answer.header("Set-Cookie"), std::string("session=ada2; HttpOnly"));
    }

    void malformedFrame_endsTheSocketAlone_data()
    {
        QTest::addColumn<int>("first");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<bool>("isMasked");
        QTest::addColumn<int>("code");
        QTest::newRow("not masked") << 0x81 << QByteArray("x") << false << 1002;
        QTest::newRow("reserved bit") << 0xC1 << QByteArray("x") << true << 1002;
        QTest::newRow("unknown kind") << 0x83 << QByteArray("x") << true << 1002;
        QTest::newRow("continues nothing") << 0x80 << QByteArray("x") << true << 1002;
        QTest::newRow("ping in pieces") << 0x09 << QByteArray("x") << true << 1002;
        QTest::newRow("long ping") << 0x89 << QByteArray(126, 'x') << true << 1002;
        QTest::newRow("no UTF-8") << 0x81 << QByteArray("\xff\xfe") << true << 1007;
        QTest::newRow("too long") << 0x81 << QByteArray(1'001, 'x') << true << 1009;
    }
    void malformedFrame_endsTheSocketAlone()
    {
        QFETCH(int, first);
        QFETCH(QByteArray, payload);
        QFETCH(bool, isMasked);
        QFETCH(int, code);
        Server server;
        WebSocketClient bystander(server.port()), client(server.port());
        client.sendFrame(first, payload.toStdString(), isMasked);
        const auto frame = client.read();
        QCOMPARE(frame.opcode, Close);
        QCOMPARE(frame.closeCode(), code);
        QVERIFY(client.raw().waitForEnd(timeLimit(5s)));
        QTRY_COMPARE(server.closed.load(), 1);
        bystander.sendText("still here");
        QCOMPARE(bystander.read().payload, std::string("still here"));
    }

    void message_waitsUntilTheHandlerWantsIt()
    {
        Server server;
        server.reads = false;
        WebSocketClient client(server.port());
        client.sendText("first");
        client.sendText("second");
        QCOMPARE(client.read().payload, std::string("first"));
        QCOMPARE(client.read(50ms).opcode, 0);
        server.socket()->readNext();
        QCOMPARE(client.read().payload, std::string("second"));
    }

    void close_tellsWhatWaitsAndWhy()
    {
        Server server;
        WebSocketClient client(server.port());
        QTRY_COMPARE(server.opened.load(), 1);
        const auto socket = server.socket();
        socket->send(std::make_shared<const std::string>("last words"));
        socket->close(1001, "moved");
        QCOMPARE(client.read().payload, std::string("last words"));
        const auto frame = client.read();
        QCOMPARE(frame.closeCode(), 1001);
        QCOMPARE(frame.payload.substr(2), std::string("moved"));
        client.sendFrame(0x88, frame.payload);
        QVERIFY(client.raw().waitForEnd(timeLimit(5s)));
        QTRY_COMPARE(server.closed.load(), 1);
        socket->send(std::make_shared<const std::string>("to nobody"));
        socket->readNext();
        socket->close(1000, {});
    }

    void slowReader_isDropped()
    {
        Server server;
        WebSocketClient client(server.port(), {}, 4'096);
        QTRY_COMPARE(server.opened.load(), 1);
        const auto message = std::make_shared<const std::string>(64u << 10, 'x');
        for (int i = 0; i < 1'000 && server.closed == 0; ++i) {
            server.socket()->send(message);
            QTest::qWait(1);
        }
        QTRY_COMPARE(server.closed.load(), 1);
    }

    void silentClient_isPingedAndThenEnded()
    {
        HttpOptions options = strict();
        options.limits.webSocketPing = 100ms;
        Server server(options);
        WebSocketClient client(server.port());
        QCOMPARE(client.read().opcode, Ping);
        QVERIFY(client.raw().waitForEnd(timeLimit(5s))); // it says nothing
        QTRY_COMPARE(server.closed.load(), 1);
    }

    void client_thatGoesIsForgotten()
    {
        Server server;
        {
            WebSocketClient client(server.port());
            QTRY_COMPARE(server.opened.load(), 1);
        }
        QTRY_COMPARE(server.closed.load(), 1);
    }

    void stop_endsOpenSockets()
    {
        Fate *fate = nullptr;
        {
            auto server = std::make_unique<Server>();
            fate = server.get();
            WebSocketClient client(server->port());
            QTRY_COMPARE(server->opened.load(), 1);
            server->server().stop();
            QCOMPARE(fate->closed.load(), 1);
            QVERIFY(client.raw().waitForEnd(timeLimit(5s)));
        }
    }
};

QTEST_GUILESS_MAIN(tst_websocket)
#include "tst_websocket.moc"
