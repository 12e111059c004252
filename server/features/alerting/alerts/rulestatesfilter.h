#pragma once

#include "features/alerting/alerts/alertstatesservice.h"
#include "platform/http/request.h"

namespace mdash {

/// The rule and alert filters of the Prometheus-compatible API. A repeated parameter matches any of its values. All matchers must match.
class RuleStatesFilter
{
public:
    /// Fails with InvalidInput that names the parameter.
    [[nodiscard]] static Result<RuleStatesFilter> read(const Request &request);

    /// The part of the filter that the database can apply.
    [[nodiscard]] const AlertRulesStore::Filter &stored() const { return m_stored; }
    [[nodiscard]] bool matches(const AlertRuleStatus &status) const;
    [[nodiscard]] bool matches(AlertState state, const Labels &labels) const;
    [[nodiscard]] bool hasMatchers() const { return !m_matchers.empty(); }

private:
    Result<void> readChoices(const Request &request);
    [[nodiscard]] bool matchesDefinition(const AlertRule &rule) const;

    AlertRulesStore::Filter m_stored;
    QStringList m_uids, m_names, m_groups, m_sources, m_receivers, m_types, m_healths;
    QStringList m_states; // alert states, in lower case
    QString m_inName, m_inGroup, m_inFolder;
    std::vector<LabelMatcher> m_matchers;
};

} // namespace mdash
