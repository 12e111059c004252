#pragma once

#include "base/error.h"
#include "base/json.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// The messages of `/api/live/ws`: version 2 of the Centrifuge protocol as JSON.
struct LiveCommand
{
    enum class Kind { Pong, Connect, Subscribe, Unsubscribe, Publish, Rpc, Ping, Send, Presence, PresenceStats, History, Unknown };

    Kind kind = Kind::Pong;
    qint64 id = 0;  // of the answer
    JsonValue body; // of `document`
    std::shared_ptr<const JsonDocument> document;
};

/// A message may hold several commands, one a line. Fails with InvalidInput if a line is no JSON object.
[[nodiscard]] Result<std::vector<LiveCommand>> readLiveCommands(std::string_view message);

/// What a client is told instead of a result.
struct LiveError
{
    int code;
    std::string message;
    bool isTemporary = false; // clients try again
};

/// Only here do our errors become codes of the protocol.
[[nodiscard]] LiveError toLiveError(const Error &error);

/// A place in the history of a channel, from which a client goes on after a cut.
struct LivePosition
{
    std::string epoch; // another history has another epoch
    qint64 offset = 0;
    bool isRecovered = false; // the client's own: what it missed follows
    bool wasRecovering = false; // the client named one
};

[[nodiscard]] std::string liveReply(qint64 id, std::string_view kind, std::string_view resultJson = "{}");
[[nodiscard]] std::string liveErrorReply(qint64 id, const LiveError &error);
/// @p lastJson is the channel's newest message, if it is to be seen at once.
[[nodiscard]] std::string liveSubscribed(qint64 id, const std::optional<LivePosition> &position, std::string_view lastJson);
/// @p offset 0: has no place in the history.
[[nodiscard]] std::string livePublication(std::string_view channel, std::string_view dataJson, qint64 offset = 0);
[[nodiscard]] std::string liveJoinOrLeave(std::string_view channel, bool isJoin, std::string_view infoJson);
/// The subscription ended by our decision.
[[nodiscard]] std::string liveUnsubscribed(std::string_view channel, int code, std::string_view reason);

/// Codes with which sockets are closed. Clients come back after those below 3500.
struct LiveEnd
{
    static constexpr quint16 goingAway = 1001;
    static constexpr quint16 serverError = 3004;
    static constexpr quint16 reconnect = 3011;
    static constexpr quint16 sessionEnded = 3500;
    static constexpr quint16 badRequest = 3501;
    static constexpr quint16 stale = 3502;
};

} // namespace mdash
