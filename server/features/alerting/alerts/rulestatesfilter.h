#pragma once

#include "features/alerting/alerts/alertstatesservice.h"
#include "platform/http/request.h"

namespace mdash {

/// Which rules, and which of their alerts, the parameters of the Prometheus form ask for. A parameter that is repeated asks for any of
/// its values; matchers must all hold.
class RuleStatesFilter
{
public:
    /// Fails with InvalidInput that names the parameter.
    [[nodiscard]] static Result<RuleStatesFilter> read(const Request &request);

    /// As much of it as the database can do.
    [[nodiscard]] const AlertRulesStore::Filter &stored() const { return m_stored; }
    [[nodiscard]] bool takes(const AlertRuleStanding &standing) const;
    [[nodiscard]] bool takes(AlertState state, const Labels &labels) const;
    [[nodiscard]] bool hasMatchers() const { return !m_matchers.empty(); }

private:
    Result<void> readChoices(const Request &request);
    [[nodiscard]] bool takesDefinition(const AlertRule &rule) const;

    AlertRulesStore::Filter m_stored;
    QStringList m_uids, m_names, m_groups, m_sources, m_receivers, m_types, m_healths;
    QStringList m_states; // of alerts, in lower case
    QString m_inName, m_inGroup, m_inFolder;
    std::vector<LabelMatcher> m_matchers;
};

} // namespace mdash
