#include "platform/config/unsupportedsettings.h"

#include "platform/config/alertingswitches.h"
#include "platform/config/grafanasettings.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct UnsupportedPattern
{
    QString variable; // may end with *
    QStringList harmlessValues;
    const GrafanaSettingGroup *group;

    [[nodiscard]] bool matches(const QString &name) const
    {
        return variable.endsWith(u'*') ? name.startsWith(QStringView(variable).chopped(1)) : name == variable;
    }
    [[nodiscard]] bool isHarmless(const QString &value) const
    {
        const auto truth = settingBoolean(value);
        return !group->loss || value.isEmpty() || harmlessValues.contains(value, Qt::CaseInsensitive) ||
               (truth && truth == settingBoolean(harmlessValues.front()));
    }
};

/// Longest first.
std::vector<UnsupportedPattern> readUnsupportedPatterns()
{
    std::vector<UnsupportedPattern> patterns;
    for (const GrafanaSettingGroup &group : grafanaSettingGroups) {
        for (const QString &name : QString::fromLatin1(group.names).split(u' ')) {
            const QStringList parts = name.split(u'=');
            patterns.push_back({settingVariable(parts.front()), parts.value(1, u"false"_s).split(u'|'), &group});
        }
    }
    std::ranges::sort(patterns, std::greater(), [](const UnsupportedPattern &pattern) { return pattern.variable.size(); });
    return patterns;
}

const UnsupportedPattern *unsupportedPatternOf(const QString &variable)
{
    static const std::vector<UnsupportedPattern> patterns = readUnsupportedPatterns();
    const auto found = std::ranges::find_if(patterns, [&](const UnsupportedPattern &pattern) { return pattern.matches(variable); });
    return found == patterns.end() ? nullptr : &*found;
}

/// The undeclared settings, and the declared ones that do less than in Grafana.
std::vector<IgnoredSetting> settingsWithoutFullEffect(const Settings &settings)
{
    std::vector<IgnoredSetting> all = settings.ignored();
    std::erase_if(all, [&](const IgnoredSetting &setting) {
        return setting.variable == "PATHS_CONFIG"_L1 && !settings.file().isEmpty() &&
               QFileInfo(setting.value) == QFileInfo(settings.file());
    });
    const auto add = [&](const QString &name, const QString &value) { all.push_back({name, settingVariable(name), {}, value}); };
    for (const QString &toggle : settings.list(u"feature_toggles"_s, u"enable"_s))
        add(u"feature_toggles."_s + toggle, u"true"_s);
    for (const auto &[toggle, value] : settings.freeSection(u"feature_toggles"_s))
        add(u"feature_toggles."_s + toggle, value);
    if (settings.boolean(u"users"_s, u"editors_can_admin"_s))
        add(u"users.editors_can_admin"_s, u"true"_s);
    return all;
}

void addGroupNotices(ConfigNotices &notices, const Settings &settings)
{
    std::map<const GrafanaSettingGroup *, QStringList> names;
    for (const IgnoredSetting &setting : settingsWithoutFullEffect(settings)) {
        if (const UnsupportedPattern *pattern = unsupportedPatternOf(setting.variable); pattern && !pattern->isHarmless(setting.value))
            names[pattern->group].append(setting.name);
    }
    for (auto &[group, configured] : names) {
        configured.removeDuplicates();
        notices.push_back({group->level, configured.join(u", "_s), QString::fromUtf8(group->loss)});
    }
}

void addUnsupportedValues(ConfigNotices &notices, const Settings &settings)
{
    using Level = ConfigNotice::Level;
    for (const QString &mode : settings.list(u"log"_s, u"mode"_s)) {
        if (!QStringList{u"console"_s, u"file"_s}.contains(mode, Qt::CaseInsensitive))
            notices.push_back({Level::LostFunction, {}, u"[log] mode = %1 has no effect: expected console or file"_s.arg(mode)});
    }
    if (settings.text(u"server"_s, u"protocol"_s) == "h2"_L1)
        notices.push_back({Level::Note, u"server.protocol"_s, u"the node serves HTTPS with HTTP/1.1 instead of HTTP/2"_s});
    if (settings.text(u"remote_cache"_s, u"type"_s) == "memcached"_L1)
        notices.push_back({Level::Note, u"remote_cache.type"_s, u"memcached is not used, because shared state is in the database"_s});
    for (const IgnoredSetting &setting : settings.ignored()) {
        if (setting.variable == "AWS_ALLOWED_AUTH_PROVIDERS"_L1 && !setting.value.isEmpty() && !setting.value.contains("keys"_L1))
            notices.push_back({Level::Error, setting.name, u"data sources can still use static AWS keys"_s});
    }
}

void addAlertingNotice(ConfigNotices &notices, const Settings &settings)
{
    const AlertingSwitches alerting = AlertingSwitches::of(settings);
    const auto add = [&](const QString &name, const QString &text) { notices.push_back({ConfigNotice::Level::Note, name, text}); };
    if (!alerting.isOn && settings.isOnCommandLine(u"unified_alerting"_s, u"enabled"_s))
        add(u"unified_alerting.enabled"_s, u"switched off on the command line, so no alerts run, including legacy alerts"_s);
    else if (!alerting.isOn)
        add(u"unified_alerting.enabled"_s, u"no alerts run; to run the legacy alerts of panels, set [alerting] enabled = true"_s);
    else if (alerting.isStoppedByLegacyKey)
        add(u"alerting.execute_alerts"_s, u"this node evaluates no alerts"_s);
    else if (alerting.isOnlyForPanels)
        add(u"alerting.enabled"_s, u"only the legacy alerts of panels run, because unified alerting is off"_s);
}

void addMistakes(ConfigNotices &notices, const Settings &settings)
{
    using Level = ConfigNotice::Level;
    for (const IgnoredSetting &setting : settings.ignored()) {
        if (resemblesRestriction(setting) && !isSignInMethodSection(settings.keys(), setting.section))
            notices.push_back({Level::Error, setting.name, u"this unknown setting looks like a restriction, which is not enforced"_s});
    }
    for (const Setting &setting : settings.all()) {
        if (!setting.problem.isEmpty() && setting.damage.isEmpty() && !isSignInMethodSection(settings.keys(), setting.key->section))
            notices.push_back({Level::LostFunction, setting.key->name(),
                               u"the %1 applies instead (%2)"_s.arg(setting.key->isRaised ? u"minimum"_s : u"default"_s, setting.problem)});
    }
}

} // namespace

bool isUnsupportedSetting(const QString &variable)
{
    return unsupportedPatternOf(variable) != nullptr;
}

bool isRestrictionKey(const QString &key)
{
    static const QRegularExpression restriction(
        u"^(allowed_(domains|groups|organizations)|team_ids|hosted_domain|(allow|auto)_sign_up|role_attribute_strict|validate_.*|"
        "expect_claims|.*whitelist|disable_login.*|disable_initial_admin_creation|login_maximum_.*|cookie_secure|hide_version|"
        "password_policy|publicDashboards)$"_s);
    return restriction.match(key).hasMatch();
}

bool resemblesRestriction(const IgnoredSetting &setting)
{
    static const QRegularExpression words(u"^AUTH_(.*_)?(ALLOWED|REQUIRED|RESTRICT|DENY|DENIED|(WHITE|ALLOW)_?LIST|TEAM_IDS$)"_s);
    return !setting.warning.isEmpty() && !setting.value.isEmpty() &&
           (isRestrictionKey(setting.meantKey) || words.match(setting.variable).hasMatch());
}

bool isSignInMethodSection(const SettingKeys &keys, const QString &section)
{
    const SettingKey *enabled = section.startsWith("auth."_L1) ? keys.find(section, u"enabled"_s) : nullptr;
    return enabled && enabled->isLenient;
}

ConfigNotices unsupportedSettingNotices(const Settings &settings)
{
    ConfigNotices notices;
    addGroupNotices(notices, settings);
    addUnsupportedValues(notices, settings);
    addAlertingNotice(notices, settings);
    addMistakes(notices, settings);
    return notices;
}

} // namespace mdash
