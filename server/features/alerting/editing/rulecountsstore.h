#pragma once

#include "features/alerting/rules/unknownmetricsstore.h"
#include "features/alerting/states/evaluationprogress.h"
#include "platform/storage/database.h"

#include <QHash>
#include <QSet>

namespace mdash {

/// The instance counts and health of a rule.
struct RuleCounts
{
    qint64 firing = 0, pending = 0;
    QString health; // error or nodata; empty: healthy
    QString lastError, errorReason; // see AlertRuleState
    bool isLate = false;
};

/// Counts the stored alert states without loading any instance.
class RuleCountsStore
{
public:
    explicit RuleCountsStore(Database &database) : m_database(database) {}
    /// By rule uid. Omits the rules whose last evaluation was normal.
    [[nodiscard]] Result<QHash<QString, RuleCounts>> of(OrgId orgId);
    /// Those of @p ruleUids that have been evaluated at least once, and possibly other such rules.
    [[nodiscard]] Result<QSet<QString>> evaluated(OrgId orgId, const QStringList &ruleUids);
    [[nodiscard]] Result<EvaluationProgress> progress() { return EvaluationProgress::read(m_database); }
    [[nodiscard]] Result<UnknownMetricsStore::Findings> unknownMetrics(OrgId orgId, qint64 ruleId = 0)
    {
        return UnknownMetricsStore(m_database).of(orgId, ruleId);
    }

private:
    Database &m_database;
};

} // namespace mdash
