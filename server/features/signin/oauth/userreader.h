#pragma once

#include "features/signin/accounts/claimreader.h"
#include "features/signin/oauth/providerclient.h"

namespace mdash {

/// Reads who has signed in, in the way of each provider, and applies the `allowed_…` restrictions. If groups cannot be fetched, it refuses
/// the sign-in, because continuing without them would demote the user.
class OAuthUserReader
{
public:
    /// After a failure, @p user has what was read so far.
    OAuthUserReader(ProviderClient &client, Secret accessToken, std::optional<Jwt> idToken, ClaimedUser &user)
        : m_client(client), m_accessToken(std::move(accessToken)), m_idToken(std::move(idToken)), m_user(user)
    {}
    Result<void> read();

private:
    Result<void> readProfile();
    Result<void> readGeneric();
    Result<void> readGenericNames(const ClaimReader::Source &source);
    Result<void> checkGenericTeams();

    // In userpresets.cpp:
    Result<void> readGitHub();
    Result<void> readGitLab();
    Result<void> readGitLabApi();
    Result<void> readGoogle();
    Result<void> readGoogleGroups();
    Result<void> readAzureAd();
    Result<void> readOkta();

    JsonValue addIdToken();
    Result<JsonValue> addUserInfo(const QString &url);
    void readStandardClaims(const JsonValue &claims);
    /// The field @p name of each element of the list at `api_url` + @p path.
    Result<QStringList> fetchField(const QString &path, std::string_view name);
    Result<void> fetchPrimaryEmail();
    Result<void> requireVerifiedEmail() const;
    Result<void> requireTeam(const QStringList &ids);
    Result<void> requireOrganisation(const QStringList &names);
    Result<void> requireDomain(const QString &domain);
    Result<void> checkOrganisations(const QString &path);

    ProviderClient &m_client;
    const Secret m_accessToken;
    const std::optional<Jwt> m_idToken;
    ClaimedUser &m_user;
    const MethodSettings &m_settings = m_client.settings();
    ClaimReader m_claims{m_settings, m_user};
    ProviderEndpoints m_endpoints;
    std::optional<Error> m_userInfoOutage;
};

} // namespace mdash
