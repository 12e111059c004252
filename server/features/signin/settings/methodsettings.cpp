#include "features/signin/settings/methodsettings.h"

#include "base/duration.h"
#include "base/json.h"
#include "base/utf8.h"
#include "platform/config/settingkeys.h"
#include "platform/config/settinglist.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// Your own GitLab or GitHub Enterprise counts as public, because the node cannot tell whether it has open registration.
bool MethodSettings::admitsThePublic() const
{
    static const QRegularExpression publicService(
        uR"(^https://(github\.com|gitlab\.com|accounts\.google\.com|login\.microsoftonline\.com/(common|organizations|consumers))(/|$))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const bool isPublic = kind == MethodKind::GitHub || kind == MethodKind::GitLab || kind == MethodKind::Google ||
                          text("auth_url").contains(publicService) || text("issuer_url").contains(publicService);
    const auto isSet = [this](const char *key) { return !list(key).isEmpty(); };
    return isPublic && hostedDomain().isEmpty() && (!boolean("role_attribute_strict") || boolean("skip_org_role_sync")) &&
           std::ranges::none_of(std::array{"allowed_domains", "allowed_groups", "allowed_organizations", "team_ids"}, isSet);
}

QString MethodSettings::hostedDomain() const
{
    return text("hosted_domain") == "*"_L1 ? QString() : text("hosted_domain"); // to Google, * means any Workspace
}

bool MethodSettings::expectsAudience() const
{
    const auto claims = JsonDocument::parse(text("expect_claims").toStdString());
    return claims && claims->root()["aud"].exists();
}

QString MethodSettings::method() const
{
    if (isOAuth())
        return u"oauth_"_s + provider;
    return kind == MethodKind::Proxy ? u"authproxy"_s : provider;
}

QString MethodSettings::displayName() const
{
    if (isOAuth())
        return text("name");
    return kind == MethodKind::Proxy ? u"Auth Proxy"_s : provider.toUpper();
}

QString MethodSettings::text(const char *key) const
{
    return values.value(QString::fromLatin1(key));
}

Secret MethodSettings::secret(const char *key) const
{
    return Secret(text(key).toUtf8());
}

bool MethodSettings::boolean(const char *key) const
{
    return settingBoolean(text(key)).value_or(false);
}

qint64 MethodSettings::integer(const char *key) const
{
    return text(key).toLongLong();
}

Millis MethodSettings::duration(const char *key) const
{
    return parseDuration(text(key).toStdString()).value_or(Millis(0));
}

QStringList MethodSettings::list(const char *key) const
{
    const QString value = text(key).trimmed();
    if (!value.startsWith(u'['))
        return splitSettingList(value);
    const auto array = JsonDocument::parse(value.toStdString());
    if (!array)
        return {value}; // an empty list would lift a restriction
    QStringList items;
    for (const JsonValue &item : array->root().elements())
        items.append(item.isString() ? item.text() : fromUtf8(item.json()));
    return items;
}

const MethodSettings *SignInSettings::find(const QString &provider) const
{
    const auto found = std::ranges::find(methods, provider, &MethodSettings::provider);
    return found == methods.end() ? nullptr : &*found;
}

const MethodSettings *SignInSettings::usable(const QString &provider) const
{
    const MethodSettings *found = find(provider);
    return found && found->isUsable() ? found : nullptr;
}

} // namespace mdash
