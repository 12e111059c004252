#include "features/sourcereports/sourcereportsfeature.h"

#include "features/sourcereports/healthrounds.h"
#include "platform/cluster/eventbus.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {

SourceReportsNode::SourceReportsNode(NodeBase &node) : rounds(std::make_shared<HealthRounds>()), m_node(node) {}

void SourceReportsNode::follow(EventBus &bus)
{
    bus.subscribe(sourceCheckTopic, [this](const ReceivedEvent &event) {
        post([this, question = event.payload](Worker &worker) { answer(worker, question); });
    });
    bus.subscribe(sourceCheckedTopic, [this](const ReceivedEvent &event) {
        const QString &words = event.payload;
        rounds->note(words.section(u' ', 0, 0), words.section(u' ', 1, 1), words.section(u' ', 2, 2) == "OK"_L1, words.section(u' ', 3));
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
    auto checked =
        worker.queries.checkHealth(OrgId{question.section(u' ', 1, 1).toLongLong()}, {{}, question.section(u' ', 2).toStdString()});
    whenFinished(checked, [this, round = question.section(u' ', 0, 0)](const Result<std::string> &health) {
        const QStringList words{round, m_node.nodeId, health ? u"OK"_s : u"ERROR"_s,
                                health ? QString::fromStdString(*health) : health.error().detail};
        post([words](Worker &idle) { std::ignore = publishHealthEvent(idle.database, sourceCheckedTopic, words); });
    });
}

SourceReportsWorker::SourceReportsWorker(WorkerBase &worker, Needs needs)
    : database(worker.database), queries(needs.get<QueriesWorker>().service),
      routes(worker, needs.get<DataSourcesWorker>().service, *needs.get<SourceReportsNode>().rounds)
{}

} // namespace mdash
