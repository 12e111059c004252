#include "features/signin/oauth/userreader.h"

#include "base/try.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/settings/methodchecks.h"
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

bool isFalseClaim(const JsonValue &claim)
{
    return !claim.boolean(true) || claim.string() == "false";
}

Error noRefreshedIdToken()
{
    return {ErrorCode::Unprocessable, userText("signIn.noRefreshedIdToken", u"The identity provider sent no ID token with the refresh."_s)};
}

} // namespace

Result<void> OAuthUserReader::readAtSignIn()
{
    TRY(readClaims());
    if (m_user.email.isEmpty())
        return tl::unexpected(missingEmail());
    if (!m_userInfoFailure) // otherwise an existing user keeps their login
        m_user.login = firstNonEmptyClaim({m_user.login, m_user.email});
    if (m_user.subject.isEmpty() && m_user.lookup == ExternalUser::Lookup::None)
        return refuseSignIn(
            userText("signIn.noSubject",
                     u"The identity provider sent no subject (sub). Such a provider needs oauth_allow_insecure_email_lookup."_s));
    m_user.subject = firstNonEmptyClaim({m_user.subject, "mailto:"_L1 + m_user.email.toLower()});
    TRY(checkRestrictions());
    TRY(requireVerifiedEmail());
    decideSignUp();
    return completeness();
}

/// Unlike the other restrictions, these do not concern users who already have an account.
void OAuthUserReader::decideSignUp()
{
    if (!m_settings.boolean("allow_sign_up"))
        return;
    if (m_settings.admitsThePublic()) {
        m_user.steps.push_back({u"allow_sign_up"_s, publicSignUpProblem()});
        return;
    }
    const QString required = m_settings.hostedDomain();
    const QStringList domains = m_hostedDomains ? m_hostedDomains->value_or(QStringList()) : QStringList{m_user.email.section(u'@', -1)};
    m_user.allowsSignUp = required.isEmpty() || domains.contains(required, Qt::CaseInsensitive);
    if (!m_user.allowsSignUp)
        m_user.steps.push_back({u"hosted_domain"_s, userText("signIn.step.notAllowed", u"None of these matches: %1"_s, required)});
}

Result<void> OAuthUserReader::readAtRefresh()
{
    TRY(readClaims());
    if (m_user.subject.isEmpty() && !m_user.email.isEmpty())
        m_user.subject = "mailto:"_L1 + m_user.email.toLower();
    return m_user.subject.isEmpty() ? Result<void>() : checkRestrictions();
}

Result<void> OAuthUserReader::readClaims()
{
    m_endpoints = TRY(m_client.endpoints());
    TRY(readProfile());
    TRY(m_claims.readGroups());
    return m_settings.kind == MethodKind::AzureAd ? Result<void>() : m_claims.readRole();
}

Result<void> OAuthUserReader::readProfile()
{
    switch (m_settings.kind) {
    case MethodKind::GitHub: return readGitHub();
    case MethodKind::GitLab: return m_signInClaims.isEmpty() ? readGitLabApi() : readGitLab();
    case MethodKind::Google: return readGoogle();
    case MethodKind::AzureAd: return readAzureAd();
    case MethodKind::Okta: return readOkta();
    default: return readGeneric();
    }
}

Result<void> OAuthUserReader::readGeneric()
{
    // Many configurations name an `api_url` that does not work, and take all claims from the tokens.
    if (!m_endpoints.api.isEmpty())
        TRY(fetchUserInfo(m_endpoints.api));
    TRY(addIdToken());
    addUserInfo();
    if (const auto token = Jwt::parse(m_accessToken.reveal().toStdString()))
        m_claims.add(userText("signIn.source.accessToken", u"Access token"_s), token->claimsDocument());
    for (const ClaimReader::Source &source : m_claims.sources())
        TRY(readGenericNames(source));
    if (m_user.email.isEmpty() && !m_endpoints.api.isEmpty())
        fetchPrimaryEmail();
    if (!m_settings.list("team_ids").isEmpty())
        m_teamIds = fetchGenericTeams();
    fetchOrganisations(u"/orgs"_s);
    return {};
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
    if (!m_user.email.isEmpty() && claims.member("email").text().compare(m_user.email, Qt::CaseInsensitive) == 0) {
        m_user.isEmailVerified |= isTrueClaim(claims["email_verified"]);
        m_isEmailUnverified |= isFalseClaim(claims["email_verified"]);
    }
    return {};
}

Result<QStringList> OAuthUserReader::fetchGenericTeams()
{
    if (m_settings.text("teams_url").isEmpty())
        return fetchField(u"/teams"_s, "id");
    const JsonDocument teams = TRY(m_client.fetch(m_settings.text("teams_url"), m_accessToken));
    return m_claims.list("team_ids_attribute_path", {u"teams_url"_s, teams});
}

Result<void> OAuthUserReader::fetchUserInfo(const QString &url)
{
    const auto info = m_client.fetchUserInfo(url, m_accessToken);
    if (!info) {
        m_userInfoFailure = info.error();
        m_user.steps.push_back({u"api_url"_s, withFailureReason(info.error(), true).detail});
        return {};
    }
    const JsonValue subject = info->root()["sub"];
    if (m_idToken && m_idToken->claims()["sub"].exists() && subject.exists() && claimId(subject) != claimId(m_idToken->claims()["sub"]))
        return refuseSignIn(userText("signIn.subjectMismatch", u"The user information and the ID token have different subjects."_s));
    m_userInfo = *info;
    return {};
}

Result<JsonValue> OAuthUserReader::addIdToken()
{
    const UserText name = userText("signIn.source.idToken", u"ID token"_s);
    if (!m_idToken) {
        if (!m_signInClaims.isEmpty())
            m_claims.addUnread(name, noRefreshedIdToken());
        return JsonValue();
    }
    // A refreshed ID token may leave claims to the user information. An expression's default must not hide them.
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const JsonMember &claim : m_idToken->claims().members())
        json.rawMember(claim.key, claim.value.json());
    for (const QString &each : m_signInClaims) {
        const std::string claim = each.toStdString();
        if (m_idToken->claims()[claim].exists())
            continue;
        if (m_userInfoFailure)
            m_claims.setUnknown(claim, *m_userInfoFailure);
        else if (m_userInfo && m_userInfo->root()[claim].exists())
            json.rawMember(claim, m_userInfo->root()[claim].json());
    }
    json.endObject();
    const JsonDocument claims = TRY(JsonDocument::parse(text));
    return m_claims.add(name, claims);
}

JsonValue OAuthUserReader::addUserInfo()
{
    const UserText name = userText("signIn.source.userInfo", u"User information"_s);
    if (m_userInfoFailure)
        m_claims.addUnread(name, *m_userInfoFailure);
    return m_userInfo ? m_claims.add(name, *m_userInfo) : JsonValue();
}

Result<JsonValue> OAuthUserReader::requireUserInfo(const QString &url)
{
    TRY(fetchUserInfo(url));
    if (m_userInfoFailure)
        return tl::unexpected(*m_userInfoFailure);
    return addUserInfo();
}

Result<QStringList> OAuthUserReader::listClaim(const JsonValue &claims, const std::string &name) const
{
    if (!claims.exists())
        return tl::unexpected(m_userInfoFailure.value_or(noRefreshedIdToken()));
    const QStringList values = claimStrings(claims[name]);
    if (values.isEmpty())
        TRY(m_claims.checkKnown(name));
    return values;
}

/// `id` and `verified_email` are the names in the APIs that predate OpenID Connect.
void OAuthUserReader::readStandardClaims(const JsonValue &claims)
{
    m_user.subject = firstNonEmptyClaim({claimId(claims["sub"]), claimId(claims["id"])});
    m_user.name = claims["name"].text();
    m_user.email = claims["email"].text();
    m_user.isEmailVerified = !m_user.email.isEmpty() && (isTrueClaim(claims["email_verified"]) || isTrueClaim(claims["verified_email"]));
    m_isEmailUnverified = !m_user.email.isEmpty() && isFalseClaim(claims["email_verified"]);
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

void OAuthUserReader::fetchPrimaryEmail()
{
    const auto list = m_client.fetchList(m_endpoints.api + "/emails"_L1, m_accessToken);
    if (!list) {
        m_user.steps.push_back({u"api_url"_s, withFailureReason(list.error(), true).detail});
        if (m_settings.kind == MethodKind::GitHub) // most other providers have no such list
            m_emailFailure = list.error();
        return;
    }
    for (const JsonValue &entry : list->root().elements()) {
        if (entry["primary"].boolean() || entry["is_primary"].boolean()) {
            m_user.email = entry["email"].text();
            m_user.isEmailVerified = entry["verified"].boolean() || entry["is_confirmed"].boolean();
            m_isEmailUnverified = isFalseClaim(entry["verified"]) || isFalseClaim(entry["is_confirmed"]);
        }
    }
}

void OAuthUserReader::fetchOrganisations(const QString &path)
{
    if (!m_settings.list("allowed_organizations").isEmpty())
        m_organisations = fetchField(path, "login");
}

Result<void> OAuthUserReader::requireVerifiedEmail() const
{
    const bool isRequired =
        m_settings.kind == MethodKind::GitLab || m_settings.kind == MethodKind::Google ||
        (m_isEmailUnverified && !m_settings.list("allowed_domains").isEmpty() && !m_settings.boolean("allow_unverified_email"));
    if (isRequired && !m_user.isEmailVerified)
        return refuseSignIn(userText("signIn.emailNotVerified", u"Your e-mail address is not verified at the identity provider."_s));
    return {};
}

Result<void> OAuthUserReader::checkRestrictions()
{
    if (m_teamIds)
        TRY(m_claims.requireAny("team_ids", *m_teamIds,
                                userText("signIn.teamNotAllowed", u"You are not a member of a team that may sign in."_s)));
    if (m_organisations)
        TRY(m_claims.requireAny("allowed_organizations", *m_organisations,
                                userText("signIn.orgNotAllowed", u"You are not a member of an organisation that may sign in."_s),
                                m_settings.kind == MethodKind::GitHub ? Qt::CaseInsensitive : Qt::CaseSensitive));
    const UserText wrongDomain = userText("signIn.domainNotAllowed", u"Your account does not belong to a domain that may sign in."_s);
    if (m_hostedDomains)
        TRY(m_claims.requireAny("allowed_domains", *m_hostedDomains, wrongDomain, Qt::CaseInsensitive));
    const Result<QStringList> domains = QStringList{m_user.email.contains(u'@') ? m_user.email.section(u'@', -1) : QString()};
    TRY(m_claims.requireAny("allowed_domains", m_user.email.isEmpty() ? tl::unexpected(missingEmail()) : domains, wrongDomain,
                            Qt::CaseInsensitive));
    return m_claims.requireAny("allowed_groups", m_claims.groups(),
                               userText("signIn.groupNotAllowed", u"You are not a member of a group that may sign in."_s));
}

Error OAuthUserReader::missingEmail() const
{
    const auto notSent = refuseSignIn(userText("signIn.noEmail", u"The identity provider sent no e-mail address."_s));
    return m_userInfoFailure.value_or(m_emailFailure.value_or(notSent.value()));
}

} // namespace mdash
