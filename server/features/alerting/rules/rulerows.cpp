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
    return u"SELECT %1%2 FROM alert_rule r LEFT JOIN folder f ON f.org_id = r.org_id AND f.uid = r.folder_uid"_s.arg(ruleColumns.list(),
                                                                                                                     more);
}

AlertRule readRuleRow(const Row &row)
{
    AlertRule rule;
    rule.id = row.integer(ruleColumns["id"]);
    rule.orgId = row.id<OrgId>(ruleColumns["org_id"]);
    rule.uid = row.text(ruleColumns["uid"]);
    rule.folderUid = row.text(ruleColumns["folder_uid"]);
    rule.folderTitle = rule.folderUid == generalRuleFolder ? u"General"_s : row.text(ruleColumns["folder_title"]);
    rule.group = row.text(ruleColumns["rule_group"]);
    rule.groupIndex = static_cast<int>(row.integer(ruleColumns["group_index"]));
    rule.interval = std::chrono::seconds(row.integer(ruleColumns["interval_s"]));
    rule.title = row.text(ruleColumns["title"]);
    rule.isPaused = row.truth(ruleColumns["is_paused"]);
    rule.version = static_cast<int>(row.integer(ruleColumns["version"]));
    rule.provenance = row.text(ruleColumns["provenance"]);
    rule.dashboardUid = row.text(ruleColumns["dashboard_uid"]);
    rule.panelId = row.integer(ruleColumns["panel_id"]);
    rule.updatedAt = fromEpochMillis(row.integer(ruleColumns["updated_at"]));
    readDefinition(row.utf8(ruleColumns["definition"]), rule);
    return rule;
}

} // namespace mdash
