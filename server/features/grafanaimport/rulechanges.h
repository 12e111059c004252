#pragma once

#include "features/alerting/rules/alertrule.h"
#include "features/grafanaimport/grafanaimportrun.h"

namespace mdash {

inline const QString importedRuleKind = QStringLiteral("alert rule");

/// Reports which rules Grafana has changed, and pauses those that it has deleted. The alert import does the other writes, with or without
/// `--update`.
class RuleChanges
{
public:
    RuleChanges(GrafanaImportRun &run, const ImportedOrganisation &org) : m_run(run), m_org(org) {}

    /// Call before the rule is imported. @p theirs is its definition in Grafana. Fails if it must not be added.
    Result<void> expect(const ForeignRow &row, const QString &theirs, const std::optional<AlertRule> &present);
    /// Call when the rules are imported. @p origin is the one of their import.
    Result<void> finish(const QString &origin);

private:
    [[nodiscard]] ImportComparison comparisonOf(const QString &uid, Presence presence) const;
    Result<void> pause(const QString &uid, const QString &origin);

    GrafanaImportRun &m_run;
    const ImportedOrganisation &m_org;
    std::vector<std::pair<GrafanaImportSubject, ImportComparison>> m_written;
};

} // namespace mdash
