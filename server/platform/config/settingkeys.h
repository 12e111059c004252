#pragma once

#include "base/error.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace mdash {

/// "server.http_port"; of a key before the first section "app_mode".
[[nodiscard]] QString settingName(const QString &section, const QString &key);

/// What the code knows of one setting. Declared once, in defaults.ini, from which docs/reference/configuration.md is made too.
struct SettingKey
{
    enum class Type { Text, Secret, Path, Host, Url, Boolean, Integer, Duration, Enum, List, Networks };

    QString section; // "DEFAULT" for keys before the first section
    QString key;
    Type type = Type::Text;
    QString defaultValue;
    QString sentence;
    QStringList choices;               // of Enum
    std::optional<qint64> least, most; // of Integer, and of Duration in ms
    QString aliasOf; // the standard key in the same section, if this key is an older alias

    [[nodiscard]] QString name() const { return settingName(section, key); }
    /// The environment variable that sets it, without its prefix: "SERVER_HTTP_PORT".
    [[nodiscard]] QString variable() const;
    /// What a value must look like: "a number from 0 to 65535".
    [[nodiscard]] QString expectation() const;
};

/// Immutable after parse().
class SettingKeys
{
public:
    /// The embedded defaults.ini.
    [[nodiscard]] static Result<SettingKeys> parse(const QString &defaultsIni);
    [[nodiscard]] static QString embeddedDefaults();

    [[nodiscard]] const std::vector<SettingKey> &all() const { return m_keys; }
    [[nodiscard]] const SettingKey *find(const QString &section, const QString &key) const;
    /// A section whose keys are free, such as server.custom_response_headers.
    [[nodiscard]] bool isFreeSection(const QString &section) const { return m_freeSections.contains(section); }
    /// The known key that is probably meant by this one; null if none is near.
    [[nodiscard]] const SettingKey *nearest(const QString &section, const QString &key) const;
    /// The same for an environment variable without its prefix.
    [[nodiscard]] const SettingKey *nearestVariable(const QString &name) const;
    /// The section that an environment variable belongs to, also if it has no such key; empty if there is none.
    [[nodiscard]] QString sectionOfVariable(const QString &name) const;
    /// docs/reference/configuration.md.
    [[nodiscard]] QString markdown() const;

private:
    std::vector<SettingKey> m_keys;
    QStringList m_freeSections;
};

/// Null if @p value is fine for @p key, else what was expected instead.
[[nodiscard]] std::optional<QString> problemWith(const SettingKey &key, const QString &value);

} // namespace mdash
