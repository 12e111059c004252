#include "base/try.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/oauth/userreader.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> OAuthUserReader::readGitHub()
{
    const JsonValue info = TRY(addUserInfo(m_endpoints.api));
    readStandardClaims(info);
    m_user.login = info["login"].text();
    m_user.name = m_user.name.isEmpty() ? m_user.login : m_user.name;
    const JsonDocument teams = TRY(m_client.fetchList(m_endpoints.api + "/teams?per_page=100"_L1, m_accessToken));
    QStringList ids, groups;
    for (const JsonValue &team : teams.root().elements()) {
        ids << claimId(team["id"]) << claimId(team["parent"]["id"]);
        groups << team["html_url"].text() << u"@%1/%2"_s.arg(team["organization"]["login"].text(), team["slug"].text());
    }
    groups.removeAll(QString());
    m_user.groups = groups;
    TRY(requireTeam(ids));
    TRY(checkOrganisations(u"/orgs?per_page=100"_s));
    return m_user.email.isEmpty() ? fetchPrimaryEmail() : Result<void>();
}

Result<void> OAuthUserReader::readGitLab()
{
    const JsonValue claims = addIdToken();
    readStandardClaims(claims);
    m_user.login = claims["preferred_username"].text();
    TRY(requireVerifiedEmail());
    // The ID token lacks the groups that are inherited from a parent group.
    const JsonValue info = TRY(addUserInfo(QUrl(m_endpoints.authorization).resolved(QUrl(u"userinfo"_s)).toString(QUrl::FullyEncoded)));
    m_user.groups = claimStrings(info["groups"].exists() ? info["groups"] : claims["groups_direct"]);
    return {};
}

Result<void> OAuthUserReader::readGitLabApi()
{
    const JsonValue info = TRY(addUserInfo(m_endpoints.api + "/user"_L1));
    readStandardClaims(info);
    m_user.login = info["username"].text();
    m_user.isEmailVerified = !info["confirmed_at"].string().empty();
    TRY(requireVerifiedEmail());
    if (info["state"].string() != "active")
        return refuseSignIn(userText("signIn.inactiveAtProvider", u"Your account at the identity provider is not active."_s));
    m_user.groups = TRY(fetchField(u"/groups?per_page=100&min_access_level=10"_s, "full_path"));
    return {};
}

Result<void> OAuthUserReader::readGoogle()
{
    const JsonValue claims = TRY(m_idToken ? addIdToken() : addUserInfo(m_endpoints.api));
    readStandardClaims(claims);
    TRY(requireVerifiedEmail());
    // A private Google account can have a company's e-mail address, but not its `hd` claim.
    if (m_settings.boolean("validate_hd"))
        TRY(requireDomain(claims["hd"].text()));
    const bool mayReadGroups = m_settings.list("scopes").contains("https://www.googleapis.com/auth/cloud-identity.groups.readonly"_L1);
    return mayReadGroups ? readGoogleGroups() : Result<void>();
}

Result<void> OAuthUserReader::readGoogleGroups()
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
    m_user.groups = groups;
    return {};
}

Result<void> OAuthUserReader::readAzureAd()
{
    const JsonValue claims = addIdToken();
    readStandardClaims(claims);
    m_user.subject = claims["oid"].text();
    if (claims["ver"].string() == "1.0")
        return refuseSignIn(userText("signIn.azureVersion",
                                     u"Tokens of version 1.0 are not supported. Set auth_url and token_url to the v2.0 endpoints."_s));
    TRY(requireOrganisation({claims["tid"].text()}));
    for (const QString &name : claimStrings(claims["roles"]))
        m_user.role = std::max(m_user.role, ClaimedRole::parse(name));
    m_user.groups = claimStrings(claims["groups"]);
    // Above 200 groups, the token only refers to the Graph API.
    if (!m_settings.boolean("force_use_graph_api") && (!m_user.groups->isEmpty() || !claims["_claim_names"]["groups"].exists()))
        return {};
    QString url = claims["_claim_sources"][claims["_claim_names"]["groups"].string()]["endpoint"].text();
    if (url.isEmpty() || QUrl(url).host() == "graph.windows.net"_L1) // that API is retired
        url = u"%1/%2/users/%3/getMemberObjects"_s.arg(m_settings.text("groups_url"), claims["tid"].text(), m_user.subject);
    const JsonDocument groups = TRY(m_client.fetch(url, m_accessToken, R"({"securityEnabledOnly":false})"));
    if (!groups.root()["value"].isArray())
        return m_client.badResponse(url, 200);
    m_user.groups = claimStrings(groups.root()["value"]);
    return {};
}

/// Expressions see only the user information.
Result<void> OAuthUserReader::readOkta()
{
    readStandardClaims(m_idToken.value().claims());
    m_user.sources.push_back({userText("signIn.source.idToken", u"ID token"_s), RawJson{m_idToken->claims().json()}});
    const JsonValue info = TRY(addUserInfo(m_endpoints.api));
    m_user.groups = claimStrings(info["groups"]);
    return {};
}

} // namespace mdash
