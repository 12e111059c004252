#include "platform/http/resourcestatus.h"

#include "platform/http/takeuntil.h"

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const char *reasonOfStatus(int status)
{
    switch (status) {
    case 400: return "BadRequest";
    case 401: return "Unauthorized";
    case 403: return "Forbidden";
    case 404: return "NotFound";
    case 409: return "Conflict";
    case 413: return "RequestEntityTooLarge";
    case 415: return "UnsupportedMediaType";
    case 422: return "Invalid";
    case 429: return "TooManyRequests";
    case 503: return "ServiceUnavailable";
    case 504: return "Timeout";
    default: return "InternalError";
    }
}

void writeStatusDetails(JsonWriter &json, std::string_view path, const JsonValue &plain)
{
    std::array<std::string_view, 8> segments; // /apis/GROUP/VERSION/namespaces/NAMESPACE/RESOURCE/NAME
    for (std::string_view &segment : segments)
        segment = takeUntil(path, '/');
    json.key("details").beginObject();
    if (!segments[6].empty())
        json.member("group", segments[2]).member("kind", segments[6]);
    if (const std::string_view name = plain["name"].string(segments[7]); !name.empty())
        json.member("name", name);
    if (plain["causes"].isArray())
        json.rawMember("causes", plain["causes"].json());
    json.endObject();
}

} // namespace

bool isResourcePath(std::string_view path)
{
    return path == "/apis" || path.starts_with("/apis/");
}

Response toResponseAt(std::string_view path, const Error &error, std::string_view traceId)
{
    Response response = toResponse(error, traceId);
    if (!isResourcePath(path))
        return response;
    const auto document = JsonDocument::parse(std::get<std::string>(response.body));
    if (!document)
        return response;
    const JsonValue plain = document->root();
    if (error.code == ErrorCode::PreconditionFailed)
        response.status = 409;
    const bool namesReason = error.messageId.startsWith("resources."_L1);
    const std::string reason = namesReason ? error.messageId.section(u'.', 1).toStdString() : reasonOfStatus(response.status);
    response.status = reason == "MethodNotAllowed" ? 405 : reason == "Expired" ? 410 : response.status;
    const QString message = plain["message"].text() + (plain["error"].isString() ? u": "_s + plain["error"].text() : QString());
    response.body = jsonBody([&](JsonWriter &json) {
        json.beginObject().member("kind", "Status").member("apiVersion", "v1").rawMember("metadata", "{}").member("status", "Failure");
        json.member("message", message).member("reason", reason).member("code", response.status);
        writeStatusDetails(json, path, plain);
        json.member("messageId", plain["messageId"].string()).member("traceID", traceId).endObject();
    });
    return response;
}

std::string namespaceOf(OrgId orgId)
{
    return orgId.value <= 1 ? "default" : "org-" + std::to_string(orgId.value);
}

OrgId organisationOfNamespace(const QString &name)
{
    return OrgId{name == "default"_L1 ? 1 : name.startsWith("org-"_L1) ? name.mid(4).toLongLong() : 0};
}

} // namespace mdash
