#include "features/audit/writewindowroutes.h"

#include "api/describedjson.h"
#include "base/badrequest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::minutes writeWindowSpan{15};
constexpr qsizetype longestWriteReason = 500;

Result<void> requireSessionOf(const Principal &caller)
{
    if (caller.sessionId.isSet())
        return {};
    return fail(ErrorCode::InvalidInput, u"only a session has a window for writing: expected its cookie or token, got a password"_s,
                u"session.needed"_s);
}

Result<QString> writeReasonOf(const Request &request)
{
    const auto opening = request.json().and_then([](const JsonDocument &body) { return readBody<WriteWindowOpening>(body.root()); });
    if (!opening)
        return tl::unexpected(opening.error());
    const QString reason = opening->reason.trimmed();
    if (reason.isEmpty() || reason.size() > longestWriteReason)
        return badRequestData(u"reason: expected 1 to %1 characters, got %2"_s.arg(longestWriteReason).arg(reason.size()));
    return reason;
}

} // namespace

void WriteWindowRoutes::declare(Router &router)
{
    const std::string path = "/api/user/write-window";
    router.add({Method::Get, path, Access::user(), 0, handler(this, &WriteWindowRoutes::show)});
    router.add({Method::Put, path, Access::user(), 16_KiB, handler(this, &WriteWindowRoutes::open)});
    router.add({Method::Delete, path, Access::user(), 0, handler(this, &WriteWindowRoutes::close)});
}

Result<Response> WriteWindowRoutes::show(const Request &, const Principal &caller)
{
    return requireSessionOf(caller).and_then([&] { return m_store.find(caller.sessionId); }).map([](const WriteWindow &window) {
        return Response::json(jsonOf(window));
    });
}

Result<Response> WriteWindowRoutes::open(const Request &request, const Principal &caller)
{
    return requireSessionOf(caller)
        .and_then([&] { return writeReasonOf(request); })
        .and_then([&](const QString &reason) { return m_store.set(caller.sessionId, writeWindowSpan, reason); })
        .and_then([&] { return show(request, caller); });
}

Result<Response> WriteWindowRoutes::close(const Request &request, const Principal &caller)
{
    return requireSessionOf(caller).and_then([&] { return m_store.set(caller.sessionId, {}, {}); }).and_then([&] {
        return show(request, caller);
    });
}

} // namespace mdash
