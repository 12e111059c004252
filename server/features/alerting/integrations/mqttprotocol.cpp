#include "features/alerting/integrations/mqttprotocol.h"

#include <array>

namespace mdash {

namespace {

enum class MqttType { Connect = 1, ConnAck, Publish, PubAck, PubRec, PubRel, PubComp, PingReq = 12, PingResp, Disconnect };
constexpr int mqttUnspecifiedError = 0x80;
constexpr std::string_view mqttPacketId("\0\1", 2);

struct MqttPacket
{
    MqttType type;
    std::string_view content;

    /// A reason code that is omitted means success.
    [[nodiscard]] int codeAt(std::size_t index) const { return index < content.size() ? static_cast<unsigned char>(content[index]) : 0; }
};

std::string mqttString(std::string_view text)
{
    return std::string{static_cast<char>(text.size() >> 8), static_cast<char>(text.size())}.append(text);
}

std::string mqttPacket(MqttType type, int flags = 0, std::string_view content = {})
{
    std::string packet(1, static_cast<char>(static_cast<int>(type) << 4 | flags));
    std::size_t length = content.size();
    for (; length > 0x7f; length >>= 7)
        packet += static_cast<char>(length | 0x80);
    return packet.append(1, static_cast<char>(length)).append(content);
}

/// Removes the first packet from @p bytes, if it is complete.
std::optional<MqttPacket> takeMqttPacket(std::string_view &bytes)
{
    for (std::size_t at = 1, length = 0; at < std::min<std::size_t>(bytes.size(), 5); ++at) {
        length |= static_cast<std::size_t>(bytes[at] & 0x7f) << 7 * (at - 1);
        if ((bytes[at] & 0x80) != 0)
            continue;
        if (bytes.size() <= at + length)
            break;
        const MqttPacket packet{static_cast<MqttType>(static_cast<unsigned char>(bytes[0]) >> 4), bytes.substr(at + 1, length)};
        bytes.remove_prefix(at + 1 + length);
        return packet;
    }
    return std::nullopt;
}

int refusalOfConnect(const MqttPacket &packet)
{
    constexpr std::array ofVersion3{0, 0x84, 0x85, 0x88, 0x86, 0x87};
    const int code = packet.type == MqttType::ConnAck ? packet.codeAt(1) : mqttUnspecifiedError;
    return code < std::ssize(ofVersion3) ? ofVersion3[static_cast<std::size_t>(code)] : code;
}

/// QoS 0 has no acknowledgement, but the response to a ping shows that the broker has read the message.
std::string mqttPublishPackets(const MqttPublication &message)
{
    std::string content = mqttString(message.topic);
    content.append(message.qos > 0 ? mqttPacketId : "").append(message.isVersion5 ? 1 : 0, '\0').append(message.payload);
    return mqttPacket(MqttType::Publish, message.qos << 1 | (message.isRetained ? 1 : 0), content) +
           (message.qos == 0 ? mqttPacket(MqttType::PingReq) : std::string());
}

} // namespace

std::string MqttPublication::connectPacket() const
{
    constexpr int cleanSession = 0x02, hasPassword = 0x40, hasUser = 0x80;
    constexpr char keepAliveSeconds = 60;
    const int flags = cleanSession | (user.empty() ? 0 : password.empty() ? hasUser : hasUser | hasPassword);
    std::string content = mqttString("MQTT") + std::string{isVersion5 ? '\5' : '\4', static_cast<char>(flags), '\0', keepAliveSeconds};
    content.append(isVersion5 ? 1 : 0, '\0').append(mqttString(clientId)); // no properties
    content.append((flags & hasUser) != 0 ? mqttString(user) : "").append((flags & hasPassword) != 0 ? mqttString(password) : "");
    return mqttPacket(MqttType::Connect, 0, content);
}

MqttPublication::Progress MqttPublication::after(std::string_view received) const
{
    using enum MqttType;
    Progress progress;
    std::string &replies = progress.dialogue.replies;
    const auto reply = [&](const std::string &packets) {
        replies += webSocket ? webSocket->frame(WebSocketClient::Opcode::Binary, packets, replies.size()) : packets;
    };
    const WebSocketClient::Received carried = webSocket ? WebSocketClient::read(received) : WebSocketClient::Received();
    // In the order of arrival, so that more input only adds to the replies.
    auto answerPingsBefore = [&, ping = carried.pings.begin()](std::size_t streamSize) mutable {
        for (; ping != carried.pings.end() && ping->streamSize < streamSize; ++ping)
            replies += webSocket->frame(WebSocketClient::Opcode::Pong, ping->payload, replies.size());
    };
    if (webSocket)
        received = carried.stream;
    if (carried.status == 101)
        reply(connectPacket());
    else
        progress.httpStatus = carried.status;
    progress.isSilent = received.empty();
    for (auto packet = takeMqttPacket(received); packet && !progress.dialogue.isOver; packet = takeMqttPacket(received)) {
        answerPingsBefore(carried.stream.size() - received.size());
        if (!progress.isConnected) {
            progress.refusal = refusalOfConnect(*packet);
            progress.isConnected = progress.refusal == 0;
            if (progress.isConnected)
                reply(mqttPublishPackets(*this));
        } else if (const int code = packet->codeAt(packet->type == Disconnect ? 0 : 2); code >= mqttUnspecifiedError) {
            progress.refusal = code;
        } else if (packet->type == PubRec) {
            reply(mqttPacket(PubRel, 2, mqttPacketId));
        } else if (packet->type == (qos == 0 ? PingResp : qos == 1 ? PubAck : PubComp)) {
            progress.isConfirmed = true;
            reply(mqttPacket(Disconnect));
        }
        progress.dialogue.isOver = progress.isConfirmed || progress.refusal != 0;
    }
    if (!progress.dialogue.isOver)
        answerPingsBefore(SIZE_MAX);
    progress.dialogue.isOver |= carried.isClosed;
    return progress;
}

} // namespace mdash
