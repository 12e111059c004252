#include "features/operations/live/liveprotocol.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

class tst_liveprotocol : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readLiveCommands_takesOneALine()
    {
        const auto commands = readLiveCommands("{\"id\":1,\"connect\":{\"name\":\"js\"}}\n{\"id\":2,\"subscribe\":{\"channel\":\"1/a/b/c\"}}\n{}\n{\"id\":3,\"new\":{}}");
        QVERIFY(commands);
        QCOMPARE(commands->size(), std::size_t(4));
        QCOMPARE(commands->at(0).kind, LiveCommand::Kind::Connect);
        QCOMPARE(commands->at(1).id, qint64(2));
        QVERIFY(commands->at(1).body["channel"].string() == "1/a/b/c");
        QCOMPARE(commands->at(2).kind, LiveCommand::Kind::Pong);
        QCOMPARE(commands->at(3).kind, LiveCommand::Kind::Unknown);
    }

    void readLiveCommands_refusesWhatIsNoObject_data()
    {
        QTest::addColumn<QByteArray>("message");
        for (const char *message : {"{", "[]", "1", "null", "{}\nx", "\xff"})
            QTest::newRow(message) << QByteArray(message);
        QTest::newRow("too many") << QByteArray("{}\n").repeated(201);
    }
    void readLiveCommands_refusesWhatIsNoObject()
    {
        QFETCH(QByteArray, message);
        QVERIFY(!readLiveCommands(message.toStdString()));
    }

    void replies_areAsClientsReadThem()
    {
        QCOMPARE(liveReply(7, "publish"), std::string(R"({"id":7,"publish":{}})"));
        QCOMPARE(liveErrorReply(7, toLiveError({ErrorCode::Forbidden, u"no"_s, {}, {}})),
                 std::string(R"({"id":7,"error":{"code":103,"message":"permission denied"}})"));
        QCOMPARE(liveErrorReply(7, toLiveError({ErrorCode::Unavailable, u"secret host"_s, {}, {}})),
                 std::string(R"({"id":7,"error":{"code":100,"message":"internal server error","temporary":true}})"));
        QCOMPARE(liveSubscribed(7, std::nullopt, "{\"a\":1}"), std::string(R"({"id":7,"subscribe":{"data":{"a":1}}})"));
        QCOMPARE(livePublication("1/a/b/c", "2", 5), std::string(R"({"push":{"channel":"1/a/b/c","pub":{"data":2,"offset":5}}})"));
    }
};

QTEST_APPLESS_MAIN(tst_liveprotocol)
#include "tst_liveprotocol.moc"
