#include "client/nodefinder.h"

#include "client/readiness.h"

#include <QTimer>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

NodeFinder::NodeFinder(HttpClient &http, const QList<QUrl> &nodes, QObject *parent, const QUrl &preferred)
    : QObject(parent), m_awaited(nodes.contains(preferred) ? preferred : QUrl()), m_open(nodes.size())
{
    for (const QUrl &node : nodes) {
        const bool isFirst = node == nodes.first();
        http.send({.node = node, .path = u"/readyz"_s, .deadline = 3s}, this,
                  [this, node, isFirst](const NodeOutcome &outcome) { handleResponse(node, isFirst, outcome); });
    }
}

void NodeFinder::handleResponse(const QUrl &node, bool isFirst, const NodeOutcome &outcome)
{
    if (m_isOver)
        return;
    const bool isPreferred = node == m_awaited;
    if (isPreferred)
        m_awaited.clear();
    if (const auto readiness = readinessIn(outcome)) {
        m_found.isDatabaseUnavailable = m_found.isDatabaseUnavailable || readiness->isDatabaseFailing;
        const bool isBetter = readiness->isReady == m_found.isReady ? isPreferred : readiness->isReady;
        if (isBetter || m_found.node.isEmpty()) {
            m_found.isReady = readiness->isReady;
            m_found.databaseFault = readiness->databaseFault;
            m_found.node = node;
            m_found.nodeName = outcome.nodeName;
            m_found.roundTripMs = static_cast<int>(outcome.took.count());
        }
    } else if (isFirst || m_found.problem.isEmpty()) {
        m_found.problem = readinessProblemIn(outcome);
    }
    if (outcome.certificate && !m_found.certificate)
        m_found.certificate = outcome.certificate;
    if (--m_open == 0 || (m_found.isReady && m_awaited.isEmpty()))
        end();
    else if (m_found.isReady)
        QTimer::singleShot(300ms, this, &NodeFinder::end);
}

void NodeFinder::end()
{
    if (!std::exchange(m_isOver, true))
        Q_EMIT ended(m_found);
}

} // namespace mdash::console

#include "moc_nodefinder.cpp"
