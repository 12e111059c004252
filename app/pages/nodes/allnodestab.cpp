#include "pages/nodes/allnodestab.h"

#include "api/nodereports.h"
#include "client/nodeerror.h"
#include "client/nodepoller.h"
#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/texts.h"
#include "pages/nodes/nodematrix.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

template<class Response>
std::optional<Response> bodyOf(const NodeOutcome &outcome)
{
    auto response = readResponse<Response>(outcome.body.toStdString());
    return response ? std::optional(*std::move(response)) : std::nullopt;
}

Cell messageCell(const QString &text, State state = State::None)
{
    return {text.isEmpty() ? u"–"_s : text, {}, state, text};
}

} // namespace

AllNodesTab::AllNodesTab(ClusterClient &client, QWidget *parent)
    : NodeTab(parent), m_client(client), m_matrix(new NodeMatrix(tr("All nodes"), tr("Queried directly"), this))
{
    body().addWidget(m_matrix, 1);
}

void AllNodesTab::refresh(const ClusterReport &cluster, const MemberReport &)
{
    m_matrix->setNodes(cluster, true);
    const std::pair<QString, QString> rows[] = {{u"address"_s, tr("Address")},       {u"answer"_s, tr("Response")},
                                                {u"name"_s, tr("Reported name")},    {u"state"_s, tr("State")},
                                                {u"database"_s, tr("Database")},     {u"waits"_s, tr("Waiting for")},
                                                {u"lag"_s, tr("Event lag")},         {u"cluster"_s, tr("Cluster ID")},
                                                {u"health"_s, tr("Cluster health")}, {u"sees"_s, tr("Ready nodes")}};
    for (const auto &[key, title] : rows)
        m_matrix->addRow(key, {title, {}});
    for (const MemberReport &node : cluster.nodes) {
        const QString address = node.url.isEmpty() ? node.address : node.url;
        m_matrix->set(u"address"_s, node.id, messageCell(address));
        if (!m_requested.contains(node.id))
            fetch(node, address);
    }
}

void AllNodesTab::fetch(const MemberReport &node, const QString &address)
{
    m_requested.insert(node.id);
    const bool isSent = m_client.probe(address, this, [this, id = node.id, address](const NodeOutcome &readiness) {
        showReadiness(id, readiness);
        if (!readinessIn(readiness))
            return showView(id, {});
        m_client.fetchFrom(address, u"/api/cluster"_s, this, [this, id](const NodeOutcome &view) { showView(id, view); });
    });
    if (!isSent)
        showView(node.id, {.problem = tr("The node advertises no valid address.")});
}

void AllNodesTab::showReadiness(const QString &nodeId, const NodeOutcome &outcome)
{
    const auto put = [&](const QString &row, const Cell &cell) { m_matrix->set(row, nodeId, cell); };
    const bool isComplete = readinessIn(outcome).has_value();
    const bool isReady = readinessIn(outcome).value_or(Readiness()).isReady;
    const QString took = tr("%1 after %2 ms").arg(isReady ? tr("Ready") : tr("Not ready")).arg(outcome.took.count());
    put(u"answer"_s, isComplete
                         ? messageCell(took, isReady ? State::Ok : State::Degraded)
                         : messageCell(readinessProblemIn(outcome), State::Unknown)); // the node may be unreachable only from this machine
    put(u"name"_s, messageCell(outcome.nodeName));
    const auto readiness = bodyOf<ReadinessReport>(outcome);
    if (!readiness) {
        for (const QString &row : {u"state"_s, u"database"_s, u"waits"_s, u"lag"_s})
            put(row, messageCell({}));
        return;
    }
    MemberReport text;
    text.state =
        readiness->state == "ready"_L1 && !isReady ? unreadyStateOf(readinessIn(outcome).value_or(Readiness()).outage) : readiness->state;
    put(u"state"_s, stateCell(text, 0));
    put(u"database"_s, readiness->database == "ok"_L1 ? messageCell(tr("Connected"), State::Ok) : messageCell(tr("Failing"), State::Down));
    put(u"waits"_s, messageCell(serverText(readiness->waitingFor)));
    put(u"lag"_s, messageCell(durationText(qRound64(readiness->eventLagSeconds * 1000))));
}

void AllNodesTab::showView(const QString &nodeId, const NodeOutcome &outcome)
{
    m_requested.remove(nodeId);
    const auto put = [&](const QString &row, const Cell &cell) { m_matrix->set(row, nodeId, cell); };
    const ClusterReport view = bodyOf<ClusterReport>(outcome).value_or(ClusterReport());
    QStringList ready;
    for (const MemberReport &node : view.nodes) {
        if (node.state == "ready"_L1)
            ready.append(node.name);
    }
    put(u"cluster"_s, messageCell(view.clusterId));
    put(u"sees"_s, messageCell(ready.join(u", "_s)));
    if (outcome.status == 200)
        put(u"health"_s, messageCell(serverText(view.message.text), stateOfHealth(view.health)));
    else
        put(u"health"_s, outcome.status > 0 ? messageCell(errorIn(outcome).detail, State::Unknown) : messageCell(outcome.problem));
}

} // namespace mdash::console

#include "moc_allnodestab.cpp"
