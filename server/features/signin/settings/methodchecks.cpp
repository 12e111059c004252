#include "features/signin/settings/methodchecks.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/signin/claims/jmespath.h"
#include "features/signin/settings/jwtkeys.h"
#include "features/signin/settings/ldapconfig.h"
#include <QFileInfo>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// If @p key is set, one of @p needed must be set too.
Result<void> requireCompanionSetting(const MethodSettings &method, const char *key, const QStringList &needed)
{
    if (method.list(key).isEmpty() || std::ranges::any_of(needed, [&](const QString &one) { return !method.values.value(one).isEmpty(); }))
        return {};
    return fail(ErrorCode::InvalidInput, userText("signInSettings.needsOther", u"%1 also requires %2"_s, key, joinWithOr(needed)));
}

Result<void> checkSignInFile(const MethodSettings &method, const char *key)
{
    const QString path = method.text(key);
    if (const QFileInfo file(path); path.isEmpty() || (file.isFile() && file.isReadable()))
        return {};
    return unexpectedSignInValue(QString::fromLatin1(key), userText("signInSettings.readableFile", u"a readable file"_s), path);
}

Result<void> checkSignInSyntax(const SettingKey &key, const QString &value)
{
    if (key.key.endsWith("_attribute_path"_L1) && !value.isEmpty()) {
        if (const auto path = JmesPath::parse(value); !path)
            return invalidSignInSetting(key.key, path.error().detail);
    }
    if (key.type != SettingKey::Type::List)
        return {};
    const bool isArray = value.trimmed().startsWith(u'[');
    if (!isArray && value.count(u'"') % 2 != 0)
        return unexpectedSignInValue(key.key, userText("signInSettings.closingQuote", u"a closing quotation mark"_s), value);
    if (isArray && !JsonDocument::parse(value.toStdString()))
        return unexpectedSignInValue(key.key, userText("signInSettings.jsonArray", u"a JSON array of strings in double quotes"_s), value);
    return {};
}

Result<void> checkOAuthClientSettings(const MethodSettings &method)
{
    TRY(requireSignInSetting(method, "client_id"));
    const QString authentication = method.text("client_authentication");
    if (authentication == "workload_identity"_L1 && method.kind == MethodKind::AzureAd)
        return checkSignInFile(method, "workload_identity_token_file");
    if (authentication.endsWith("_identity"_L1))
        return unexpectedSignInValue(u"client_authentication"_s, joinWithOr({u"client_secret_post"_s, u"none"_s}), authentication);
    const bool hasPublicClients =
        method.kind == MethodKind::GenericOAuth || method.kind == MethodKind::GitLab || method.kind == MethodKind::Okta;
    if (authentication == "none"_L1 || (hasPublicClients && method.boolean("use_pkce")) || !method.text("tls_client_cert").isEmpty())
        return {};
    return requireSignInSetting(method, "client_secret");
}

Result<void> checkOAuthMethod(const MethodSettings &method)
{
    TRY(checkOAuthClientSettings(method));
    if (method.text("issuer_url").isEmpty()) {
        TRY(requireSignInSetting(method, "auth_url"));
        TRY(requireSignInSetting(method, "token_url"));
        if (method.kind == MethodKind::Okta)
            TRY(requireSignInSetting(method, "api_url"));
    }
    if (method.boolean("validate_id_token") && method.kind != MethodKind::AzureAd)
        TRY(requireCompanionSetting(method, "validate_id_token", {u"jwk_set_url"_s, u"issuer_url"_s}));
    TRY(requireCompanionSetting(method, "tls_client_cert", {u"tls_client_key"_s}));
    TRY(requireCompanionSetting(method, "tls_client_key", {u"tls_client_cert"_s}));
    if (method.kind != MethodKind::GenericOAuth)
        return {};
    TRY(requireCompanionSetting(method, "allowed_groups", {u"groups_attribute_path"_s}));
    TRY(requireCompanionSetting(method, "team_ids", {u"teams_url"_s, u"api_url"_s}));
    if (!method.list("team_ids").isEmpty())
        TRY(requireCompanionSetting(method, "teams_url", {u"team_ids_attribute_path"_s}));
    return requireCompanionSetting(method, "allowed_organizations", {u"api_url"_s});
}

Result<void> checkSignInHeaderName(const MethodSettings &method)
{
    static const QRegularExpression name(u"^[\\w.-]+$"_s);
    TRY(requireSignInSetting(method, "header_name"));
    if (name.match(method.text("header_name")).hasMatch())
        return {};
    return unexpectedSignInValue(u"header_name"_s, userText("signInSettings.headerName", u"the name of an HTTP header"_s),
                                 method.text("header_name"));
}

Result<void> checkProxyMethod(const MethodSettings &method)
{
    if (method.list("whitelist").isEmpty())
        return fail(
            ErrorCode::InvalidInput,
            userText(
                "signInSettings.noWhitelist",
                u"anyone could send the header %1, so it is ignored. Add this line to [auth.proxy], with the address of your proxy: whitelist = 192.0.2.10"_s,
                method.text("header_name")));
    static const QRegularExpression entry(u"^[\\w-]+:[\\w.-]+$"_s);
    for (const QString &each : method.list("headers")) {
        if (!entry.match(each).hasMatch())
            return unexpectedSignInValue(u"headers"_s, joinWithOr(u"Name:… Email:… Login:… Role:… Groups:…"_s.split(u' ')), each);
    }
    return checkSignInHeaderName(method);
}

Result<void> checkJwtMethod(const MethodSettings &method)
{
    if (!method.boolean("url_login") || !method.text("header_name").isEmpty())
        TRY(checkSignInHeaderName(method));
    TRY(requireCompanionSetting(method, "enabled",
                                {u"username_claim"_s, u"username_attribute_path"_s, u"email_claim"_s, u"email_attribute_path"_s}));
    const QString expected = method.text("expect_claims");
    if (const auto claims = JsonDocument::parse(expected.toStdString()); !claims || !claims->root().isObject())
        return unexpectedSignInValue(u"expect_claims"_s, userText("signInSettings.claimsObject", u"a JSON object of claims"_s), expected);
    const QStringList sources{u"jwk_set_url"_s, u"jwk_set_file"_s, u"jwk_set_value"_s, u"key_file"_s, u"key_value"_s};
    if (std::ranges::count_if(sources, [&](const QString &key) { return !method.values.value(key).isEmpty(); }) != 1)
        return fail(ErrorCode::InvalidInput, userText("signInSettings.exactlyOne", u"set exactly one of %1"_s, sources.join(u", "_s)));
    if (method.text("jwk_set_url").isEmpty())
        TRY(configuredJwtKeys(method));
    return checkSignInFile(method, "jwk_set_bearer_token_file");
}

} // namespace

UserText publicSignUpProblem()
{
    return userText(
        "signInSettings.publicSignUp",
        u"No new users are created, because nothing limits who may sign in with this provider. Set allowed_domains, allowed_groups or another restriction. To admit everyone, set allowed_domains = *."_s);
}

tl::unexpected<Error> invalidSignInSetting(const QString &key, const UserText &reason)
{
    return fail(ErrorCode::InvalidInput, withLabel(key, reason));
}

tl::unexpected<Error> unexpectedSignInValue(const QString &key, const UserText &expected, const UserText &got)
{
    constexpr qsizetype maxShown = 200;
    return invalidSignInSetting(
        key, userText("validation.expectedGot", u"expected %1, got %2"_s, expected, keepIdIfUnchanged(got, got.left(maxShown))));
}

Result<void> requireSignInSetting(const MethodSettings &method, const char *key)
{
    if (method.text(key).trimmed().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("signInSettings.notSet", u"%1 is required, but not set"_s, key));
    return {};
}

Result<void> checkSignInMethod(const MethodSettings &method, const std::vector<SettingKey> &keys)
{
    for (const SettingKey &key : keys)
        TRY(checkSignInSyntax(key, method.values.value(key.key)));
    for (const char *key : {"tls_client_ca", "tls_client_cert", "tls_client_key"})
        TRY(checkSignInFile(method, key));
    switch (method.kind) {
    case MethodKind::Ldap: return parseLdapConfig(method).map([](const LdapConfig &) {});
    case MethodKind::Proxy: return checkProxyMethod(method);
    case MethodKind::Jwt: return checkJwtMethod(method);
    default: return checkOAuthMethod(method);
    }
}

} // namespace mdash
