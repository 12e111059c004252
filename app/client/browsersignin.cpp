#include "client/browsersignin.h"

#include <QRandomGenerator>
#include <QTcpSocket>
#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

constexpr qint64 maxBrowserHeadLength = 64 << 10; // the request includes the cookies of every service on 127.0.0.1

QString randomState()
{
    std::array<quint32, 4> bits{};
    QRandomGenerator::system()->generate(bits.begin(), bits.end());
    return QString::fromLatin1(QByteArray(reinterpret_cast<const char *>(bits.data()), sizeof bits).toHex());
}

void respondToBrowser(QTcpSocket &browser, const QByteArray &status, const QString &message)
{
    const QByteArray body = message.toUtf8();
    browser.write("HTTP/1.1 " + status + "\r\nContent-Type: text/plain; charset=utf-8\r\nCache-Control: no-store\r\n" +
                  "Connection: close\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body);
    browser.disconnectFromHost();
}

} // namespace

BrowserSignIn::BrowserSignIn(QObject *parent) : QObject(parent)
{
    m_limit.setSingleShot(true);
    connect(&m_limit, &QTimer::timeout, this, [this] { end(fail(ErrorCode::Timeout, tr("The browser did not respond. Try again."))); });
    connect(&m_server, &QTcpServer::newConnection, this, &BrowserSignIn::accept);
}

Result<QUrl> BrowserSignIn::start(const QUrl &node, std::chrono::milliseconds limit)
{
    stop();
    if (!m_server.listen(QHostAddress::LocalHost))
        return fail(ErrorCode::Internal, tr("No local port is free for the browser's response: %1").arg(m_server.errorString()));
    m_state = randomState();
    m_limit.start(limit);
    QUrl page = node;
    page.setPath(node.path() + u"/user/console"_s);
    page.setQuery(u"port=%1&state=%2"_s.arg(m_server.serverPort()).arg(m_state));
    return page;
}

void BrowserSignIn::stop()
{
    m_server.close();
    m_limit.stop();
}

void BrowserSignIn::end(const Result<Secret> &code)
{
    stop();
    if (code)
        Q_EMIT allowed(*code);
    else
        Q_EMIT failed(code.error());
}

void BrowserSignIn::accept()
{
    while (QTcpSocket *browser = m_server.nextPendingConnection()) {
        browser->setReadBufferSize(maxBrowserHeadLength);
        connect(browser, &QTcpSocket::readyRead, this, [this, browser] { read(*browser); });
        connect(browser, &QTcpSocket::disconnected, browser, &QObject::deleteLater);
        QTimer::singleShot(10s, browser, &QObject::deleteLater); // browsers preconnect and may never use the connection
    }
}

void BrowserSignIn::read(QTcpSocket &browser)
{
    if (!browser.peek(maxBrowserHeadLength).contains("\r\n\r\n"))
        return;
    const QString line = QString::fromLatin1(browser.readAll()).section(u'\r', 0, 0);
    const QUrlQuery query(line.section(u' ', 1, 1).section(u'?', 1));
    if (!isWaiting() || !line.startsWith("GET /?"_L1) || query.queryItemValue(u"state"_s) != m_state)
        return respondToBrowser(browser, "400 Bad Request", tr("The console is not waiting for this sign-in. Start again in the console."));
    const Secret code(query.queryItemValue(u"code"_s).toLatin1());
    respondToBrowser(browser, "200 OK", tr("The console has received your response. You can close this page."));
    if (code.isEmpty())
        return end(fail(ErrorCode::Forbidden, tr("The sign-in was denied in the browser.")));
    end(code);
}

} // namespace mdash::console

#include "moc_browsersignin.cpp"
