#include "features/identity/sessions/sessionauthenticator.h"

#include "base/utf8.h"
#include "features/identity/serviceaccounts/apitoken.h"
#include "features/identity/sessions/basiccredentials.h"
#include "features/identity/users/usersservice.h"
#include "platform/http/copybackend.h"
#include "platform/http/dispatcher.h"

#include <QLoggingCategory>

#include <charconv>

using namespace Qt::Literals::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcSessions)

namespace mdash {
namespace {

Authentication refused(const UserText &sentence, const QString &messageId = {})
{
    Authentication answer;
    answer.error = Error{ErrorCode::Unauthenticated, sentence, messageId, {}};
    return answer;
}

Authentication failed(const Error &error)
{
    Authentication answer;
    answer.error = error;
    return answer;
}

/// The organisation that a header asks for; 0 if none does.
OrgId wantedOrganisation(const Request &request)
{
    for (const std::string_view name : {"x-grafana-org-id", "x-dashboard-org-id"}) {
        const std::string_view text = request.header(name);
        qint64 id = 0;
        if (!text.empty() && std::from_chars(text.data(), text.data() + text.size(), id).ec == std::errc{} && id > 0)
            return OrgId{id};
    }
    return OrgId{request.rawQuery.empty() ? 0 : std::max<qint64>(0, request.queryInteger("targetOrgId", 0))};
}

bool isPageLoad(const Request &request)
{
    return request.method == Method::Get && !isApiPath(request.path);
}

} // namespace

Principal principalOf(const Identity &identity, Principal::Kind kind)
{
    Principal who;
    who.kind = kind;
    who.userId = identity.userId;
    // A user is in no organisation where they are not a member. A server administrator manages all of them, without a role.
    who.orgId = identity.isMember || identity.isServerAdmin ? identity.orgId : OrgId{};
    who.role = identity.role;
    who.isServerAdmin = identity.isServerAdmin;
    who.login = identity.login;
    who.name = identity.name;
    who.email = identity.email;
    return who;
}

Result<Principal> principalOf(const StoredToken &token)
{
    if (token.revokedAt)
        return fail(ErrorCode::Unauthenticated, userText("auth.revokedToken", u"Revoked token"_s), u"token.revoked"_s);
    if (token.expiresAt && *token.expiresAt <= token.now)
        return fail(ErrorCode::Unauthenticated, userText("auth.expiredApiKey", u"Expired API key"_s), u"token.expired"_s);
    if (!token.isApiKey && !token.owner.userId.isSet())
        return fail(ErrorCode::Unauthenticated, userText("auth.invalidApiKey", u"invalid API key"_s), u"token.invalid"_s);
    if (token.owner.isDisabled)
        return fail(ErrorCode::Unauthenticated, userText("auth.serviceAccountDisabled", u"Service account is disabled"_s),
                    u"token.disabled"_s);
    Principal who = token.isApiKey
                        ? Principal{.kind = Principal::Kind::ApiKey, .orgId = token.orgId, .role = token.role, .name = token.name}
                        : principalOf(token.owner, Principal::Kind::ServiceAccount);
    who.tokenId = token.id;
    return who;
}

ClientTraits traitsOf(const Request &request)
{
    return {fromUtf8(request.clientAddress).left(45), fromUtf8(request.header("user-agent")).left(255), request.isFromStrangeProxy};
}

Authentication SessionAuthenticator::authenticate(const Request &request)
{
    const OrgId wantedOrg = wantedOrganisation(request);
    if (auto jwt = byHeaders(m_external->byJwt(request, wantedOrg), request))
        return *std::move(jwt);
    // An auth proxy may pass on an Authorization header that was meant for the proxy itself.
    auto authorized = byAuthorization(request);
    if (authorized && !(authorized->error && authorized->error->code == ErrorCode::Unauthenticated))
        return *std::move(authorized);
    const auto proxy = m_external->byProxy(request, wantedOrg);
    if (auto proxied = byHeaders(proxy, request))
        return *std::move(proxied);
    if (authorized)
        return *std::move(authorized);
    if (const std::string_view token = m_cookies.read(request); !token.empty())
        return byCookie(token, request);
    if (m_options.anonymousIsEnabled)
        return anonymously(request);
    return {.error = proxy->ignoredBecause};
}

std::optional<Authentication> SessionAuthenticator::byHeaders(const Result<HeaderAuthentication> &found, const Request &request)
{
    if (!found)
        return failed(found.error());
    if (found->wait)
        return Authentication{.wait = found->wait};
    if (!found->identity)
        return std::nullopt;
    Authentication result = signedIn(*found->identity, Principal::Kind::User, found->now);
    result.principal.validFor = found->validFor;
    result.isByProxy = true;
    if (!request.rawQuery.empty() && isPageLoad(request))
        switchOrganisation(result, request, *found->identity);
    return result;
}

std::optional<Authentication> SessionAuthenticator::byAuthorization(const Request &request)
{
    const std::string_view authorization = request.header("authorization");
    if (const auto token = parseBearer(authorization)) {
        const auto session = m_sessions.checkBearer(*token, wantedOrganisation(request), traitsOf(request));
        Authentication answer = session ? bySession(*session) : byToken(*token, request);
        answer.isByHeader = true;
        return answer;
    }
    if (m_options.basicIsEnabled && isBasic(authorization))
        return byPassword(authorization, request);
    return std::nullopt;
}

/// An imported token costs Grafana's slow hash once: then it has ours.
Result<std::optional<StoredToken>> SessionAuthenticator::findOwnOrImportedToken(std::string_view token, const Request &request)
{
    const QString hash = tokenHash(token);
    auto found = m_store.findToken(hash);
    const bool hasOwnChecksum = isServiceAccountToken(token) && !isGrafanaToken(token);
    if (!found || *found || hasOwnChecksum)
        return found;
    const auto mayBeImported = m_store.hasTokenHashFrom(importedTokenMark);
    if (!mayBeImported)
        return tl::unexpected(mayBeImported.error());
    const QByteArray network = networkOf(request.clientAddress);
    const auto former = *mayBeImported ? m_importedHashes.of(token, hash, network) : Result<QString>();
    if (!former)
        return tl::unexpected(former.error());
    if (!former->isEmpty())
        found = m_store.findToken(*former);
    if (found && *found) {
        m_importedHashes.wasFound(network);
        static_cast<void>(m_store.replaceTokenHash(*former, hash)); // else at its next use
    }
    return found && !*found ? m_store.findToken(hash) : found; // another request may have replaced it meanwhile
}

Authentication SessionAuthenticator::byToken(std::string_view token, const Request &request)
{
    const UserText invalid = userText("auth.invalidApiKey", u"invalid API key"_s);
    const QString messageId = u"token.invalid"_s;
    if (!looksLikeToken(token))
        return refused(invalid, messageId);
    const auto found = findOwnOrImportedToken(token, request);
    if (!found)
        return failed(found.error());
    if (!*found)
        return refused(invalid, messageId);
    const StoredToken &stored = **found;
    auto who = principalOf(stored);
    if (!who)
        return failed(who.error());
    constexpr qint64 minute = 60'000;
    if (!m_options.isOnCopy && (!stored.lastUsedAt || *stored.lastUsedAt < stored.now - minute))
        static_cast<void>(m_store.touchToken(stored.id)); // what is lost here is a date in a list
    if (!stored.isApiKey)
        noteSeen(stored.owner, stored.now);
    return {.principal = *std::move(who)};
}

Authentication SessionAuthenticator::byPassword(std::string_view authorization, const Request &request)
{
    const auto credentials = parseBasic(authorization);
    if (!credentials)
        return refused(userText("auth.invalidBasicAuth", u"Invalid Basic Auth Header"_s));
    if (credentials->user == "api_key"_L1)
        return byToken(std::string_view(credentials->password.reveal()), request);
    if (m_options.isOnCopy)
        return failed(notPossibleInOutage());
    const auto outcome = m_passwords.check(credentials->user, credentials->password, wantedOrganisation(request), request.clientAddress);
    if (!outcome)
        return failed(outcome.error());
    if (outcome->wait) {
        Authentication answer;
        answer.wait = outcome->wait;
        return answer;
    }
    if (!outcome->credentials)
        return refused(userText("auth.invalidCredentials", u"Invalid username or password"_s), u"login.invalid"_s);
    return signedIn(outcome->credentials->identity, Principal::Kind::User, outcome->credentials->now);
}

Authentication SessionAuthenticator::bySession(const SessionCheck &check)
{
    if (check.isRemembered)
        return remembered(check);
    if (check.mayArrive)
        return {.error = m_options.isInOutageMode() ? notPossibleInOutage() : *check.refusal, .wait = m_options.awaitJournal()};
    if (check.refusal)
        return failed(*check.refusal);
    Authentication answer = signedIn(check.identity, Principal::Kind::User, check.now);
    answer.principal.sessionId = check.id;
    answer.principal.isReadOnly = check.isReadOnly;
    answer.principal.writeReason = check.writeReason;
    if (check.isRefreshDue && !m_options.isOnCopy)
        answer.wait = m_external->refreshTokens(check.id);
    return answer;
}

Authentication SessionAuthenticator::byCookie(std::string_view token, const Request &request)
{
    const SessionCheck check = m_sessions.check(token, wantedOrganisation(request), traitsOf(request));
    Authentication answer = bySession(check);
    if (check.clearsCookie && answer.error->code == ErrorCode::Unauthenticated)
        answer.setCookies = m_cookies.clear();
    if (check.isStale)
        repeatStale(answer, request);
    if (check.refusal)
        return answer;
    if (check.token)
        answer.setCookies = m_cookies.write(*check.token);
    if (!request.rawQuery.empty() && isPageLoad(request))
        switchOrganisation(answer, request, check.identity);
    return answer;
}

void SessionAuthenticator::noteSeen(const Identity &identity, qint64 now)
{
    if (!m_options.isOnCopy && (!identity.lastSeenAt || *identity.lastSeenAt < now - m_options.lastSeenInterval.count()))
        static_cast<void>(m_store.touchUser(identity.userId, m_options.lastSeenInterval)); // as with tokens
}

Authentication SessionAuthenticator::signedIn(const Identity &identity, Principal::Kind kind, qint64 now)
{
    noteSeen(identity, now);
    Authentication answer;
    answer.principal = principalOf(identity, kind);
    return answer;
}

/// Still refused, but for routes that answer from memory. No cookie is touched.
Authentication SessionAuthenticator::remembered(const SessionCheck &check) const
{
    constexpr std::chrono::seconds oldest{75}; // a node cut off from events would show what was changed long ago
    Authentication answer = failed(*check.refusal);
    const Millis age = m_options.ageOfMemory();
    if (age > oldest)
        return answer;
    answer.principal = principalOf(check.identity, Principal::Kind::User);
    answer.principal.sessionId = check.id;
    answer.principal.staleFor = age;
    return answer;
}

void SessionAuthenticator::repeatStale(Authentication &answer, const Request &request) const
{
    if (!isPageLoad(request) || m_cookies.wasRepeated(request))
        return;
    answer.error.reset();
    answer.redirect = m_options.subUrl + request.rawPath + (request.rawQuery.empty() ? "" : "?" + request.rawQuery);
    answer.setCookies = {m_cookies.markRepeated()};
}

void SessionAuthenticator::switchOrganisation(Authentication &answer, const Request &request, const Identity &identity)
{
    const OrgId wanted{std::max<qint64>(0, request.queryInteger("orgId", 0))};
    const std::string_view site = request.header("sec-fetch-site");
    const bool isPicture = request.header("sec-fetch-dest") == "image"; // in a text panel, which somebody else wrote
    const bool isOurs = !isPicture && (site.empty() || site == "same-origin" || site == "none");
    if (!wanted.isSet() || wanted == identity.orgId || !isOurs)
        return;
    if (const auto switched = m_users.setActiveOrg(identity.userId, wanted); !switched) {
        if (switched.error().code != ErrorCode::Unauthenticated)
            answer.error = switched.error();
        // A stranger gets the page, which explains the refusal, but nothing from their own organisation in its place.
        answer.principal.orgId = {};
        answer.principal.role = OrgRole::None;
        return;
    }
    answer.redirect = m_options.subUrl + request.rawPath + "?" + request.rawQuery;
}

Authentication SessionAuthenticator::anonymously(const Request &request)
{
    if (!request.rawQuery.empty() && request.queryBoolean("forceLogin"))
        return {};
    const auto orgId = m_store.organisationByName(m_options.anonymousOrg);
    if (!orgId)
        return failed(orgId.error());
    if (!orgId->isSet())
        qCWarning(lcSessions) << "anonymous access does not work: the organisation in [auth.anonymous] org_name does not exist:"
                              << m_options.anonymousOrg;
    const qint64 wanted = request.rawQuery.empty() ? 0 : request.queryInteger("orgId", 0);
    if (!orgId->isSet() || (wanted > 0 && wanted != orgId->value))
        return {};
    Authentication answer;
    answer.principal.kind = Principal::Kind::Anonymous;
    answer.principal.orgId = *orgId;
    answer.principal.role = m_options.anonymousRole;
    return answer;
}

} // namespace mdash
