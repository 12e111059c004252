#pragma once

#include "client/httpclient.h"

#include <QObject>

namespace mdash::console {

/// Checks the readiness of all nodes in parallel and selects the first ready one. If none is ready, selects any node that responds.
class NodeFinder final : public QObject
{
    Q_OBJECT

public:
    struct Found
    {
        QUrl node; // empty if no node responds
        QString nodeName;
        bool isReady = false;
        std::optional<int> roundTripMs; // to the selected node
        bool isDatabaseUnavailable = false; // reported by a node that is not ready
        QString databaseFault; // as reported by that node
        QString problem; // why the first node in the list cannot be used
        std::optional<CertificatePrompt> certificate;
    };

    /// @p preferred is selected if it is ready, even if another node responds slightly sooner.
    NodeFinder(HttpClient &http, const QList<QUrl> &nodes, QObject *parent, const QUrl &preferred = {});

Q_SIGNALS:
    void ended(const mdash::console::NodeFinder::Found &found);

private:
    void handleResponse(const QUrl &node, bool isFirst, const NodeOutcome &outcome);
    void end();

    Found m_found;
    QUrl m_awaited; // the preferred node, until it has responded
    qsizetype m_open;
    bool m_isOver = false;
};

} // namespace mdash::console
