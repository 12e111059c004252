#include "runtime/serverruntime.h"

#include "../http/rawclient.h"
#include "support/timelimits.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

class tst_serverruntime : public QObject
{
    Q_OBJECT

    static NodeOptions nodeIn(const QString &folder)
    {
        const QStringList settings{u"cfg:paths.data="_s + folder,
                                   u"cfg:database.path=node.db"_s,
                                   u"cfg:server.http_addr=127.0.0.1"_s,
                                   u"cfg:server.http_port=0"_s,
                                   u"cfg:server.root_url=http://localhost:3000/"_s,
                                   u"cfg:server.worker_threads=2"_s,
                                   u"cfg:server.io_threads=1"_s,
                                   u"cfg:security.disable_initial_admin_creation=true"_s};
        return Settings::load({folder, {}, settings, {}}).and_then(readNodeOptions).value();
    }
    static RawAnswer get(const ServerRuntime &node, const std::string &path)
    {
        RawClient client(node.port());
        client.send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        return client.read();
    }

private Q_SLOTS:
    void start_servesThreeNodesInOneProcess()
    {
        std::vector<std::unique_ptr<QTemporaryDir>> folders;
        std::vector<std::unique_ptr<ServerRuntime>> nodes;
        for (int i = 0; i < 3; ++i) {
            folders.push_back(std::make_unique<QTemporaryDir>());
            nodes.push_back(std::make_unique<ServerRuntime>(nodeIn(folders.back()->path())));
            const auto started = nodes.back()->start();
            QVERIFY2(started, qPrintable(started ? UserText() : started.error().detail));
        }
        for (const auto &node : nodes) {
            QCOMPARE(get(*node, "/api/health").status, 200);
            QCOMPARE(get(*node, "/readyz").status, 200);
            QCOMPARE(get(*node, "/api/user").status, 401);
            QCOMPARE(get(*node, "/metrics").status, 200);
        }
        QVERIFY(nodes[0]->port() != nodes[1]->port());
    }

    void start_letsStopSignalsBeWatchedBeforeTheNodeIsReady()
    {
        const QTemporaryDir folder;
        ServerRuntime node(nodeIn(folder.path()));
        std::vector<int> statuses;
        connect(&node, &ServerRuntime::aboutToServe, this, [&] { statuses.push_back(get(node, "/readyz").status); });
        QVERIFY(node.start());
        statuses.push_back(get(node, "/readyz").status);
        QCOMPARE(statuses, (std::vector{503, 200}));
    }

    void start_twiceFindsItsData()
    {
        const QTemporaryDir folder;
        for (int turn = 0; turn < 2; ++turn) {
            ServerRuntime node(nodeIn(folder.path()));
            QVERIFY(node.start());
            QCOMPARE(get(node, "/readyz").status, 200);
        }
    }

    void start_saysWhatIsWrong()
    {
        const QTemporaryDir folder;
        ServerRuntime first(nodeIn(folder.path()));
        QVERIFY(first.start());

        NodeOptions samePort = nodeIn(folder.path() + u"/other"_s);
        samePort.server.port = first.port();
        ServerRuntime second(samePort);
        const auto started = second.start();
        QVERIFY(!started);
        QVERIFY2(started.error().detail.contains(QString::number(first.port())), qPrintable(started.error().detail));

        NodeOptions unwritable = nodeIn(u"/proc/none"_s);
        ServerRuntime third(unwritable);
        const auto refused = third.start();
        QVERIFY(!refused);
        QVERIFY2(refused.error().detail.contains(u"/proc/none"_s), qPrintable(refused.error().detail));
    }

    void start_refusesADatabaseInUseUnderAnotherName()
    {
        const QTemporaryDir folder;
        ServerRuntime first(nodeIn(folder.path()));
        QVERIFY(first.start());
        const QTemporaryDir other;
        NodeOptions linked = nodeIn(other.path());
        QVERIFY(QFile::link(folder.filePath(u"node.db"_s), linked.database.path));

        ServerRuntime second(linked);
        const auto started = second.start();

        QVERIFY(!started);
        QVERIFY2(started.error().detail.contains(u"is in use by process"_s), qPrintable(started.error().detail));
    }

    void drain_turnsAwayThenEnds()
    {
        const QTemporaryDir folder;
        ServerRuntime node(nodeIn(folder.path()));
        QVERIFY(node.start());
        QSignalSpy drained(&node, &ServerRuntime::drained);

        node.drain();
        const RawAnswer last = get(node, "/readyz");
        QCOMPARE(last.status, 503);
        QVERIFY(last.has("Connection: close"));
        QVERIFY(last.body.find("draining") != std::string::npos);

        QVERIFY(drained.wait(hangLimit));
        QVERIFY(!RawClient(node.port()).isConnected());
    }
};

QTEST_GUILESS_MAIN(tst_serverruntime)
#include "tst_serverruntime.moc"
