#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/live/livefeature.h"

namespace mdash {

/// An AlertStateNews on its way to the clients of this node.
struct AlertNewsToTell
{
    QString ruleUid;
    std::string json;
};

/// Gives each subscriber the news of the rules that he may read now.
class AlertNewsWorker
{
public:
    using Needs = Uses<LiveNode, PermissionsWorker, AlertingWorker>;
    AlertNewsWorker(WorkerBase &, Needs needs)
        : m_hub(needs.get<LiveNode>().hub), m_authorizer(needs.get<PermissionsWorker>().authorizer()),
          m_states(needs.get<AlertingWorker>().states)
    {}

    void tell(OrgId orgId, const std::vector<AlertNewsToTell> &news);

private:
    [[nodiscard]] ReadableAlerts readableBy(const Principal &caller, const QString &onlyRule);

    LiveHub &m_hub;
    Authorizer &m_authorizer;
    AlertStatesService &m_states;
};

/// Feeds the channel grafana/alerting/states of all nodes with what this one records, and that of this node with what the others do.
class AlertNewsNode
{
public:
    using Needs = Uses<EvaluationNode, LiveNode>;
    using Worker = AlertNewsWorker;

    AlertNewsNode(NodeBase &node, Needs needs);
    void attach(PostTo<Worker> post) { m_post = std::move(post); }

private:
    void take(const std::string &text);
    void tellWaiting(Worker &worker);

    LiveNode &m_live;
    PostTo<Worker> m_post;
    std::mutex m_mutex; // guards what follows
    std::map<OrgId, std::vector<AlertNewsToTell>> m_waiting;
    bool m_isTelling = false; // one worker at a time, which keeps the order
};

} // namespace mdash
