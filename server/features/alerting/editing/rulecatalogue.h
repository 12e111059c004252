#pragma once

#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/evaluationschedule.h"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>

namespace mdash {

/// The fields that rule lists show and search.
struct CataloguedRule
{
    /// Shares the texts that it has in common with @p previous, which may be null.
    CataloguedRule(AlertRule whole, const CataloguedRule *previous);

    AlertRule rule; // without queries, annotations and settings
    EvaluationSchedule schedule = EvaluationSchedule::of(rule);
    QStringList sources, receivers;
    std::string origin, alertName; // by which a posted alert is recognised as one of this rule
    bool isRecording = false;
    QString problem; // for a legacy panel alert
    mutable std::atomic<bool> isEvaluated{false}; // a stored state has been seen, so the database need not be asked again
};

/// Caches the rules of each organisation that has been listed on this node. Never stale: each read compares the number of the last change
/// and loads only the rules that changed since. Thread-safe.
class RuleCatalogue
{
public:
    struct Snapshot
    {
        qint64 change = 0;
        std::vector<std::shared_ptr<const CataloguedRule>> rules; // sorted by folder title, group and position
    };
    /// Do not call within a transaction that writes rules.
    [[nodiscard]] Result<std::shared_ptr<const Snapshot>> read(AlertRulesStore &store, OrgId orgId);
    void clear();

private:
    std::mutex m_mutex; // guards the other members
    std::map<OrgId, std::shared_ptr<const Snapshot>> m_snapshots;
    int m_invalidations = 0;
};

} // namespace mdash
