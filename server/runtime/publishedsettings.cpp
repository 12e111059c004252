#include "runtime/publishedsettings.h"

#include "base/json.h"
#include "platform/config/urlpasswords.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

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
        if (setting.key->section == "feature_toggles"_L1 && setting.key->isLenient && setting.origin == "default"_L1)
            continue; // nodes compare the toggles that are written down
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
