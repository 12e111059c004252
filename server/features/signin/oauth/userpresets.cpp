#include "base/try.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/oauth/userreader.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> OAuthUserReader::readGitHub()
{
    const JsonValue info = TRY(requireUserInfo(m_endpoints.api));
    readStandardClaims(info);
    m_user.login = info["login"].text();
    m_user.name = m_user.name.isEmpty() ? m_user.login : m_user.name;
    const auto teams = m_client.fetchList(m_endpoints.api + "/teams?per_page=100"_L1, m_accessToken);
    QStringList ids, groups;
    for (const JsonValue &team : (teams ? teams->root() : JsonValue()).elements()) {
        ids << claimId(team["id"]) << claimId(team["parent"]["id"]);
        groups << team["html_url"].text() << u"@%1/%2"_s.arg(team["organization"]["login"].text(), team["slug"].text());
    }
    groups.removeAll(QString());
    m_claims.setGroups(teams.map([&](const JsonDocument &) { return groups; }));
    m_teamIds = teams.map([&](const JsonDocument &) { return ids; });
    fetchOrganisations(u"/orgs?per_page=100"_s);
    if (m_user.email.isEmpty())
        fetchPrimaryEmail();
    return {};
}

Result<void> OAuthUserReader::readGitLab()
{
    TRY(fetchUserInfo(QUrl(m_endpoints.authorization).resolved(QUrl(u"userinfo"_s)).toString(QUrl::FullyEncoded)));
    const JsonValue claims = TRY(addIdToken());
    const JsonValue info = addUserInfo();
    readStandardClaims(m_idToken ? claims : info);
    m_user.login = claims["preferred_username"].text();
    // The ID token lacks the groups that are inherited from a parent group.
    const auto groups = listClaim(info, "groups");
    m_claims.setGroups(!groups || info["groups"].exists() ? groups : listClaim(claims, "groups_direct"));
    return {};
}

Result<void> OAuthUserReader::readGitLabApi()
{
    const JsonValue info = TRY(requireUserInfo(m_endpoints.api + "/user"_L1));
    readStandardClaims(info);
    m_user.login = info["username"].text();
    m_user.isEmailVerified = !info["confirmed_at"].string().empty();
    if (info["state"].string() != "active")
        return refuseByPolicy(m_user, userText("signIn.inactiveAtProvider", u"Your account at the identity provider is not active."_s));
    m_claims.setGroups(fetchField(u"/groups?per_page=100&min_access_level=10"_s, "full_path"));
    return {};
}

Result<void> OAuthUserReader::readGoogle()
{
    const bool hasProfile = m_idToken && m_idToken->claims()["email"].exists();
    if (!hasProfile)
        TRY(fetchUserInfo(m_endpoints.api));
    const JsonValue idClaims = TRY(addIdToken());
    const JsonValue claims = hasProfile ? idClaims : addUserInfo();
    readStandardClaims(claims);
    if (m_user.email.isEmpty())
        return tl::unexpected(missingEmail());
    // A private Google account can have a company's e-mail address, but not its `hd` claim.
    if (m_settings.boolean("validate_hd"))
        m_hostedDomains = listClaim(claims, "hd");
    if (m_settings.list("scopes").contains("https://www.googleapis.com/auth/cloud-identity.groups.readonly"_L1))
        m_claims.setGroups(fetchGoogleGroups());
    return {};
}

Result<QStringList> OAuthUserReader::fetchGoogleGroups()
{
    const QString url = m_settings.text("groups_url") + "/groups/-/memberships:searchDirectGroups"_L1;
    const QString query = u"member_key_id=='%1'"_s.arg(QString(m_user.email).replace(u'\\', "\\\\"_L1).replace(u'\'', "\\'"_L1));
    QStringList groups;
    QString next;
    do { // the client's deadline ends an endless list
        const JsonDocument page = TRY(m_client.fetch(withQueryFields(url, {{"query", query}, {"pageToken", next}}), m_accessToken));
        for (const JsonValue &membership : page.root()["memberships"].elements())
            groups.append(membership["groupKey"]["id"].text());
        next = page.root()["nextPageToken"].text();
    } while (!next.isEmpty());
    return groups;
}

Result<void> OAuthUserReader::readAzureAd()
{
    const JsonValue claims = TRY(addIdToken());
    readStandardClaims(claims);
    m_user.subject = claims["oid"].text();
    if (claims["ver"].string() == "1.0")
        return refuseSignIn(userText("signIn.azureVersion",
                                     u"Tokens of version 1.0 are not supported. Set auth_url and token_url to the v2.0 endpoints."_s));
    m_organisations = listClaim(claims, "tid");
    const auto roles = listClaim(claims, "roles");
    if (!roles)
        m_claims.setRolesUnknown(roles.error());
    for (const QString &name : roles.value_or(QStringList()))
        m_user.role = std::max(m_user.role, ClaimedRole::parse(name));
    // Above 200 groups, the token only refers to the Graph API.
    const auto groups = listClaim(claims, "groups");
    m_claims.setGroups(m_idToken && (!groups || m_settings.boolean("force_use_graph_api")) ? fetchAzureGroups(claims) : groups);
    return {};
}

Result<QStringList> OAuthUserReader::fetchAzureGroups(const JsonValue &claims)
{
    QString url = claims["_claim_sources"][claims["_claim_names"]["groups"].string()]["endpoint"].text();
    if (url.isEmpty() || QUrl(url).host() == "graph.windows.net"_L1) // that API is retired
        url = u"%1/%2/users/%3/getMemberObjects"_s.arg(m_settings.text("groups_url"), claims["tid"].text(), m_user.subject);
    const JsonDocument groups = TRY(m_client.fetch(url, m_accessToken, R"({"securityEnabledOnly":false})"));
    if (!groups.root()["value"].isArray())
        return m_client.badResponse(url, 200);
    return claimStrings(groups.root()["value"]);
}

/// Expressions see only the user information.
Result<void> OAuthUserReader::readOkta()
{
    if (m_idToken)
        m_user.sources.push_back({userText("signIn.source.idToken", u"ID token"_s), RawJson{m_idToken->claims().json()}});
    TRY(fetchUserInfo(m_endpoints.api));
    const JsonValue info = addUserInfo();
    readStandardClaims(m_idToken ? m_idToken->claims() : info);
    m_claims.setGroups(listClaim(info, "groups"));
    return {};
}

} // namespace mdash
