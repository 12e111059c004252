#pragma once

#include "client/httpline.h"

#include <QObject>

namespace mdash::console {

/// Asks all nodes at once whether they are ready, and takes the first one that is; if none is, one that answers at all.
class NodeSearch final : public QObject
{
    Q_OBJECT

public:
    struct Found
    {
        QUrl node; // empty: none answers
        QString nodeName;
        bool isReady = false;
        std::optional<int> roundTripMs; // to that node
        bool isDatabaseAway = false; // says a node that is not ready
        QString databaseFault; // as that node reports it
        QString problem; // why the first of them cannot be used
        std::optional<CertificateQuestion> certificate;
    };

    /// @p preferred wins if it is ready, also when another node responds a moment sooner.
    NodeSearch(HttpLine &line, const QList<QUrl> &nodes, QObject *parent, const QUrl &preferred = {});

Q_SIGNALS:
    void ended(const mdash::console::NodeSearch::Found &found);

private:
    void hear(const QUrl &node, bool isFirst, const NodeOutcome &outcome);
    void end();

    Found m_found;
    QUrl m_awaited; // the preferred node, until it has responded
    qsizetype m_open;
    bool m_isOver = false;
};

} // namespace mdash::console
