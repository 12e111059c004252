#include "platform/config/comparedsettings.h"

#include "base/duration.h"
#include "base/json.h"
#include "platform/config/settinglist.h"

#include <QSet>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr auto togglesSection = "feature_toggles"_L1, namedProviderPrefix = "auth.generic_oauth_"_L1;

const SettingKeys &declaredSettingKeys()
{
    static const SettingKeys keys = SettingKeys::parse(SettingKeys::embeddedDefaults()).value_or(SettingKeys());
    return keys;
}

QString joinedAsSet(QStringList values)
{
    values.sort();
    values.removeDuplicates();
    return values.join(u'\n');
}

QString comparableSettingValue(const SettingKey &key, const QString &value)
{
    using enum SettingKey::Type;
    switch (key.type) {
    case Boolean: return settingBoolean(value).value_or(false) ? u"true"_s : u"false"_s;
    case Integer: return QString::number(value.toLongLong());
    case Duration: return QString::number(parseDuration(value.toStdString()).value_or(Millis(0)).count());
    case Host: return value.toLower();
    case Url: return QUrl(value.endsWith(u'/') ? value : value + u'/').toString();
    case List:
    case Networks: return joinedAsSet(splitSettingList(value));
    default: return value.trimmed();
    }
}

QString warningKeyOf(const SettingKey &key, const QString &section)
{
    if (key.comparison != SettingKey::Comparison::Critical)
        return std::ranges::count(declaredSettingKeys().all(), key.key, &SettingKey::key) == 1 ? key.key : key.name();
    if (!key.isLenient)
        return key.key;
    return section.startsWith(namedProviderPrefix) ? u"[%1*]"_s.arg(namedProviderPrefix) : u"[%1]"_s.arg(section);
}

/// Adds the entries that stand for a set of keys, so that a node which lacks one of them differs.
void addSettingSets(ComparedSettings &compared, const JsonValue &published)
{
    QMap<QString, QStringList> sets;
    QStringList providers;
    for (const JsonValue &one : published.elements()) {
        const QString section = one["section"].text(), key = one["key"].text(), value = one["value"].text();
        if (section == togglesSection && key == "enable"_L1)
            sets[section] += splitSettingList(value);
        else if (section == togglesSection && value == "true"_L1)
            sets[section] += key;
        else if (section == togglesSection && declaredSettingKeys().find(section, key)) // its default is true
            sets[section] += u'!' + key;
        else if (section != togglesSection && declaredSettingKeys().isFreeSection(section))
            sets[section] += key.toLower() + u'=' + value;
        else if (section.startsWith(namedProviderPrefix) && key == "enabled"_L1 && settingBoolean(value) == true)
            providers += section;
    }
    for (const QString &section : declaredSettingKeys().freeSections())
        compared.insert(u"[%1]"_s.arg(section), {joinedAsSet(sets.value(section)), section});
    const QString name = u"[%1*]"_s.arg(namedProviderPrefix);
    compared.insert(name, {joinedAsSet(providers), name, true});
}

} // namespace

ComparedSettings comparedSettings(const QString &published)
{
    const auto document = JsonDocument::parse(published.toStdString());
    if (!document)
        return {};
    const SettingKeys &keys = declaredSettingKeys();
    ComparedSettings compared;
    QSet<QString> unusedMethods; // `enabled` is the first key of its section
    for (const JsonValue &one : document->root().elements()) {
        const QString section = one["section"].text();
        const SettingKey *key = keys.find(section.startsWith(namedProviderPrefix) ? u"auth.generic_oauth"_s : section, one["key"].text());
        if (!key || key->comparison == SettingKey::Comparison::PerNode || keys.isFreeSection(section) ||
            (key->isLenient && unusedMethods.contains(section)))
            continue;
        const QString value = one["print"].text(comparableSettingValue(*key, one["value"].text()));
        if (key->key == "enabled"_L1 && value == "false"_L1)
            unusedMethods.insert(section);
        compared.insert(settingName(section, key->key),
                        {value, warningKeyOf(*key, section), key->comparison == SettingKey::Comparison::Critical,
                         one["origin"].text() == "default"_L1 && !key->defaultValue.contains("%("_L1)});
    }
    if (compared.take(u"unified_alerting.ha_single_node_evaluation"_s).value == "true"_L1) // Grafana's spelling of this mode
        compared.insert(u"unified_alerting.evaluation_mode"_s, {u"single"_s, u"evaluation_mode"_s, true});
    addSettingSets(compared, document->root());
    return compared;
}

} // namespace mdash
