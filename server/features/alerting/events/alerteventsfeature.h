#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/operations/live/livefeature.h"

namespace mdash {

/// An AlertStateEvent waiting to be published to this node's clients.
struct PendingAlertEvent
{
    QString ruleUid;
    std::string json;
};

/// Sends each subscriber the events of the rules that they may currently read.
class AlertEventsWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<LiveNode, PermissionsWorker, AlertingWorker>;
    AlertEventsWorker(WorkerBase &, Dependencies deps)
        : m_hub(deps.get<LiveNode>().hub), m_authorizer(deps.get<PermissionsWorker>().authorizer()),
          m_states(deps.get<AlertingWorker>().states)
    {}

    void publish(OrgId orgId, const std::vector<PendingAlertEvent> &events);

private:
    [[nodiscard]] ReadableAlerts readableBy(const Principal &caller, const QStringList &ruleUids);

    LiveHub &m_hub;
    Authorizer &m_authorizer;
    AlertStatesService &m_states;
};

/// Publishes the changes that this node records to the channel grafana/alerting/states on all nodes, and relays the changes of other nodes
/// to this node's subscribers.
class AlertEventsNode final : public NodePartWithWorker<AlertEventsWorker>
{
public:
    using Dependencies = Uses<EvaluationNode, LiveNode>;

    AlertEventsNode(NodeBase &node, Dependencies deps);
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }

private:
    void receive(const std::string &text);
    void publishPending(Worker &worker);

    LiveNode &m_live;
    PostTo<Worker> m_post;
    std::mutex m_mutex; // guards the members below
    std::map<OrgId, std::vector<PendingAlertEvent>> m_waiting;
    bool m_isPublishing = false; // one worker at a time, which preserves the order
};

} // namespace mdash
