#pragma once

#include "base/error.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace mdash {

/// "server.http_port"; of a key before the first section "app_mode".
[[nodiscard]] QString settingName(const QString &section, const QString &key);

/// The environment variable of the setting @p name, without its prefix.
[[nodiscard]] QString settingVariable(QString name);
/// Null if @p value is not a boolean.
[[nodiscard]] std::optional<bool> settingBoolean(const QString &value);

/// What the code knows of one setting. Declared once, in defaults.ini, from which docs/reference/configuration.md is made too.
struct SettingKey
{
    enum class Type { Text, Secret, Path, Host, Url, Boolean, Integer, Duration, Enum, List, Networks };
    /// What it means if nodes have different values.
    enum class Comparison { Warning, Critical, PerNode };

    QString section; // "DEFAULT" for keys before the first section
    QString key;
    Type type = Type::Text;
    QString defaultValue;
    QString sentence;
    QStringList choices;               // of Enum
    std::optional<qint64> least, most; // of Integer, and of Duration in ms
    bool isLenient = false; // an invalid value does not stop the node, because Grafana's files may hold anything there
    bool isRaised = false; // a duration below `least` is replaced by that
    bool isInheritable = true;
    QString inheritedFrom; // the section that declares the key, if that is another one
    Comparison comparison = Comparison::Warning;

    [[nodiscard]] QString name() const { return settingName(section, key); }
    /// The environment variable that sets it, without its prefix: "SERVER_HTTP_PORT".
    [[nodiscard]] QString variable() const;
    /// What a value must look like: "a number from 0 to 65535".
    [[nodiscard]] QString expectation() const;
};

/// Immutable once the settings are loaded.
class SettingKeys
{
public:
    /// The embedded defaults.ini.
    [[nodiscard]] static Result<SettingKeys> parse(const QString &defaultsIni);
    [[nodiscard]] static QString embeddedDefaults();

    [[nodiscard]] const std::vector<SettingKey> &all() const { return m_keys; }
    [[nodiscard]] const SettingKey *find(const QString &section, const QString &key) const;
    [[nodiscard]] bool hasSection(const QString &section) const;
    /// The keys of @p section. That can be any `auth.generic_oauth_<name>`, even if it was not added.
    [[nodiscard]] std::vector<SettingKey> ofSection(const QString &section) const;
    /// Declares @p section if it is a new `auth.generic_oauth_<name>`. That invalidates all pointers to keys.
    void addProvider(const QString &section);
    /// A section whose keys are free, such as server.custom_response_headers.
    [[nodiscard]] bool isFreeSection(const QString &section) const { return m_freeSections.contains(section); }
    [[nodiscard]] const QStringList &freeSections() const { return m_freeSections; }
    /// The known key that is probably meant by this one; null if none is near.
    [[nodiscard]] const SettingKey *nearest(const QString &section, const QString &key) const;
    /// The same for an environment variable without its prefix.
    [[nodiscard]] const SettingKey *nearestVariable(const QString &name) const;
    /// The section that an environment variable belongs to, also if it has no such key; empty if there is none.
    [[nodiscard]] QString sectionOfVariable(const QString &name) const;
    /// docs/reference/configuration.md.
    [[nodiscard]] QString markdown() const;

private:
    void inherit(const QString &section, const QString &parent);
    [[nodiscard]] QString inheritanceNote(const SettingKey &first) const;

    std::vector<SettingKey> m_keys;
    QStringList m_freeSections;
};

/// @p value in the letter case of the choice that it names, if @p key has choices.
[[nodiscard]] QString canonicalChoice(const SettingKey &key, const QString &value);

/// Null if @p value is fine for @p key, else what was expected instead.
[[nodiscard]] std::optional<QString> problemWith(const SettingKey &key, const QString &value);

} // namespace mdash
