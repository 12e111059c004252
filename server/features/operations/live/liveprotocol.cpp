#include "features/operations/live/liveprotocol.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr JsonLimits limits{.bytes = 1u << 20, .depth = 64};
constexpr std::size_t mostCommands = 200; // of a message: a worker serves them without a pause

LiveCommand commandOf(JsonDocument document)
{
    using Kind = LiveCommand::Kind;
    static constexpr std::pair<const char *, Kind> kinds[] = {{"connect", Kind::Connect},
                                                              {"subscribe", Kind::Subscribe},
                                                              {"unsubscribe", Kind::Unsubscribe},
                                                              {"publish", Kind::Publish},
                                                              {"rpc", Kind::Rpc},
                                                              {"ping", Kind::Ping},
                                                              {"send", Kind::Send},
                                                              {"presence", Kind::Presence},
                                                              {"presence_stats", Kind::PresenceStats},
                                                              {"history", Kind::History}};
    LiveCommand command;
    command.document = std::make_shared<const JsonDocument>(std::move(document));
    const JsonValue root = command.document->root();
    if (root.size() == 0)
        return command;
    command.kind = Kind::Unknown;
    command.id = root["id"].integer();
    for (const auto &[name, kind] : kinds) {
        if (root[name].exists()) {
            command.kind = kind;
            command.body = root[name];
        }
    }
    return command;
}

template<class Write>
std::string object(Write write)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    write(json);
    json.endObject();
    return text;
}

} // namespace

Result<std::vector<LiveCommand>> readLiveCommands(std::string_view message)
{
    std::vector<LiveCommand> commands;
    while (!message.empty()) {
        const std::size_t end = std::min(message.find('\n'), message.size());
        const std::string_view line = message.substr(0, end);
        message.remove_prefix(std::min(end + 1, message.size()));
        if (line.empty())
            continue;
        auto document = JsonDocument::parse(line, limits);
        if (!document)
            return tl::unexpected(document.error());
        if (!document->root().isObject())
            return fail(ErrorCode::InvalidInput, u"expected a JSON object"_s);
        if (commands.size() == mostCommands)
            return fail(ErrorCode::InvalidInput, u"expected at most %1 commands"_s.arg(mostCommands));
        commands.push_back(commandOf(*std::move(document)));
    }
    return commands;
}

LiveError toLiveError(const Error &error)
{
    switch (error.code) {
    case ErrorCode::Forbidden:
    case ErrorCode::Unauthenticated: return {103, "permission denied"};
    case ErrorCode::NotFound: return {102, "unknown channel"};
    case ErrorCode::NotImplemented: return {104, "method not found"};
    case ErrorCode::Conflict: return {105, "already subscribed"};
    case ErrorCode::TooManyRequests: return {106, "limit exceeded"};
    case ErrorCode::InvalidInput: return {107, error.detail.isEmpty() ? "bad request" : "bad request: " + error.detail.toStdString()};
    case ErrorCode::Unprocessable: return {108, "not available"};
    case ErrorCode::PreconditionFailed: return {112, "unrecoverable position"};
    default: return {100, "internal server error", true};
    }
}

std::string liveReply(qint64 id, std::string_view kind, std::string_view resultJson)
{
    return object([&](JsonWriter &json) { json.member("id", id).rawMember(kind, resultJson); });
}

std::string liveErrorReply(qint64 id, const LiveError &error)
{
    return object([&](JsonWriter &json) {
        json.member("id", id).key("error").beginObject().member("code", error.code).member("message", error.message);
        if (error.isTemporary)
            json.member("temporary", true);
        json.endObject();
    });
}

std::string liveSubscribed(qint64 id, const std::optional<LivePosition> &position, std::string_view lastJson)
{
    return liveReply(id, "subscribe", object([&](JsonWriter &json) {
        if (position) {
            json.member("recoverable", true).member("positioned", true).member("epoch", position->epoch).member("offset", position->offset);
            json.member("recovered", position->isRecovered);
            if (position->wasRecovering)
                json.member("was_recovering", true);
        }
        if (!lastJson.empty())
            json.rawMember("data", lastJson);
    }));
}

std::string livePublication(std::string_view channel, std::string_view dataJson, qint64 offset)
{
    return object([&](JsonWriter &json) {
        json.key("push").beginObject().member("channel", channel).key("pub").beginObject().rawMember("data", dataJson);
        if (offset > 0)
            json.member("offset", offset);
        json.endObject().endObject();
    });
}

std::string liveJoinOrLeave(std::string_view channel, bool isJoin, std::string_view infoJson)
{
    return object([&](JsonWriter &json) {
        json.key("push").beginObject().member("channel", channel).key(isJoin ? "join" : "leave");
        json.beginObject().rawMember("info", infoJson).endObject().endObject();
    });
}

std::string liveUnsubscribed(std::string_view channel, int code, std::string_view reason)
{
    return object([&](JsonWriter &json) {
        json.key("push").beginObject().member("channel", channel).key("unsubscribe").beginObject();
        json.member("code", code).member("reason", reason).endObject().endObject();
    });
}

} // namespace mdash
