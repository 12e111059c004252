#include "features/whatif/whatiffeature.h"

#include "features/alerting/integrations/samplealert.h"
#include "features/sourcereports/healthrounds.h"
#include "platform/cluster/eventbus.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Names the node, so that whoever gets the messages can tell them apart.
AlertInstance sampleAlertOfNode(OrgId orgId, const NodeBase &node)
{
    std::string text;
    JsonWriter(text).beginObject().key("labels").beginObject().member("node", node.name()).endObject().endObject();
    const auto document = JsonDocument::parse(text);
    BodyReader body(document ? document->root() : JsonValue());
    return readSampleAlert(body, orgId, node);
}

Result<QFuture<std::vector<ReceiverTest>>> testStoredIntegration(IntegrationsWorker &worker, const AlertInstance &alert, const QString &uid)
{
    auto document = worker.configs.document(alert.orgId);
    if (!document)
        return tl::unexpected(document.error());
    const auto [point, stored] = document->integration(uid);
    if (!point || !stored)
        return fail(ErrorCode::NotFound, u"the integration was deleted"_s);
    ReceiverTest test{.receiver = point->name, .draft = {.integration = *stored}};
    for (const auto &[name, sealed] : std::exchange(test.draft.integration.secrets, {}))
        test.draft.kept.insert(name);
    Principal caller;
    caller.orgId = alert.orgId;
    return worker.tests.run(caller, alert, {std::move(test)});
}

} // namespace

WhatIfNode::WhatIfNode(NodeBase &node, Needs needs)
    : rounds(std::make_shared<HealthRounds>()), m_node(node), m_withDatabase(needs.get<IntegrationsNode>().withDatabase())
{}

void WhatIfNode::follow(EventBus &bus)
{
    bus.subscribe(receiverCheckTopic, [this](const ReceivedEvent &event) {
        const std::lock_guard lock(m_mutex);
        if (m_post)
            m_post([this, question = event.payload](Worker &worker) { answer(worker, question); });
    });
    bus.subscribe(receiverCheckedTopic, [this](const ReceivedEvent &event) {
        const QString &words = event.payload;
        rounds->note(words.section(u' ', 0, 0), words.section(u' ', 1, 1), words.section(u' ', 2, 2) == "OK"_L1, words.section(u' ', 3));
    });
}

void WhatIfNode::attach(PostTo<Worker> toWorker)
{
    const std::lock_guard lock(m_mutex);
    m_post = std::move(toWorker);
}

void WhatIfNode::tick()
{
    rounds->endLate();
}

/// A mail may end after this object. Where the answer cannot be published, the node counts as silent.
void WhatIfNode::answer(Worker &worker, const QString &question)
{
    const auto tell = [withDatabase = m_withDatabase, round = question.section(u' ', 0, 0), id = m_node.nodeId](const QString &error) {
        const QStringList words{round, id, error.isEmpty() ? u"OK"_s : u"ERROR"_s, error};
        withDatabase([words](Database &database) { std::ignore = publishHealthEvent(database, receiverCheckedTopic, words); });
    };
    const AlertInstance alert = sampleAlertOfNode(OrgId{question.section(u' ', 1, 1).toLongLong()}, m_node);
    const auto running = testStoredIntegration(worker.integrations, alert, question.section(u' ', 2));
    if (!running)
        return tell(running.error().detail);
    whenFinished(*running, [tell](const std::vector<ReceiverTest> &done) { tell(done.at(0).error()); });
}

WhatIfWorker::WhatIfWorker(WorkerBase &worker, Needs needs)
    : integrations(needs.get<IntegrationsWorker>()), routes(worker, integrations.configs, *needs.get<WhatIfNode>().rounds)
{}

} // namespace mdash
