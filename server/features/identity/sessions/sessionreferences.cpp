#include "base/timestamp.h"
#include "base/try.h"
#include "features/identity/references/references.h"
#include "features/identity/sessions/sessionsfeature.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

Result<OwnedKind::Items> sessionItemsOf(SessionsService &service, const Principal &user)
{
    const std::vector<SessionEntry> sessions = TRY(service.listOf(user.userId));
    OwnedKind::Items items;
    for (const SessionEntry &session : sessions) {
        items.push_back({.id = QString::number(session.id.value),
                         .name = session.clientIp,
                         .detail = userText("offboarding.lastSeen", u"Last seen at %1 with %2"_s,
                                            formatTimestamp(std::max(session.seenAt, session.createdAt)), session.userAgent),
                         .canTransfer = false});
    }
    return items;
}

Result<std::vector<PossibleCaller>> anonymousCallersOf(AuthenticationStore &store, const AuthenticationOptions &options, OrgId orgId)
{
    const OrgId open = TRY(options.anonymousIsEnabled ? store.organisationByName(options.anonymousOrg) : OrgId{});
    std::vector<PossibleCaller> callers;
    if (open == orgId)
        callers.push_back({{.kind = u"anonymous"_s, .name = roleName(options.anonymousRole)}, UserId{}, options.anonymousRole});
    return callers;
}

} // namespace

void SessionsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"user_session.user_id"});
    references.addColumns(References::Handling::Internal, {"session_notice.user_id", "sign_in_code.user_id"});
    references.addOwned(
        {.kind = u"sessions"_s,
         .auditKind = "session",
         .label = userText("references.sessions", u"Sessions"_s),
         .revocation =
             userText("offboarding.revokeSession", u"The session ends. The user can sign in again unless the account is disabled."_s),
         .list = std::bind_front(sessionItemsOf, std::ref(service)),
         .change =
             [this](const OffboardingChange &change) { return service.revoke(change.leaver.userId, SessionId{change.id.toLongLong()}); },
         .isServerWide = true,
         .revokingDeletes = true});
    references.addCallers([this](OrgId orgId) { return anonymousCallersOf(authenticationStore, sessionAuthenticator.options(), orgId); });
}

} // namespace mdash
