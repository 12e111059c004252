#include "platform/config/settings.h"

#include "platform/config/settinglist.h"
#include "platform/config/urlpasswords.h"

#include "base/duration.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString maskedSecret()
{
    return u"*********"_s;
}

QStringList featureToggles(const Settings &settings)
{
    QStringList toggles = settings.list(u"feature_toggles"_s, u"enable"_s);
    for (const auto &[toggle, value] : settings.freeSection(u"feature_toggles"_s)) {
        if (value == "true"_L1)
            toggles.append(toggle);
    }
    return toggles;
}

const Setting &Settings::at(const QString &section, const QString &key) const
{
    const SettingKey *declared = m_keys->find(section, key);
    Q_ASSERT_X(declared, "Settings", "a setting that defaults.ini does not declare");
    return m_settings[static_cast<std::size_t>(declared - m_keys->all().data())];
}

std::vector<std::pair<QString, QString>> Settings::freeSection(const QString &section) const
{
    std::vector<std::pair<QString, QString>> found;
    for (const ShownSetting &setting : m_free) {
        if (setting.section == section)
            found.emplace_back(setting.key, setting.value);
    }
    return found;
}

QString Settings::text(const QString &section, const QString &key) const
{
    return at(section, key).value;
}

Secret Settings::secret(const QString &section, const QString &key) const
{
    return Secret(at(section, key).value.toUtf8());
}

QString Settings::path(const QString &section, const QString &key) const
{
    const QString value = text(section, key);
    return value.isEmpty() ? value : QDir::cleanPath(QDir(m_homePath).absoluteFilePath(value));
}

bool Settings::boolean(const QString &section, const QString &key) const
{
    return settingBoolean(text(section, key)).value_or(false);
}

qint64 Settings::integer(const QString &section, const QString &key) const
{
    return text(section, key).toLongLong();
}

Millis Settings::duration(const QString &section, const QString &key) const
{
    return parseDuration(text(section, key).toStdString()).value_or(Millis(0));
}

QStringList Settings::list(const QString &section, const QString &key) const
{
    return splitSettingList(text(section, key));
}

std::vector<ShownSetting> Settings::shown() const
{
    std::vector<ShownSetting> all;
    for (const Setting &setting : m_settings)
        all.push_back({setting.key->section, setting.key->key, shownValue(setting), setting.origin});
    all.insert(all.end(), m_free.begin(), m_free.end());
    return all;
}

QString Settings::listing() const
{
    QString lines;
    for (const ShownSetting &setting : shown())
        lines += u"%1 = %2    (%3)\n"_s.arg(settingName(setting.section, setting.key), setting.value, setting.origin);
    return lines;
}

} // namespace mdash
