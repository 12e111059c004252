#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/editing/rulecatalogue.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/datasources/datasourcesfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

struct RuleEditorNode
{
    explicit RuleEditorNode(NodeBase &) {}
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void forget() { catalogue.clear(); }

    RuleCatalogue catalogue;
};

/// Rules as people's editors list, change and bring back.
class RuleEditorWorker
{
public:
    using Needs = Uses<RuleEditorNode, EvaluationNode, DataSourcesWorker, AlertingWorker>;
    RuleEditorWorker(WorkerBase &worker, Needs needs);
    ~RuleEditorWorker();
    void declare(Router &router);

private:
    struct Rooms;
    std::unique_ptr<Rooms> m_rooms;
};

} // namespace mdash
