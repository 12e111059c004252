#pragma once

#include "api/alerting/alertrules.h"
#include "platform/storage/database.h"

namespace mdash {

/// The findings of the last MetricCheck, as annotations of the rules in resource_metadata.
class UnknownMetricsStore
{
public:
    struct Finding
    {
        qint64 ruleVersion = 0; // it does not apply to another
        std::map<std::string, qint64> lastSeen{}; // by metric
        friend bool operator==(const Finding &, const Finding &) = default;

        [[nodiscard]] std::vector<UnknownMetric> metrics() const;
    };
    using Findings = std::map<qint64, Finding>; // by the id of the rule

    explicit UnknownMetricsStore(Database &database) : m_database(database) {}

    /// Of all rules, or of the one with @p ruleId.
    [[nodiscard]] Result<Findings> of(OrgId orgId, qint64 ruleId = 0);
    /// Writes only what differs. Call it in a transaction.
    Result<void> replace(OrgId orgId, const Findings &findings);
    /// Those that have rules or findings.
    [[nodiscard]] Result<std::vector<OrgId>> organisations();
    /// Of all organisations.
    [[nodiscard]] Result<qint64> count();

private:
    Database &m_database;
};

} // namespace mdash
