#include "client/nodeaddress.h"

#include <QCoreApplication>
#include <QHostAddress>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool isThisMachine(const QString &host)
{
    return host == "localhost"_L1 || QHostAddress(host).isLoopback();
}

} // namespace

Result<QUrl> parseNodeAddress(const QString &text, const QString &scheme)
{
    const QString typed = text.trimmed();
    QUrl url(typed.contains("://"_L1) ? typed : scheme + u"://"_s + typed, QUrl::StrictMode);
    const bool isWeb = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    if (typed.isEmpty() || !url.isValid() || !isWeb || url.host().isEmpty())
        return fail(ErrorCode::InvalidInput,
                    QCoreApplication::translate("NodeAddress", "\"%1\" is not a valid node URL. Expected one such as https://node-a:3000")
                        .arg(typed));
    url.setUserInfo({});
    url.setQuery(QString());
    url.setFragment({});
    QString path = url.path();
    while (path.endsWith(u'/'))
        path.chop(1);
    url.setPath(path);
    return url;
}

bool isPlainHttp(const QUrl &node)
{
    return node.scheme() != "https"_L1 && !isThisMachine(node.host());
}

bool isSameAddress(QUrl one, QUrl other)
{
    for (QUrl *url : {&one, &other})
        url->setPort(url->port(url->scheme() == "https"_L1 ? 443 : 80));
    return one == other;
}

bool isAtLeastAsSecureAs(const QUrl &other, const QUrl &first)
{
    return first.scheme() != "https"_L1 || !isPlainHttp(other);
}

QString shortAddress(const QUrl &node)
{
    return node.port() < 0 ? node.host() : u"%1:%2"_s.arg(node.host()).arg(node.port());
}

} // namespace mdash::console
