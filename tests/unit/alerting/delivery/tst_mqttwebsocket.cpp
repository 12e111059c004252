#include "features/alerting/integrations/mqttprotocol.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::string_literals;

namespace {

struct SentFrame
{
    int opcode = 0;
    std::string mask, payload;
};

/// RFC 6455, section 5.2, for frames of less than 126 bytes.
std::vector<SentFrame> framesSentIn(std::string_view bytes)
{
    std::vector<SentFrame> frames;
    while (!bytes.empty()) {
        SentFrame frame{bytes[0] & 0x0f, std::string(bytes.substr(2, 4)), std::string(bytes.substr(6, bytes[1] & 0x7f))};
        for (std::size_t i = 0; i < frame.payload.size(); ++i)
            frame.payload[i] = static_cast<char>(frame.payload[i] ^ frame.mask[i % 4]);
        bytes.remove_prefix(6 + frame.payload.size());
        frames.push_back(frame);
    }
    return frames;
}

} // namespace

class tst_MqttWebSocket : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pingsAreAnsweredInOrder_andFramesHaveTheirOwnMasks()
    {
        const MqttPublication publication{"id", "", "", "topic", "text", 1, false, false, WebSocketClient(QUrl(u"ws://a/"_s), "mqtt")};
        const std::string connectionAccepted = "\x82\x04\x20\x02\x00\x00"s;
        const std::string received = "HTTP/1.1 101 OK\r\n\r\n\x89\x01x"s + connectionAccepted + "\x89\x01y";
        std::string replies;
        for (std::size_t size = 1; size <= received.size(); ++size) {
            const std::string longer = publication.after(received.substr(0, size)).dialogue.replies;
            QVERIFY(longer.starts_with(replies));
            replies = longer;
        }

        const std::vector<SentFrame> frames = framesSentIn(replies);
        QCOMPARE(frames.size(), 4u); // connect, pong, publish, pong
        QVERIFY(frames[1].opcode == 10 && frames[1].payload == "x" && frames[3].opcode == 10 && frames[3].payload == "y");
        QVERIFY(frames[2].payload.ends_with("text"));
        QVERIFY(frames[0].mask != frames[1].mask || frames[1].mask != frames[2].mask);
    }
};

QTEST_APPLESS_MAIN(tst_MqttWebSocket)
#include "tst_mqttwebsocket.moc"
