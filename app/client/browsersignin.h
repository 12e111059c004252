#pragma once

#include "base/error.h"
#include "base/secret.h"

#include <QTcpServer>
#include <QTimer>
#include <QUrl>

namespace mdash::console {

/// Listens on 127.0.0.1 for the one-time code that the browser delivers after the user approves the sign-in on the node's page.
class BrowserSignIn final : public QObject
{
    Q_OBJECT

public:
    explicit BrowserSignIn(QObject *parent = nullptr);

    /// Starts listening and returns the URL on @p node to open in the browser. Cancels a pending sign-in without emitting a signal.
    [[nodiscard]] Result<QUrl> start(const QUrl &node, std::chrono::milliseconds limit = std::chrono::minutes(5));
    void stop();
    [[nodiscard]] bool isWaiting() const { return m_server.isListening(); }

Q_SIGNALS:
    /// Exactly one of these signals is emitted for each successful start(), unless it is stopped.
    void allowed(const mdash::Secret &code);
    void failed(const mdash::Error &error);

private:
    void accept();
    void read(QTcpSocket &browser);
    void end(const Result<Secret> &code);

    QTcpServer m_server;
    QTimer m_limit;
    QString m_state; // random; any web page can call the port, but only the node's page has this value
};

} // namespace mdash::console
