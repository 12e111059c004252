#pragma once

#include "api/alertrules.h"
#include "features/alerting/editing/rulecatalogue.h"
#include "features/alerting/editing/ruletalliesstore.h"
#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

/// Which rules to list; what is empty asks for any.
struct RuleSearch
{
    QStringList words; // each in the title, the group or the folder's title, or the uid itself
    QStringList states;
    QString folderUid, group, datasourceUid, receiver, dashboardUid;
    std::vector<LabelMatcher> matchers; // on the rule's own labels
    qint64 limit = 0, offset = 0;
};

/// Pages of the rules that a caller may see, with their states. One per worker.
class RuleListService
{
public:
    /// How long the newest evaluations took on this node, in ms by uid.
    using Durations = std::function<QHash<QString, qint64>(OrgId)>;
    RuleListService(RuleCatalogue &catalogue, AlertRulesStore &store, RuleTalliesStore &tallies, RuleFolders &folders, Durations durations)
        : m_catalogue(catalogue), m_store(store), m_tallies(tallies), m_folders(folders), m_durations(std::move(durations))
    {}

    /// Fails with InvalidInput for a state that there is not.
    [[nodiscard]] Result<RuleListPage> page(const Principal &caller, const RuleSearch &search);

private:
    RuleCatalogue &m_catalogue;
    AlertRulesStore &m_store;
    RuleTalliesStore &m_tallies;
    RuleFolders &m_folders;
    const Durations m_durations;
};

} // namespace mdash
