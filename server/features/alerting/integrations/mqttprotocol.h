#pragma once

#include "features/alerting/integrations/websocketclient.h"
#include "platform/net/egress.h"

namespace mdash {

/// Publishes one message in a clean session of MQTT 5 or 3.1.1. Pure: the state follows from the bytes that the broker has sent.
struct MqttPublication
{
    static constexpr std::size_t maxStringBytes = 65'535;

    struct Progress
    {
        DialogueState dialogue;
        bool isConnected = false, isConfirmed = false;
        int refusal = 0; // the reason code of version 5, from 0x80
        int httpStatus = 0; // with which a WebSocket was refused
        bool isSilent = true; // the broker has sent nothing of MQTT
    };

    /// What the client sends first.
    [[nodiscard]] std::string opening() const { return webSocket ? webSocket->handshake() : connectPacket(); }
    [[nodiscard]] std::string connectPacket() const;
    [[nodiscard]] Progress after(std::string_view received) const;

    std::string clientId, user, password, topic, payload;
    int qos = 0;
    bool isRetained = false;
    bool isVersion5 = true;
    std::optional<WebSocketClient> webSocket{}; // that carries the packets
};

} // namespace mdash
