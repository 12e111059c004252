#include "panels/sourcetypes/sourceorigins.h"

#include "base/json.h"

#include <QSet>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// As in the browser's form, pages/datasources/origins.ts.
QStringList addressesOfSource(const SourceAddresses &source)
{
    QStringList addresses{source.url};
    const auto json = JsonDocument::parse(source.jsonData);
    if (!json)
        return addresses;
    const JsonValue settings = json->root();
    addresses.append(settings["endpoint"].text());
    for (const char *list : {"replicas", "allowedHosts"}) {
        for (const JsonValue &address : settings[list].elements())
            addresses.append(address.text());
    }
    if (const QString host = settings[settings["host"].string().empty() ? "server" : "host"].text().trimmed(); !host.isEmpty()) {
        const bool isSecure = settings["secure"].boolean() || settings["secure"].string() == "true";
        const QString port = settings["port"].isNumber() ? QString::number(settings["port"].integer()) : settings["port"].text();
        addresses.append(u"%1://%2:%3"_s.arg(isSecure ? u"https"_s : u"http"_s, host, port));
    }
    return addresses;
}

QSet<QString> originsOfSource(const SourceAddresses &source)
{
    QSet<QString> origins;
    for (const QString &each : addressesOfSource(source)) {
        const QString address = each.trimmed();
        if (address.isEmpty() || address == "__IGNORE_URL__"_L1)
            continue;
        const QUrl url(address.contains("://"_L1) ? address : u"http://"_s + address);
        const int port = url.port(url.scheme() == "https"_L1 ? 443 : 80);
        origins.insert(url.host().isEmpty() ? address : u"%1://%2:%3"_s.arg(url.scheme(), url.host(), QString::number(port)));
    }
    return origins;
}

} // namespace

bool hasNewOrigin(const SourceAddresses &wanted, const SourceAddresses &stored)
{
    return !originsOfSource(stored).contains(originsOfSource(wanted));
}

} // namespace mdash
