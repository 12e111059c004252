#include "features/operations/audit/writewindowroutes.h"

#include "api/codec/describedjson.h"
#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::minutes writeWindowSpan{15};
constexpr qsizetype maxWriteReasonLength = 500;

Result<void> requireSessionOf(const Principal &caller)
{
    if (caller.sessionId.isSet())
        return {};
    return fail(ErrorCode::InvalidInput,
                userText("audit.writeAccessNeedsSession",
                         u"write access can be enabled only for a session: expected a session cookie or token, got a password"_s),
                u"session.needed"_s);
}

Result<QString> writeReasonOf(const Request &request)
{
    const JsonDocument body = TRY(request.json());
    const auto opening = TRY(readBody<WriteWindowOpening>(body.root()));
    const QString reason = opening.reason.trimmed();
    if (reason.isEmpty() || reason.size() > maxWriteReasonLength)
        return badRequestData(withLabel(u"reason"_s, userText("audit.invalidReasonLength", u"expected 1 to %1 characters, got %2"_s,
                                                              maxWriteReasonLength, reason.size())));
    return reason;
}

} // namespace

void WriteWindowRoutes::declare(Router &router)
{
    const std::string path = "/api/user/write-window";
    const Effect changes = Effect::writes({"write-window", {}, path}).evenIfReadOnly();
    router.add({Method::Get, path, Access::user(), 0, handler(this, &WriteWindowRoutes::show)});
    router.add({Method::Put, path, Access::user(),
                changes.worded(userText("auditAction.enabledWriteAccessSession", u"{actor} enabled write access for their session"_s)),
                16_KiB, handler(this, &WriteWindowRoutes::open)},
               OnCopy::OwnSession);
    router.add({Method::Delete, path, Access::user(),
                changes.worded(userText("auditAction.disabledWriteAccessSession", u"{actor} disabled write access for their session"_s)), 0,
                handler(this, &WriteWindowRoutes::close)},
               OnCopy::OwnSession);
}

Result<Response> WriteWindowRoutes::show(const Request &, const Principal &caller)
{
    TRY(requireSessionOf(caller));
    return m_store.find(caller.sessionId).map([](const WriteWindow &window) { return Response::json(jsonOf(window)); });
}

Result<Response> WriteWindowRoutes::open(const Request &request, const Principal &caller)
{
    TRY(requireSessionOf(caller));
    const QString reason = TRY(writeReasonOf(request));
    TRY(m_store.set(caller.sessionId, writeWindowSpan, reason));
    return show(request, caller);
}

Result<Response> WriteWindowRoutes::close(const Request &request, const Principal &caller)
{
    TRY(requireSessionOf(caller));
    TRY(m_store.set(caller.sessionId, {}, {}));
    return show(request, caller);
}

} // namespace mdash
