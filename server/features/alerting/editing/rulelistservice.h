#pragma once

#include "api/alerting/alertrules.h"
#include "features/alerting/editing/rulecatalogue.h"
#include "features/alerting/editing/rulecountsstore.h"
#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

/// A rule filter. An empty field matches any rule.
struct RuleSearch
{
    QStringList words; // each must occur in the title, group or folder title, or equal the UID
    QStringList states;
    QString folderUid, group, datasourceUid, receiver, dashboardUid;
    std::vector<LabelMatcher> matchers; // on the rule's own labels
    qint64 limit = 0, offset = 0;
    bool hasUnknownMetrics = false;
};

/// Pages of the rules that a caller may see, with their states. One per worker.
class RuleListService
{
public:
    /// Duration of the latest evaluations on this node, in ms by UID.
    using Durations = std::function<QHash<QString, qint64>(OrgId, const QStringList &uids)>;
    RuleListService(RuleCatalogue &catalogue, AlertRulesStore &store, RuleCountsStore &counts, RuleFolders &folders, Durations durations)
        : m_catalogue(catalogue), m_store(store), m_counts(counts), m_folders(folders), m_durations(std::move(durations))
    {}

    /// Fails with InvalidInput for an unknown state.
    [[nodiscard]] Result<RuleListPage> page(const Principal &caller, const RuleSearch &search);
    [[nodiscard]] Result<std::vector<UnknownMetric>> unknownMetricsOf(const AlertRule &rule);

private:
    /// Updates CataloguedRule::isEvaluated.
    Result<void> markEvaluated(OrgId orgId, std::vector<const CataloguedRule *> rules);

    RuleCatalogue &m_catalogue;
    AlertRulesStore &m_store;
    RuleCountsStore &m_counts;
    RuleFolders &m_folders;
    const Durations m_durations;
};

} // namespace mdash
