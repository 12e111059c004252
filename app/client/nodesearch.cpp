#include "client/nodesearch.h"

#include "base/json.h"
#include "client/nodeaddress.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

NodeSearch::NodeSearch(HttpLine &line, const QList<QUrl> &nodes, QObject *parent) : QObject(parent), m_open(nodes.size())
{
    using namespace std::chrono_literals;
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
    if (answers && (outcome.status == 200 || outcome.status == 503)) {
        m_found.isReady = outcome.status == 200;
        if (const auto said = JsonDocument::parse(outcome.body.toStdString()); said && said->root()["database"].string() == "failing")
            m_found.isDatabaseAway = true;
        if (m_found.isReady || m_found.node.isEmpty()) {
            m_found.node = node;
            m_found.nodeName = outcome.nodeName;
            m_found.roundTripMs = static_cast<int>(outcome.took.count());
        }
    } else if (isFirst || m_found.problem.isEmpty()) {
        m_found.problem = !answers ? outcome.problem
                          : outcome.status >= 300 && outcome.status < 400
                              ? tr("%1 sends elsewhere. Use the address it is reached at from outside.").arg(shortAddress(node))
                              : tr("What answers at %1 is not a node of Metrics Dashboard.").arg(shortAddress(node));
    }
    if (outcome.certificate && !m_found.certificate)
        m_found.certificate = outcome.certificate;
    m_isOver = --m_open == 0 || m_found.isReady;
    if (m_isOver)
        Q_EMIT ended(m_found);
}

} // namespace mdash::console

#include "moc_nodesearch.cpp"
