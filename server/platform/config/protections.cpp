#include "platform/config/protections.h"

#include "platform/config/unsupportedsettings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString metricsSection = u"metrics"_s, metricsUser = u"basic_auth_username"_s, metricsPassword = u"basic_auth_password"_s;

/// By the names of the guards whose consequence does not follow from their kind.
const QMap<QString, QString> &guardConsequences()
{
    static const QMap<QString, QString> all{
        {u"security.admin_password"_s, u"if the first start used this value, change the password with: admin reset-password"_s},
        {u"security.secret_key"_s, u"if the cluster already uses what is left of it, write only that, or run: admin change-secret-key"_s},
        {u"security.data_source_proxy_whitelist"_s, u"data sources can reach only the servers that are left in it"_s},
        {settingName(metricsSection, metricsUser), u"/metrics refuses everyone"_s},
        {settingName(metricsSection, metricsPassword), u"/metrics refuses everyone"_s}};
    return all;
}

QString consequenceOfDamage(const Settings &settings, const Setting &setting)
{
    if (isSignInMethodSection(settings.keys(), setting.key->section))
        return u"no one can sign in with this method"_s;
    if (setting.key->type == SettingKey::Type::Boolean)
        return u"it counts as "_s + setting.value;
    return guardConsequences().value(setting.key->name(), u"only what is left of it is used"_s);
}

bool isSectionEnabled(const Settings &settings, const QString &section)
{
    return !settings.keys().find(section, u"enabled"_s) || section == "auth.basic"_L1 || settings.boolean(section, u"enabled"_s);
}

} // namespace

bool isGuardKey(const SettingKey &key)
{
    return isRestrictionKey(key.key) || guardConsequences().contains(key.name());
}

bool hasBrokenMetricsCredentials(const Settings &settings)
{
    return settings.isDamaged(metricsSection, metricsUser) || settings.isDamaged(metricsSection, metricsPassword) ||
           settings.text(metricsSection, metricsUser).isEmpty() != settings.text(metricsSection, metricsPassword).isEmpty();
}

static ConfigNotices brokenProtectionsAmong(const Settings &settings, bool (*counts)(const Setting &))
{
    ConfigNotices notices;
    for (const Setting &setting : settings.all()) {
        const SettingKey &key = *setting.key;
        const bool isBroken = !setting.damage.isEmpty() && (isGuardKey(key) || key.type == SettingKey::Type::Secret);
        if (isBroken && counts(setting) && isSectionEnabled(settings, key.section))
            notices.push_back(
                {ConfigNotice::Level::Error, key.name(), u"%1 (%2)"_s.arg(consequenceOfDamage(settings, setting), setting.damage)});
    }
    const bool hasUser = !settings.text(metricsSection, metricsUser).isEmpty();
    const QString missing = hasUser ? metricsPassword : metricsUser;
    if (isSectionEnabled(settings, metricsSection) && hasBrokenMetricsCredentials(settings) &&
        settings.text(metricsSection, missing).isEmpty() && !settings.isDamaged(metricsSection, missing))
        notices.push_back({ConfigNotice::Level::Error, settingName(metricsSection, missing),
                           u"/metrics refuses everyone (basic authentication needs both a user name and a password)"_s});
    return notices;
}

ConfigNotices brokenProtectionsOf(const Settings &settings)
{
    return brokenProtectionsAmong(settings, [](const Setting &) { return true; });
}

Result<void> requireWholeProtections(const Settings &settings)
{
    // The password for another service opens nothing here by its absence, and may not be in use yet.
    const auto stops = [](const Setting &setting) { return isGuardKey(*setting.key) || !setting.isMissing; };
    QStringList lines;
    for (const ConfigNotice &notice : brokenProtectionsAmong(settings, stops))
        lines.append(notice.line());
    if (lines.isEmpty())
        return {};
    return fail(ErrorCode::InvalidInput,
                u"a secret or restriction is cut or missing, which stops the first start:\n  - "_s + lines.join(u"\n  - "_s));
}

} // namespace mdash
