#include "client/nodesearch.h"

#include "client/nodeaddress.h"
#include "client/readiness.h"

#include <QTimer>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

NodeSearch::NodeSearch(HttpLine &line, const QList<QUrl> &nodes, QObject *parent, const QUrl &preferred)
    : QObject(parent), m_awaited(nodes.contains(preferred) ? preferred : QUrl()), m_open(nodes.size())
{
    for (const QUrl &node : nodes) {
        const bool isFirst = node == nodes.first();
        line.send({.node = node, .path = u"/readyz"_s, .deadline = 3s}, this,
                  [this, node, isFirst](const NodeOutcome &outcome) { hear(node, isFirst, outcome); });
    }
}

void NodeSearch::hear(const QUrl &node, bool isFirst, const NodeOutcome &outcome)
{
    if (m_isOver)
        return;
    const bool answers = outcome.kind == NodeOutcome::Kind::Answered;
    const bool isPreferred = node == m_awaited;
    if (isPreferred)
        m_awaited.clear();
    if (const auto readiness = readinessIn(outcome)) {
        m_found.isDatabaseAway = m_found.isDatabaseAway || readiness->isDatabaseFailing;
        const bool isBetter = readiness->isReady == m_found.isReady ? isPreferred : readiness->isReady;
        if (isBetter || m_found.node.isEmpty()) {
            m_found.isReady = readiness->isReady;
            m_found.databaseFault = readiness->databaseFault;
            m_found.node = node;
            m_found.nodeName = outcome.nodeName;
            m_found.roundTripMs = static_cast<int>(outcome.took.count());
        }
    } else if (isFirst || m_found.problem.isEmpty()) {
        m_found.problem = !answers ? outcome.problem
                          : outcome.status >= 300 && outcome.status < 400
                              ? tr("%1 redirects to another URL. Use its public URL.").arg(shortAddress(node))
                              : tr("The server at %1 is not a Metrics Dashboard node.").arg(shortAddress(node));
    }
    if (outcome.certificate && !m_found.certificate)
        m_found.certificate = outcome.certificate;
    if (--m_open == 0 || (m_found.isReady && m_awaited.isEmpty()))
        end();
    else if (m_found.isReady)
        QTimer::singleShot(300ms, this, &NodeSearch::end);
}

void NodeSearch::end()
{
    if (!std::exchange(m_isOver, true))
        Q_EMIT ended(m_found);
}

} // namespace mdash::console

#include "moc_nodesearch.cpp"
