#include "features/sourcereports/sourcereportsfeature.h"

#include "features/sourcereports/healthrounds.h"
#include "platform/cluster/eventbus.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {

SourceReportsNode::SourceReportsNode(NodeBase &node, Needs needs)
    : rounds(std::make_shared<HealthRounds>()), m_node(node), m_loads(needs.get<QueriesNode>().counters().bySource)
{}

void SourceReportsNode::follow(EventBus &bus)
{
    bus.subscribe(sourceCheckTopic, [this](const ReceivedEvent &event) {
        post([this, question = event.payload](Worker &worker) { answer(worker, question); });
    });
    bus.subscribe(sourceCheckedTopic, [this](const ReceivedEvent &event) {
        const QStringList words = event.payload.split(u' ');
        rounds->note(words.value(0), words.value(1), words.value(5) == "OK"_L1, words.mid(6).join(u' '),
                     {words.value(2).toLongLong(), words.value(3).toLongLong(), words.value(4).toLongLong()});
    });
}

void SourceReportsNode::attach(PostTo<Worker> toWorker)
{
    const std::lock_guard lock(m_mutex);
    m_post = std::move(toWorker);
}

void SourceReportsNode::tick()
{
    rounds->endLate();
}

void SourceReportsNode::post(std::function<void(Worker &)> job)
{
    const std::lock_guard lock(m_mutex);
    if (m_post)
        m_post(std::move(job));
}

/// Where this fails, the node counts as silent.
void SourceReportsNode::answer(Worker &worker, const QString &question)
{
    const OrgId orgId{question.section(u' ', 1, 1).toLongLong()};
    const std::string uid = question.section(u' ', 2).toStdString();
    const SourceLoads::Load load = m_loads.of(orgId, uid);
    auto checked = worker.queries.checkHealth(orgId, {{}, uid});
    whenFinished(checked, [this, load, round = question.section(u' ', 0, 0)](const Result<std::string> &health) {
        const QStringList words{round, m_node.nodeId, u"%1 %2 %3"_s.arg(load.queries).arg(load.errors).arg(load.p95Ms),
                                health ? u"OK"_s : u"ERROR"_s, health ? QString::fromStdString(*health) : health.error().detail};
        post([words](Worker &idle) { std::ignore = publishHealthEvent(idle.database, sourceCheckedTopic, words); });
    });
}

SourceReportsWorker::SourceReportsWorker(WorkerBase &worker, Needs needs)
    : database(worker.database), queries(needs.get<QueriesWorker>().service),
      routes(worker, needs.get<DataSourcesWorker>().service, *needs.get<SourceReportsNode>().rounds)
{}

} // namespace mdash
