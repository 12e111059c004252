#include "platform/http/websocket.h"

#include "platform/http/tokenlist.h"

#include <QByteArray>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isKey(std::string_view text)
{
    constexpr qsizetype bytes = 16;
    const auto decoded = QByteArray::fromBase64Encoding(QByteArray(text.data(), static_cast<qsizetype>(text.size())),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    return decoded && (*decoded).size() == bytes;
}

} // namespace

bool wantsWebSocket(const Request &request)
{
    return request.method == Method::Get && hasToken(request.headerList("upgrade"), "websocket");
}

Response upgradeToWebSocket(const Request &request, std::shared_ptr<WebSocketHandler> handler)
{
    const std::string_view key = request.header("sec-websocket-key");
    if (wantsWebSocket(request) && hasToken(request.headerList("connection"), "upgrade") &&
        request.header("sec-websocket-version") == "13" && isKey(key)) {
        Response response;
        response.status = 101;
        response.upgrade = std::make_shared<const WebSocketUpgrade>(WebSocketUpgrade{std::string(key), std::move(handler)});
        return response;
    }
    Response response = toResponse(
        {ErrorCode::InvalidInput, userText("http.webSocketVersion", u"expected WebSocket version 13"_s), u"websocket.expected"_s, {}},
        request.traceId);
    response.status = 426;
    return std::move(response.header("Upgrade", "websocket").header("Sec-WebSocket-Version", "13"));
}

} // namespace mdash
