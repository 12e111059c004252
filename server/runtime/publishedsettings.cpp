#include "runtime/publishedsettings.h"

#include "base/json.h"
#include "platform/config/urlpasswords.h"

#include <QFile>
#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString millis(Millis time)
{
    return QString::number(time.count());
}

/// First line of the system's data: "# version 2024a". Nodes that know other zones show other days.
QString timeZoneData()
{
    QFile file(u"/usr/share/zoneinfo/tzdata.zi"_s);
    return file.open(QIODevice::ReadOnly) ? QString::fromLatin1(file.readLine(100)).trimmed() : QString();
}

} // namespace

std::vector<MustMatch> mustMatchValues(const NodeOptions &options)
{
    QStringList toggles = featureToggles(*options.settings);
    toggles.sort();
    return {
        {u"server.root_url"_s, options.server.rootUrl.toString()},
        {u"server.request_timeout"_s, millis(options.server.requestTimeout)},
        {u"smtp.enabled"_s, options.smtp.url.empty() ? u"false"_s : u"true"_s},
        {u"feature_toggles"_s, toggles.join(u',')},
        {u"live.ha_engine"_s, options.redis ? u"redis "_s + options.redis->prefix : QString()}, // its address may differ by node
        {u"time_zone_data"_s, timeZoneData()},
    };
}

QString publishedSettings(const NodeOptions &options, const Fingerprints &fingerprints)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    const auto write = [&](const QString &section, const QString &key, const QString &value, const QString &origin) {
        json.beginObject().member("section", section).member("key", key).member("value", value).member("origin", origin);
    };
    QSet<QString> usedSections;
    for (const Setting &setting : options.settings->all()) {
        if (!setting.key->isLenient || setting.origin != "default"_L1)
            usedSections.insert(setting.key->section);
    }
    for (const Setting &setting : options.settings->all()) {
        if (!usedSections.contains(setting.key->section) && setting.key->key != "enabled"_L1)
            continue; // unused sign-in methods would outnumber all other settings
        const QString shown = shownValue(setting);
        write(setting.key->section, setting.key->key, shown, setting.origin);
        if (shown != setting.value)
            json.member("print", fingerprints.print(setting.key->name(), setting.value));
        json.endObject();
    }
    for (const ShownSetting &setting : options.settings->allFree()) {
        write(setting.section, setting.key, setting.value, setting.origin);
        json.endObject();
    }
    json.endArray();
    return QString::fromStdString(text);
}

} // namespace mdash
