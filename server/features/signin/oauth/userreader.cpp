#include "features/signin/oauth/userreader.h"

#include "base/try.h"
#include "features/signin/accounts/accountsync.h"
#include "model/failurereason.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString firstNonEmptyClaim(std::initializer_list<QString> values)
{
    const auto *found = std::ranges::find_if_not(values, &QString::isEmpty);
    return found == values.end() ? QString() : *found;
}

bool isTrueClaim(const JsonValue &claim)
{
    return claim.boolean() || claim.string() == "true";
}

} // namespace

Result<void> OAuthUserReader::read()
{
    m_endpoints = TRY(m_client.endpoints());
    TRY(readProfile());
    m_user.orgGroups = m_user.groups.value_or(QStringList());
    TRY(m_claims.readGroups());
    if (m_settings.kind != MethodKind::AzureAd)
        TRY(m_claims.readRole());
    if (m_userInfoOutage && (m_claims.isIncomplete() || m_user.email.isEmpty()))
        return tl::unexpected(*m_userInfoOutage);
    if (m_user.email.isEmpty())
        return refuseSignIn(userText("signIn.noEmail", u"The identity provider sent no e-mail address."_s));
    if (!m_userInfoOutage) // otherwise an existing user keeps their login
        m_user.login = firstNonEmptyClaim({m_user.login, m_user.email});
    if (m_user.subject.isEmpty() && m_user.lookup == ExternalUser::Lookup::None)
        return refuseSignIn(
            userText("signIn.noSubject",
                     u"The identity provider sent no subject (sub). Such a provider needs oauth_allow_insecure_email_lookup."_s));
    m_user.subject = firstNonEmptyClaim({m_user.subject, "mailto:"_L1 + m_user.email.toLower()});
    TRY(requireDomain(m_user.email.contains(u'@') ? m_user.email.section(u'@', -1) : QString()));
    return m_claims.requireAny("allowed_groups", m_user.groups.value_or(QStringList()),
                               userText("signIn.groupNotAllowed", u"You are not a member of a group that may sign in."_s));
}

Result<void> OAuthUserReader::readProfile()
{
    switch (m_settings.kind) {
    case MethodKind::GitHub: return readGitHub();
    case MethodKind::GitLab: return m_idToken ? readGitLab() : readGitLabApi();
    case MethodKind::Google: return readGoogle();
    case MethodKind::AzureAd: return readAzureAd();
    case MethodKind::Okta: return readOkta();
    default: return readGeneric();
    }
}

Result<void> OAuthUserReader::readGeneric()
{
    if (m_idToken)
        addIdToken();
    // Many configurations name an `api_url` that does not work, and take all claims from the tokens.
    if (const auto info = m_endpoints.api.isEmpty() ? JsonValue() : addUserInfo(m_endpoints.api); !info) {
        m_user.steps.push_back({u"api_url"_s, withFailureReason(info.error(), true).detail});
        if (info.error().code == ErrorCode::Unauthenticated)
            return tl::unexpected(info.error());
        if (info.error().code != ErrorCode::Unprocessable)
            m_userInfoOutage = info.error();
    }
    if (const auto token = Jwt::parse(m_accessToken.reveal().toStdString()))
        m_claims.add(userText("signIn.source.accessToken", u"Access token"_s), token->claimsDocument());
    for (const ClaimReader::Source &source : m_claims.sources())
        TRY(readGenericNames(source));
    if (m_user.email.isEmpty() && !m_endpoints.api.isEmpty() && !m_userInfoOutage) {
        if (const auto fetched = fetchPrimaryEmail(); !fetched)
            m_user.steps.push_back({u"api_url"_s, withFailureReason(fetched.error(), true).detail});
    }
    TRY(checkGenericTeams());
    return checkOrganisations(u"/orgs"_s);
}

Result<void> OAuthUserReader::readGenericNames(const ClaimReader::Source &source)
{
    const JsonValue claims = source.document.root();
    m_user.subject = firstNonEmptyClaim({m_user.subject, claimId(claims["sub"])});
    if (m_user.name.isEmpty()) {
        const QString found = TRY(m_claims.text("name_attribute_path", source));
        m_user.name = firstNonEmptyClaim({found, claims.member("name").text(), claims.member("display_name").text()});
    }
    if (m_user.login.isEmpty()) {
        const QString found = TRY(m_claims.text("login_attribute_path", source));
        m_user.login = firstNonEmptyClaim({claims.member("login").text(), found, claims.member("username").text()});
    }
    if (m_user.email.isEmpty()) {
        const QString found = TRY(m_claims.text("email_attribute_path", source));
        const QString attribute = claimStrings(claims["attributes"][m_settings.text("email_attribute_name").toStdString()]).value(0);
        const QString upn = claims.member("upn").text();
        m_user.email = firstNonEmptyClaim({claims.member("email").text(), found, attribute, upn.contains(u'@') ? upn : QString()});
    }
    m_user.isEmailVerified |= !m_user.email.isEmpty() && claims["email"].text() == m_user.email && isTrueClaim(claims["email_verified"]);
    return {};
}

Result<void> OAuthUserReader::checkGenericTeams()
{
    if (m_settings.list("team_ids").isEmpty())
        return {};
    if (m_settings.text("teams_url").isEmpty()) {
        const QStringList ids = TRY(fetchField(u"/teams"_s, "id"));
        return requireTeam(ids);
    }
    const JsonDocument teams = TRY(m_client.fetch(m_settings.text("teams_url"), m_accessToken));
    const QStringList ids = TRY(m_claims.list("team_ids_attribute_path", {u"teams_url"_s, teams}));
    return requireTeam(ids);
}

JsonValue OAuthUserReader::addIdToken()
{
    return m_claims.add(userText("signIn.source.idToken", u"ID token"_s), m_idToken.value().claimsDocument());
}

Result<JsonValue> OAuthUserReader::addUserInfo(const QString &url)
{
    const JsonDocument document = TRY(m_client.fetch(url, m_accessToken));
    const JsonValue info = m_claims.add(userText("signIn.source.userInfo", u"User information"_s), document);
    if (m_idToken && m_idToken->claims()["sub"].exists() && info["sub"].exists() &&
        claimId(info["sub"]) != claimId(m_idToken->claims()["sub"]))
        return refuseSignIn(userText("signIn.subjectMismatch", u"The user information and the ID token have different subjects."_s));
    return info;
}

/// `id` and `verified_email` are the names in the APIs that predate OpenID Connect.
void OAuthUserReader::readStandardClaims(const JsonValue &claims)
{
    m_user.subject = firstNonEmptyClaim({claimId(claims["sub"]), claimId(claims["id"])});
    m_user.name = claims["name"].text();
    m_user.email = claims["email"].text();
    m_user.isEmailVerified = !m_user.email.isEmpty() && (isTrueClaim(claims["email_verified"]) || isTrueClaim(claims["verified_email"]));
    if (m_settings.kind == MethodKind::AzureAd || m_settings.kind == MethodKind::Okta)
        m_user.email = firstNonEmptyClaim({m_user.email, claims["preferred_username"].text()});
}

Result<QStringList> OAuthUserReader::fetchField(const QString &path, std::string_view name)
{
    const JsonDocument list = TRY(m_client.fetchList(m_endpoints.api + path, m_accessToken));
    QStringList values;
    for (const JsonValue &element : list.root().elements())
        values.append(claimId(element[name]));
    return values;
}

Result<void> OAuthUserReader::fetchPrimaryEmail()
{
    const JsonDocument list = TRY(m_client.fetchList(m_endpoints.api + "/emails"_L1, m_accessToken));
    for (const JsonValue &entry : list.root().elements()) {
        if (entry["primary"].boolean() || entry["is_primary"].boolean()) {
            m_user.email = entry["email"].text();
            m_user.isEmailVerified = entry["verified"].boolean() || entry["is_confirmed"].boolean();
        }
    }
    return {};
}

Result<void> OAuthUserReader::requireVerifiedEmail() const
{
    if (!m_user.isEmailVerified)
        return refuseSignIn(userText("signIn.emailNotVerified", u"Your e-mail address is not verified at the identity provider."_s));
    return {};
}

Result<void> OAuthUserReader::requireTeam(const QStringList &ids)
{
    return m_claims.requireAny("team_ids", ids, userText("signIn.teamNotAllowed", u"You are not a member of a team that may sign in."_s));
}

Result<void> OAuthUserReader::requireOrganisation(const QStringList &names)
{
    return m_claims.requireAny("allowed_organizations", names,
                               userText("signIn.orgNotAllowed", u"You are not a member of an organisation that may sign in."_s),
                               m_settings.kind == MethodKind::GitHub ? Qt::CaseInsensitive : Qt::CaseSensitive);
}

Result<void> OAuthUserReader::requireDomain(const QString &domain)
{
    return m_claims.requireAny("allowed_domains", {domain},
                               userText("signIn.domainNotAllowed", u"Your account does not belong to a domain that may sign in."_s),
                               Qt::CaseInsensitive);
}

Result<void> OAuthUserReader::checkOrganisations(const QString &path)
{
    if (m_settings.list("allowed_organizations").isEmpty())
        return {};
    const QStringList names = TRY(fetchField(path, "login"));
    return requireOrganisation(names);
}

} // namespace mdash
