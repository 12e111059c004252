#include "base/duration.h"
#include "base/textfile.h"
#include "base/try.h"
#include "platform/config/expander.h"
#include "platform/config/inifile.h"
#include "platform/config/protections.h"
#include "platform/config/settinglist.h"
#include "platform/config/settings.h"
#include "platform/config/unsupportedsettings.h"
#include "platform/config/urlpasswords.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// After the name of a variable: it names a file that holds the value, as containers get their secrets.
constexpr QLatin1StringView fileSuffix("__FILE");

/// Turns other spellings that Grafana accepts into the one that readers expect.
QString canonicalValue(const SettingKey &key, QString value)
{
    static const QRegularExpression finalSlashes(u"/+$"_s), socketScheme(u"^socket:"_s), h2Scheme(u"^h2:"_s);
    if (key.type == SettingKey::Type::Host)
        return value.remove(finalSlashes);
    if (key.type == SettingKey::Type::Url && key.section == "server"_L1) // the scheme can come from %(protocol)s
        return value.replace(socketScheme, u"http:"_s).replace(h2Scheme, u"https:"_s);
    return canonicalChoice(key, value);
}

/// Whether @p value is complete although a comment follows it without a space, as in `false;why`.
bool isWholeBeforeComment(const SettingKey &key, const QString &value)
{
    return !value.isEmpty() && (key.type == SettingKey::Type::Boolean || key.type == SettingKey::Type::Duration);
}

} // namespace

/// Builds Settings step by step; each step sees the values of the ones before.
class SettingsLoader
{
public:
    explicit SettingsLoader(const SettingSources &sources) : m_sources(sources) {}

    Result<Settings> load()
    {
        auto keys = SettingKeys::parse(SettingKeys::embeddedDefaults());
        if (!keys)
            return tl::unexpected(keys.error());
        m_result.m_keys = m_keys = std::make_shared<SettingKeys>(std::move(*keys));
        m_result.m_environment = m_sources.environment;
        m_result.m_homePath = QDir(m_sources.homePath.isEmpty() ? u"."_s : m_sources.homePath).absolutePath();
        addDefaults();
        return applyCommandLine(u"cfg:default."_s, u"command line default"_s)
            .and_then([this] { return applyFile(); })
            .and_then([this] { return applyEnvironment(); })
            .and_then([this] { return applyCommandLine(u"cfg:"_s, u"command line"_s); })
            .and_then([this] { return expandAndCheck(); })
            .map([this] { return std::move(m_result); });
    }

private:
    /// Gives each key a setting. Call it whenever keys were added.
    void addDefaults()
    {
        const std::vector<SettingKey> &keys = m_keys->all();
        for (std::size_t i = 0; i < keys.size(); ++i) {
            if (i < m_result.m_settings.size())
                m_result.m_settings[i].key = &keys[i];
            else
                m_result.m_settings.push_back({&keys[i], keys[i].defaultValue, u"default"_s});
        }
    }

    void addProvider(const QString &section)
    {
        m_keys->addProvider(section);
        addDefaults();
    }

    /// The variable that enables a provider also declares it.
    void addProvidersOfEnvironment()
    {
        static const QRegularExpression enabling(u"^(?:GF|MD)_(AUTH_(GENERIC_OAUTH_[A-Z0-9_]+)_ENABLED)(?:__FILE)?$"_s);
        for (const QString &name : m_sources.environment.keys()) {
            if (const auto match = enabling.match(name); match.hasMatch() && !isDeclaredVariable(match.captured(1)))
                addProvider(u"auth."_s + match.captured(2));
        }
    }

    [[nodiscard]] bool isDeclaredVariable(const QString &name) const
    {
        return std::ranges::any_of(
            m_keys->all(), [&](const SettingKey &key) { return name.endsWith(key.key, Qt::CaseInsensitive) && key.variable() == name; });
    }

    Setting *find(const QString &section, const QString &key)
    {
        const SettingKey *declared = m_result.m_keys->find(section, key);
        return declared ? &m_result.m_settings[static_cast<std::size_t>(declared - m_result.m_keys->all().data())] : nullptr;
    }

    void set(const QString &section, const QString &key, const QString &value, const QString &origin)
    {
        addProvider(section);
        if (Setting *setting = find(section, key)) {
            setting->value = value;
            setting->origin = origin;
            setting->damage.clear();
        } else if (m_result.m_keys->isFreeSection(section.toLower())) {
            std::erase_if(m_result.m_free, [&](const ShownSetting &each) { return each.section == section.toLower() && each.key == key; });
            m_result.m_free.push_back({section.toLower(), key, value, origin});
        } else {
            const QString name = settingName(section, key);
            IgnoredSetting ignored{name, settingVariable(section + u'_' + key), section.toLower(), value};
            if (!isUnsupportedSetting(ignored.variable)) {
                ignored.warning = u"%1: unknown setting %2"_s.arg(origin, name);
                if (const SettingKey *nearest = m_keys->nearest(section, key))
                    suggest(ignored, *nearest, nearest->name());
            }
            ignore(std::move(ignored));
        }
    }

    static void suggest(IgnoredSetting &setting, const SettingKey &meant, const QString &spelling)
    {
        setting.warning += u"; did you mean %1?"_s.arg(spelling);
        setting.meantKey = meant.key;
    }

    void ignore(IgnoredSetting setting)
    {
        if (!setting.warning.isEmpty())
            warnOnce(setting.warning);
        std::erase_if(m_result.m_ignored, [&](const IgnoredSetting &earlier) { return earlier.variable == setting.variable; });
        m_result.m_ignored.push_back(std::move(setting));
    }

    void warnOnce(const QString &warning)
    {
        if (!m_result.m_warnings.contains(warning))
            m_result.m_warnings.append(warning);
    }

    Result<void> applyCommandLine(const QString &prefix, const QString &origin)
    {
        for (const QString &argument : m_sources.overrides) {
            if (!argument.startsWith(prefix) || (prefix == "cfg:"_L1 && argument.startsWith("cfg:default."_L1)))
                continue;
            const QString name = argument.mid(prefix.size()).section(u'=', 0, 0);
            const qsizetype dot = name.lastIndexOf(u'.');
            if (!argument.contains(u'=') || name.isEmpty())
                return fail(ErrorCode::InvalidInput, u"%1: expected cfg:section.key=value"_s.arg(argument));
            const QString value = argument.section(u'=', 1);
            set(dot < 0 ? u"DEFAULT"_s : name.left(dot), name.mid(dot + 1), value, origin);
        }
        return {};
    }

    Result<QString> locateFile()
    {
        if (!m_sources.configFile.isEmpty())
            return m_sources.configFile;
        for (const QString &variable : {u"MD_PATHS_CONFIG"_s, u"GF_PATHS_CONFIG"_s}) {
            const QString place = m_sources.environment.value(variable);
            if (place.isEmpty())
                continue;
            if (!QFileInfo(place).isReadable())
                return fail(ErrorCode::InvalidInput, u"environment %1 = %2: expected a readable file"_s.arg(variable, place));
            return place;
        }
        const QString prefix = QFileInfo(u"/proc/self/exe"_s).canonicalFilePath().section(u'/', 0, -3); // that it is installed under
        for (const QString &place :
             {m_result.m_homePath + u"/conf/metrics-dashboard.ini"_s, m_result.m_homePath + u"/metrics-dashboard.ini"_s,
              prefix + u"/etc/metrics-dashboard/metrics-dashboard.ini"_s, u"/etc/metrics-dashboard/metrics-dashboard.ini"_s}) {
            if (QFile::exists(place))
                return place;
        }
        return QString();
    }

    Result<void> applyFile()
    {
        const auto place = locateFile();
        if (!place)
            return tl::unexpected(place.error());
        if (place->isEmpty())
            return {};
        const auto content = readCommentedFile(*place, 4);
        if (!content)
            return tl::unexpected(content.error());
        const auto entries = parseIni(QString::fromStdString(*content));
        if (!entries)
            return fail(ErrorCode::InvalidInput, u"%1 %2"_s.arg(*place, entries.error().detail));
        m_result.m_file = *place;
        const bool hasInvalidBytes = !simdjson::validate_utf8(*content);
        for (const IniEntry &entry : *entries) {
            const QString origin = u"%1 line %2"_s.arg(*place).arg(entry.line);
            if (hasInvalidBytes && (entry.section + entry.key + entry.value).contains(QChar::ReplacementCharacter))
                return fail(ErrorCode::InvalidInput, u"%1: %2"_s.arg(origin, notUtf8()));
            if (!entry.value.isEmpty())
                set(entry.section, entry.key, valueWithQuotedGroup(entry), origin);
            if (!entry.isCut)
                continue;
            const QString cut = u"%1: the value of %2 is cut off at # or ;, which starts a comment; enclose it in triple "
                                "quotes (\"\"\"a#b\"\"\") to keep it whole"_s.arg(origin, entry.key);
            m_result.m_warnings.append(cut);
            if (Setting *setting = find(entry.section, entry.key); setting && !isWholeBeforeComment(*setting->key, entry.value))
                setting->damage = cut;
        }
        return {};
    }

    Result<void> applyEnvironment()
    {
        addProvidersOfEnvironment();
        for (Setting &setting : m_result.m_settings) {
            for (const QString &prefix : {u"GF_"_s, u"MD_"_s}) {
                if (auto done = applyVariable(setting, prefix + setting.key->variable()); !done)
                    return done;
            }
            if (setting.key->section == "feature_toggles"_L1) // Grafana also reads a toggle's name in its own letter case
                TRY(applyVariable(setting, u"GF_FEATURE_TOGGLES_"_s + setting.key->key));
        }
        warnOfUnknownVariables();
        return {};
    }

    Result<void> applyVariable(Setting &setting, const QString &name)
    {
        const QString value = m_sources.environment.value(name), file = m_sources.environment.value(name + fileSuffix);
        if (!value.isEmpty()) {
            setting.value = value;
            setting.origin = u"environment "_s + name;
            setting.damage.clear();
            if (!file.isEmpty())
                m_result.m_warnings.append(u"environment %1%2 has no effect, because %1 is also set"_s.arg(name, fileSuffix));
        } else if (!file.isEmpty()) {
            setting.value = u"$__file{%1}"_s.arg(file);
            setting.origin = u"environment "_s + name + fileSuffix;
            setting.damage.clear();
            if (file.contains(u'}') && !setting.key->isLenient)
                return fail(ErrorCode::InvalidInput, u"%1 = %2: expected a path without }"_s.arg(setting.origin, file));
        } else if (setting.value.isEmpty() && isGuardKey(*setting.key) &&
                   (m_sources.environment.contains(name) || m_sources.environment.contains(name + fileSuffix))) {
            m_result.m_warnings.append(u"environment %1 is empty, so %2 protects nothing"_s.arg(name, setting.key->name()));
        }
        return {};
    }

    /// Such a variable has no effect; who set it should know.
    void warnOfUnknownVariables()
    {
        for (auto it = m_sources.environment.begin(); it != m_sources.environment.end(); ++it) {
            const QString prefix = it.key().left(3);
            const QString name = it.key().chopped(it.key().endsWith(fileSuffix) ? fileSuffix.size() : 0).mid(3);
            if ((prefix != "GF_"_L1 && prefix != "MD_"_L1) || it->isEmpty() || isDeclaredVariable(name))
                continue;
            IgnoredSetting ignored{it.key(), name, m_keys->sectionOfVariable(name), it.value()};
            if (!isUnsupportedSetting(name)) {
                ignored.warning = u"environment %1: unknown setting"_s.arg(it.key());
                if (const SettingKey *nearest = m_keys->nearestVariable(name))
                    suggest(ignored, *nearest, prefix + nearest->variable());
                else if (prefix == "MD_"_L1 && ignored.section.isEmpty())
                    continue; // other programs use this prefix too
            }
            ignore(std::move(ignored));
        }
    }

    /// Replaces `%(key)s` by the value of another key of the same or the first section.
    Result<void> interpolate(ShownSetting &setting)
    {
        static const QRegularExpression reference(u"%\\(([^)]+)\\)s"_s);
        for (int depth = 0; setting.value.contains("%("_L1); ++depth) {
            const auto match = reference.match(setting.value);
            if (!match.hasMatch())
                return {};
            const Setting *other = find(setting.section, match.captured(1));
            if (!other)
                other = find(u"DEFAULT"_s, match.captured(1));
            if (!other || depth > 20)
                return fail(ErrorCode::InvalidInput,
                            u"%1: %2 refers to %3: expected the name of another key"_s.arg(
                                setting.origin, settingName(setting.section, setting.key), match.captured(0)));
            setting.value.replace(match.capturedStart(), match.capturedLength(), other->value);
        }
        return {};
    }

    /// Replaces all references of @p setting; returns the environment variables among them that are not set.
    Result<QStringList> expand(ShownSetting &setting)
    {
        if (auto done = interpolate(setting); !done)
            return tl::unexpected(done.error());
        const QString name = settingName(setting.section, setting.key);
        QStringList unset;
        auto expanded = expandReferences(setting.value, m_sources.environment, &unset);
        if (!expanded)
            return fail(ErrorCode::InvalidInput, u"%1: %2: %3"_s.arg(setting.origin, name, expanded.error().detail));
        setting.value = *std::move(expanded);
        for (const QString &variable : unset)
            m_result.m_warnings.append(u"%1: %2 refers to the environment variable %3, which is not set"_s.arg(setting.origin, name, variable));
        return unset;
    }

    static Error wrongValue(const Setting &setting, const QString &expected, const QStringList &unset)
    {
        const QString why = unset.isEmpty() ? QString() : u" (the environment variable %1 is not set)"_s.arg(unset.join(u", "_s));
        return {ErrorCode::InvalidInput,
                u"%1: [%2] %3 = %4: expected %5%6"_s.arg(setting.origin, setting.key->section, setting.key->key, shownValue(setting),
                                                         expected, why),
                {},
                {}};
    }

    Result<void> expandAndCheck(Setting &setting)
    {
        ShownSetting expanded{setting.key->section, setting.key->key, setting.value, setting.origin};
        TRY(interpolate(expanded));
        setting.unexpanded = expanded.value;
        const QStringList unset = TRY(expand(expanded));
        if (expanded.key == "root_url"_L1 && expanded.value.startsWith(u'/') && !expanded.value.startsWith("//"_L1)) { // only a path
            expanded.value.prepend(setting.key->defaultValue.chopped(1));
            TRY(expand(expanded));
        }
        setting.value = canonicalValue(*setting.key, expanded.value); // readers compare exactly
        if (const auto expected = problemWith(*setting.key, setting.value))
            return tl::unexpected(wrongValue(setting, *expected, unset));
        const bool isGuard = isGuardKey(*setting.key), isSecret = setting.key->type == SettingKey::Type::Secret;
        if ((isGuard || isSecret) && setting.damage.isEmpty()) {
            setting.damage = missingPartOf(setting, unset);
            setting.isMissing = !setting.damage.isEmpty();
        }
        if (setting.key->isLenient && !setting.damage.isEmpty() && (isGuard || isSecret))
            return fail(ErrorCode::InvalidInput, setting.damage);
        return {};
    }

    /// A list that still has entries is only narrower than it should be.
    static QString missingPartOf(const Setting &setting, const QStringList &unset)
    {
        const bool isList = setting.key->type == SettingKey::Type::List || setting.key->type == SettingKey::Type::Networks;
        const bool isEmpty = isList ? splitSettingList(setting.value).isEmpty() : setting.value.isEmpty();
        if (!unset.isEmpty() && (isEmpty || !isList))
            return u"%1: %2 needs the environment variable %3, which is not set"_s.arg(setting.origin, setting.key->key,
                                                                                       unset.join(u", "_s));
        if (isEmpty && setting.unexpanded.contains("$__file{"_L1))
            return u"%1: the file with the value of %2 is empty"_s.arg(setting.origin, setting.key->key);
        if (isEmpty && isGuardKey(*setting.key) && (setting.unexpanded.contains("${"_L1) || setting.unexpanded.contains("$__env{"_L1)))
            return u"%1: the environment variable with the value of %2 is empty"_s.arg(setting.origin, setting.key->key);
        return {};
    }

    /// What a lenient key means if its value is unusable. Whoever sets a switch that restricts wants the opposite of its default.
    [[nodiscard]] QString fallbackOf(const SettingKey &key) const
    {
        if (key.type != SettingKey::Type::Boolean || !isGuardKey(key) || isSignInMethodSection(*m_keys, key.section))
            return key.defaultValue;
        return settingBoolean(key.defaultValue) == true ? u"false"_s : u"true"_s;
    }

    Result<void> expandAndCheck()
    {
        for (Setting &setting : m_result.m_settings) {
            const auto checked = expandAndCheck(setting);
            if (checked)
                continue;
            const auto duration = parseDuration(setting.value.toStdString());
            const bool isTooShort = setting.key->isRaised && duration && duration->count() < *setting.key->least;
            if (!setting.key->isLenient && !isTooShort)
                return checked;
            setting.problem = checked.error().detail;
            setting.value = isTooShort ? u"%1s"_s.arg(*setting.key->least / 1'000) : fallbackOf(*setting.key);
            if (isGuardKey(*setting.key))
                setting.damage = setting.problem;
        }
        for (ShownSetting &setting : m_result.m_free) {
            if (const auto done = expand(setting); !done)
                return tl::unexpected(done.error());
        }
        return {};
    }

    const SettingSources &m_sources;
    std::shared_ptr<SettingKeys> m_keys; // those of m_result
    Settings m_result;
};

Result<Settings> Settings::load(const SettingSources &sources)
{
    return SettingsLoader(sources).load();
}

} // namespace mdash
