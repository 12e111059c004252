#pragma once

#include "base/error.h"
#include "base/secret.h"

#include <QTcpServer>
#include <QTimer>
#include <QUrl>

namespace mdash::console {

/// Waits on 127.0.0.1 for the one-time code that a person allows in the browser, on a page of the node.
class BrowserSignIn final : public QObject
{
    Q_OBJECT

public:
    explicit BrowserSignIn(QObject *parent = nullptr);

    /// Returns the page of @p node to open. A wait that is under way ends without a word.
    [[nodiscard]] Result<QUrl> start(const QUrl &node, std::chrono::milliseconds limit = std::chrono::minutes(5));
    void stop();
    [[nodiscard]] bool isWaiting() const { return m_server.isListening(); }

Q_SIGNALS:
    /// One of these comes for each start() that is not stopped.
    void allowed(const mdash::Secret &code);
    void failed(const mdash::Error &error);

private:
    void accept();
    void read(QTcpSocket &browser);
    void end(const Result<Secret> &code);

    QTcpServer m_server;
    QTimer m_limit;
    QString m_state; // any page of the browser may call the port; only the node's knows this
};

} // namespace mdash::console
