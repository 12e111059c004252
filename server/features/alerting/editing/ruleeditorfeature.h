#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/editing/rulecatalogue.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/datasources/datasources/datasourcesfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

struct RuleEditorNode final : NodePart, HasJobs
{
    explicit RuleEditorNode(NodeBase &) {}
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void forget() override { catalogue.clear(); }

    RuleCatalogue catalogue;
};

/// Listing, editing and restoring rules for the rule editors.
class RuleEditorWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<RuleEditorNode, EvaluationNode, DataSourcesWorker, AlertingWorker>;
    RuleEditorWorker(WorkerBase &worker, Dependencies deps);
    ~RuleEditorWorker() override;
    void declare(Router &router) override;

private:
    struct Components;
    std::unique_ptr<Components> m_components;
};

} // namespace mdash
