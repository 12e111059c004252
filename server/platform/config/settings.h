#pragma once

#include "base/clock.h"
#include "base/secret.h"
#include "platform/config/settingkeys.h"

#include <QHash>
#include <QMap>

namespace mdash {

/// Where a node looks for its settings; what the command line says.
struct SettingSources
{
    QString homePath;   // --homepath; default: the working folder
    QString configFile; // --config; empty: <home>/conf/metrics-dashboard.ini, <home>/metrics-dashboard.ini, /etc/metrics-dashboard/metrics-dashboard.ini
    QStringList overrides; // "cfg:section.key=value" and "cfg:default.section.key=value"
    QMap<QString, QString> environment;
};

/// One effective value and where it came from.
struct Setting
{
    const SettingKey *key = nullptr;
    QString value;
    QString origin; // "default", "/etc/…/metrics-dashboard.ini line 12", "environment GF_SERVER_HTTP_PORT", "command line"
    QString problem; // why the configured value of a lenient or raised key was replaced
    QString unexpanded; // the value with its $__file{} and $__env{} references
    QString damage{}; // why the value is cut or missing, if it is not what was written
    bool isMissing = false; // the damage is an unset variable or an empty file
};

/// A configured key or environment variable that defaults.ini does not declare.
struct IgnoredSetting
{
    QString name; // as it was written: "analytics.enabled" or "GF_ANALYTICS_ENABLED"
    QString variable; // "ANALYTICS_ENABLED" in both cases
    QString section; // in lower case; empty for a variable of an unknown section
    QString value; // may be a secret
    QString warning; // empty if it is a known setting of Grafana
    QString meantKey; // the declared key that it resembles
};

/// A setting as people may see it, or one of a free section.
struct ShownSetting
{
    QString section, key;
    QString value;  // maskedSecret() for a secret that is set
    QString origin; // as in Setting
};

/// All settings of a node: merged, expanded, checked (docs/reference/configuration.md). Immutable after load(), thread-safe.
class Settings
{
public:
    /// Later wins: defaults, cfg:default…, the file, GF_SECTION_KEY, MD_SECTION_KEY, cfg:…; then $__env{}, ${}, $__file{}
    /// are expanded. An empty value of the file or of the environment changes nothing.
    /// Fails with InvalidInput that names file, line, section, key, value and what was expected; secrets are not shown.
    [[nodiscard]] static Result<Settings> load(const SettingSources &sources);

    /// The file that was read; empty if none was there.
    [[nodiscard]] const QString &file() const { return m_file; }
    [[nodiscard]] const QString &homePath() const { return m_homePath; }
    /// One sentence for each unknown key.
    [[nodiscard]] const QStringList &warnings() const { return m_warnings; }
    [[nodiscard]] const std::vector<Setting> &all() const { return m_settings; }
    [[nodiscard]] const SettingKeys &keys() const { return *m_keys; }
    [[nodiscard]] const std::vector<IgnoredSetting> &ignored() const { return m_ignored; }
    [[nodiscard]] const QMap<QString, QString> &environment() const { return m_environment; }
    /// True unless the value is the built-in default.
    [[nodiscard]] bool isConfigured(const QString &section, const QString &key) const { return at(section, key).origin != QLatin1StringView("default"); }
    /// Whether the value is cut or missing. What it guards must then be closed; see protections.h.
    [[nodiscard]] bool isDamaged(const QString &section, const QString &key) const { return !at(section, key).damage.isEmpty(); }
    /// True if `cfg:section.key=` has set the value.
    [[nodiscard]] bool isOnCommandLine(const QString &section, const QString &key) const
    {
        return at(section, key).origin == QLatin1StringView("command line");
    }
    /// The keys of a free section, such as server.custom_response_headers, in the order of the file.
    [[nodiscard]] std::vector<std::pair<QString, QString>> freeSection(const QString &section) const;
    /// Those of all free sections.
    [[nodiscard]] const std::vector<ShownSetting> &allFree() const { return m_free; }

    // Getters of declared keys; an undeclared one is our own mistake and a test finds it.
    [[nodiscard]] QString text(const QString &section, const QString &key) const;
    [[nodiscard]] Secret secret(const QString &section, const QString &key) const;
    /// Absolute; relative ones count from the home path. Empty stays empty.
    [[nodiscard]] QString path(const QString &section, const QString &key) const;
    [[nodiscard]] bool boolean(const QString &section, const QString &key) const;
    [[nodiscard]] qint64 integer(const QString &section, const QString &key) const;
    [[nodiscard]] Millis duration(const QString &section, const QString &key) const;
    [[nodiscard]] QStringList list(const QString &section, const QString &key) const;

    /// Every setting in the order of defaults.ini, then those of free sections.
    [[nodiscard]] std::vector<ShownSetting> shown() const;
    /// `config show`: name, value (secrets as *********) and origin, one line each.
    [[nodiscard]] QString listing() const;

private:
    friend class SettingsLoader;
    [[nodiscard]] const Setting &at(const QString &section, const QString &key) const;

    std::shared_ptr<const SettingKeys> m_keys; // m_settings point into it
    std::vector<Setting> m_settings;           // in the order of m_keys
    std::vector<ShownSetting> m_free;
    std::vector<IgnoredSetting> m_ignored;
    QMap<QString, QString> m_environment;
    QString m_file;
    QString m_homePath;
    QStringList m_warnings;
};

/// `[feature_toggles]`: the names of those that are on.
[[nodiscard]] QStringList featureToggles(const Settings &settings);

/// What stands for a secret wherever one would be shown.
[[nodiscard]] QString maskedSecret();

} // namespace mdash
