#include "features/alerting/rules/rulerows.h"

#include "features/alerting/rules/alertruledefinition.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString problemOfPanelAlert(const AlertRule &rule)
{
    const auto problem = rule.annotations.find(panelAlertProblem);
    return rule.provenance == dashboardProvenance && problem != rule.annotations.end() ? QString::fromStdString(problem->second)
                                                                                       : QString();
}

QString selectRuleRows(const QString &more)
{
    return u"SELECT r.id, r.org_id, r.uid, r.folder_uid, COALESCE(f.title, ''), r.rule_group, r.group_index, r.interval_s, r.title,"
           " r.is_paused, r.version, r.provenance, r.dashboard_uid, r.panel_id, r.updated_at, r.definition%1"
           " FROM alert_rule r LEFT JOIN folder f ON f.org_id = r.org_id AND f.uid = r.folder_uid"_s.arg(more);
}

AlertRule readRuleRow(const Row &row)
{
    AlertRule rule;
    rule.id = row.integer(0);
    rule.orgId = row.id<OrgId>(1);
    rule.uid = row.text(2);
    rule.folderUid = row.text(3);
    rule.folderTitle = rule.folderUid == generalRuleFolder ? u"General"_s : row.text(4);
    rule.group = row.text(5);
    rule.groupIndex = static_cast<int>(row.integer(6));
    rule.interval = std::chrono::seconds(row.integer(7));
    rule.title = row.text(8);
    rule.isPaused = row.truth(9);
    rule.version = static_cast<int>(row.integer(10));
    rule.provenance = row.text(11);
    rule.dashboardUid = row.text(12);
    rule.panelId = row.integer(13);
    rule.updatedAt = row.integer(14);
    readDefinition(row.utf8(15), rule);
    return rule;
}

} // namespace mdash
