#pragma once

#include "features/identity/sessions/authenticationstore.h"
#include "features/identity/sessions/externalsignin.h"
#include "features/identity/sessions/importedtokenhashes.h"
#include "features/identity/sessions/passwordcheck.h"
#include "features/identity/sessions/sessioncookies.h"
#include "features/identity/sessions/sessionsservice.h"
#include "platform/http/authenticator.h"

namespace mdash {

class UsersService;

struct AuthenticationOptions
{
    bool basicIsEnabled = true;       // [auth.basic] enabled
    bool anonymousIsEnabled = false;  // [auth.anonymous]
    QString anonymousOrg;
    OrgRole anonymousRole = OrgRole::Viewer;
    std::chrono::milliseconds lastSeenInterval = std::chrono::minutes{15}; // [users] last_seen_update_interval
    std::string subUrl;               // path of root_url without its last slash
    /// While the database does not answer: how old what this node remembers is.
    std::function<Millis()> ageOfMemory = [] { return Millis{0}; };
    bool isOnCopy = false; // in outage mode, which has no passwords and cannot store refreshed tokens
    std::function<bool()> isInOutageMode{}; // the node, whichever set of features asks
    std::function<QFuture<Result<void>>()> awaitJournal{}; // finishes after the next exchange of outage journals
};

/// Says who sends a request: JWT, bearer token, Basic, auth proxy, session cookie or anonymous, in this order; a bad credential of the
/// first kind that is there ends the request. One per worker; one statement a request.
class SessionAuthenticator final : public Authenticator
{
public:
    SessionAuthenticator(AuthenticationStore &store, SessionsService &sessions, UsersService &users, const SessionCookies &cookies,
                         PasswordCheck &passwords, ImportedTokenHashes &importedHashes, const AuthenticationOptions &options)
        : m_store(store), m_sessions(sessions), m_users(users), m_cookies(cookies), m_passwords(passwords),
          m_importedHashes(importedHashes), m_options(options)
    {
    }
    [[nodiscard]] Authentication authenticate(const Request &request) override;
    void stripCredentials(Request &request) override { m_external->stripCredentials(request); }
    void use(ExternalSignIn &external) { m_external = &external; }
    [[nodiscard]] ExternalSignIn &external() const { return *m_external; }
    [[nodiscard]] const AuthenticationOptions &options() const { return m_options; }

private:
    std::optional<Authentication> byAuthorization(const Request &request);
    std::optional<Authentication> byHeaders(const Result<HeaderAuthentication> &found, const Request &request);
    Result<std::optional<StoredToken>> findOwnOrImportedToken(std::string_view token, const Request &request);
    Authentication byToken(std::string_view token, const Request &request);
    Authentication byPassword(std::string_view authorization, const Request &request);
    Authentication byCookie(std::string_view token, const Request &request);
    Authentication bySession(const SessionCheck &check);
    Authentication anonymously(const Request &request);
    void noteSeen(const Identity &identity, qint64 now);
    Authentication signedIn(const Identity &identity, Principal::Kind kind, qint64 now);
    Authentication remembered(const SessionCheck &check) const;
    void repeatStale(Authentication &answer, const Request &request) const;
    void switchOrganisation(Authentication &answer, const Request &request, const Identity &identity);

    AuthenticationStore &m_store;
    SessionsService &m_sessions;
    UsersService &m_users;
    const SessionCookies &m_cookies;
    PasswordCheck &m_passwords;
    ImportedTokenHashes &m_importedHashes;
    AuthenticationOptions m_options;
    ExternalSignIn *m_external = &ExternalSignIn::none();
};

[[nodiscard]] Principal principalOf(const Identity &identity, Principal::Kind kind);
/// Fails with Unauthenticated if the token is no longer valid.
[[nodiscard]] Result<Principal> principalOf(const StoredToken &token);

/// Where a request comes from, within the lengths of the session table.
[[nodiscard]] ClientTraits traitsOf(const Request &request);

} // namespace mdash
