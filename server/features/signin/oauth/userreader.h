#pragma once

#include "features/signin/accounts/claimreader.h"
#include "features/signin/oauth/oauthtokens.h"
#include "features/signin/oauth/providerclient.h"

namespace mdash {

/// Reads who has signed in, in the way of each provider, and applies the `allowed_…` restrictions.
class OAuthUserReader
{
public:
    /// After a failure, @p user has what was read so far.
    OAuthUserReader(ProviderClient &client, const OAuthTokens &tokens, std::optional<Jwt> idToken, ClaimedUser &user)
        : m_client(client), m_accessToken(tokens.access), m_signInClaims(tokens.signInClaims), m_idToken(std::move(idToken)), m_user(user)
    {}
    /// Fails if the roles or a restriction depend on unknown claims.
    Result<void> readAtSignIn();
    /// Succeeds with what is known, which may not even be the subject. See completeness().
    Result<void> readAtRefresh();
    [[nodiscard]] const Result<void> &completeness() const { return m_claims.completeness(); }

private:
    Result<void> readClaims();
    Result<void> readProfile();
    Result<void> readGeneric();
    Result<void> readGenericNames(const ClaimReader::Source &source);
    Result<QStringList> fetchGenericTeams();
    Result<void> checkRestrictions();
    Result<void> requireVerifiedEmail() const;
    void decideSignUp();
    [[nodiscard]] Error missingEmail() const;

    // In userpresets.cpp:
    Result<void> readGitHub();
    Result<void> readGitLab();
    Result<void> readGitLabApi();
    Result<void> readGoogle();
    Result<QStringList> fetchGoogleGroups();
    Result<void> readAzureAd();
    Result<QStringList> fetchAzureGroups(const JsonValue &claims);
    Result<void> readOkta();

    /// Sets `m_userInfo` or `m_userInfoFailure`. Fails only if the response is about someone else.
    Result<void> fetchUserInfo(const QString &url);
    /// Call after fetchUserInfo(), if the provider has user information.
    Result<JsonValue> addIdToken();
    JsonValue addUserInfo();
    /// Fetches and adds the user information of a provider that has no other source.
    Result<JsonValue> requireUserInfo(const QString &url);
    /// The strings of the claim @p name, or why it is unknown.
    [[nodiscard]] Result<QStringList> listClaim(const JsonValue &claims, const std::string &name) const;
    void readStandardClaims(const JsonValue &claims);
    /// The field @p name of each element of the list at `api_url` + @p path.
    Result<QStringList> fetchField(const QString &path, std::string_view name);
    void fetchPrimaryEmail();
    void fetchOrganisations(const QString &path);

    ProviderClient &m_client;
    const Secret m_accessToken;
    const QStringList m_signInClaims;
    const std::optional<Jwt> m_idToken;
    ClaimedUser &m_user;
    const MethodSettings &m_settings = m_client.settings();
    ClaimReader m_claims{m_settings, m_user};
    ProviderEndpoints m_endpoints;
    std::optional<JsonDocument> m_userInfo;
    std::optional<Error> m_userInfoFailure, m_emailFailure;
    bool m_isEmailUnverified = false; // the provider says so, whereas many say nothing
    // What the restrictions compare. Each is unset if it does not apply to this provider.
    std::optional<Result<QStringList>> m_teamIds, m_organisations, m_hostedDomains;
};

} // namespace mdash
