#include "runtime/nodeaddress.h"

#include <QHostAddress>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString addressOf(const ServerOptions &server, quint16 port)
{
    if (server.socket)
        return QSysInfo::machineHostName() + u':' + server.socket->path;
    const QString &configured = server.address;
    return u"%1:%2"_s.arg(configured.isEmpty() ? QSysInfo::machineHostName() : configured).arg(port);
}

QUrl urlOf(const ServerOptions &server, quint16 port)
{
    QUrl url = server.advertisedUrl;
    if (url.isEmpty() && server.socket) {
        url = server.rootUrl; // only its proxy can reach it
    } else if (url.isEmpty()) {
        const QHostAddress listened(server.address);
        const bool isEverywhere = server.address.isEmpty() || listened == QHostAddress::AnyIPv4 || listened == QHostAddress::AnyIPv6;
        url.setScheme(server.isHttps ? u"https"_s : u"http"_s);
        url.setHost(isEverywhere ? QSysInfo::machineHostName() : server.address);
        url.setPort(port);
        url.setPath(server.subPath);
    }
    if (!url.path().endsWith(u'/'))
        url.setPath(url.path() + u'/');
    return url;
}

} // namespace mdash
