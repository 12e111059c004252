#include "features/alerting/legacy/legacyalertsservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/rules/bulkedit.h"
#include "features/alerting/rules/rulerows.h"
#include "features/alerting/rules/rulesettings.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Returns the state with its severity. A legacy alert has the state of its worst instance.
std::pair<int, QString> legacyStateOf(const AlertInstance &instance)
{
    if (instance.state == AlertState::NoData)
        return {2, u"no_data"_s};
    if (instance.isFiring())
        return {3, u"alerting"_s};
    return instance.state == AlertState::Pending ? std::pair(1, u"pending"_s) : std::pair(0, u"ok"_s);
}

void summariseLegacyAlert(LegacyAlert &alert)
{
    const AlertRule &rule = alert.status.rule;
    const AlertRuleState &state = alert.status.state;
    const std::string name = settingsOf(rule).value_or(RuleSettings()).alertName;
    alert.name = name.empty() ? rule.title : fromUtf8(name);
    const auto worst = std::ranges::max_element(state.instances, {}, legacyStateOf);
    const bool isKnown = state.version != 0 && problemOfPanelAlert(rule).isEmpty();
    if (rule.isPaused || !isKnown || (worst != state.instances.end() && worst->reason == "Paused" && state.ruleVersion != rule.version)) {
        alert.state = rule.isPaused ? u"paused"_s : u"unknown"_s;
        alert.since = rule.updatedAt;
    } else if (worst == state.instances.end()) {
        alert.state = u"ok"_s;
        alert.since = state.lastTick;
    } else {
        alert.state = legacyStateOf(*worst).second;
        alert.since = worst->since;
        alert.values = worst->state == AlertState::Normal ? std::string() : worst->value;
    }
}

} // namespace

Result<std::vector<LegacyAlert>> LegacyAlertsService::select(const Principal &caller, AlertRulesStore::Filter filter)
{
    filter.isOfPanel = true;
    auto statuses = TRY(m_states.rules(caller, filter));
    auto alerts = TRY(m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::vector<LegacyAlert> found;
        for (AlertRuleStatus &each : statuses) {
            if (const DashboardEntry *dashboard = content.dashboard(each.rule.dashboardUid)) {
                const FolderEntry *folder = content.folder(dashboard->folderUid);
                found.push_back({std::move(each), *dashboard, folder ? folder->id : FolderId{}});
            }
        }
        return found;
    }));
    std::ranges::for_each(alerts, summariseLegacyAlert);
    std::ranges::stable_sort(alerts, {}, &LegacyAlert::name);
    // Anyone may link a rule to any dashboard, and that must not reveal the dashboard's title.
    std::vector<AlertRule> onDashboards;
    onDashboards.reserve(alerts.size());
    return m_folders.allowed(caller, std::move(alerts), Right::View, [&](const LegacyAlert &each) {
        return &onDashboards.emplace_back(AlertRule{.provenance = dashboardProvenance, .dashboardUid = each.dashboard.uid});
    });
}

Result<std::vector<LegacyAlert>> LegacyAlertsService::list(const Principal &caller, DashboardId dashboardId)
{
    if (!dashboardId.isSet())
        return select(caller, {});
    const auto uid = TRY(m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        const DashboardEntry *dashboard = content.dashboard(dashboardId);
        return dashboard ? dashboard->uid : QString();
    }));
    return uid.isEmpty() ? std::vector<LegacyAlert>() : select(caller, {.dashboardUid = uid});
}

Result<LegacyAlert> LegacyAlertsService::find(const Principal &caller, qint64 id)
{
    auto found = TRY(select(caller, {.id = id}));
    if (found.empty())
        return fail(ErrorCode::NotFound, userText("legacyAlerts.notFound", u"Alert not found"_s), u"alerting.ruleNotFound"_s);
    return std::move(found.front());
}

Result<std::string> LegacyAlertsService::blockOf(const AlertRule &rule)
{
    return m_links.blocks(rule.orgId, rule.uid).map([](const std::map<QString, std::string> &blocks) {
        return blocks.empty() ? std::string("{}") : blocks.begin()->second;
    });
}

Result<void> LegacyAlertsService::pause(const Principal &caller, const AlertRule &rule, bool isPaused)
{
    return m_rules.updateMany(caller, {.uids = {rule.uid}, .paused = isPaused}).map([](const QStringList &) {});
}

Result<qint64> LegacyAlertsService::pauseAll(const Principal &caller, bool isPaused)
{
    const auto organisations = TRY(m_links.organisations());
    return m_database.transact([&](Transaction &transaction) -> Result<qint64> {
        qint64 changed = 0;
        for (const OrgId orgId : organisations) {
            const auto change = TRY(m_store.nextChange(transaction, orgId));
            auto rules = TRY(m_store.list(orgId, {.isOfPanel = true}));
            std::erase_if(rules, [&](const AlertRule &rule) {
                const bool isProvisioned = !rule.provenance.isEmpty() && rule.provenance != dashboardProvenance;
                return isProvisioned || rule.isPaused == isPaused;
            });
            for (AlertRule &rule : rules)
                rule.isPaused = isPaused;
            TRY(m_store.updateEach(rules, change, caller.login));
            changed += std::ssize(rules);
        }
        return changed;
    });
}

Result<QStringList> LegacyAlertsService::release(const Principal &caller, const QString &dashboardUid)
{
    if (!dashboardUid.isEmpty()) {
        const auto exists = m_catalogue.read(m_content, caller.orgId,
                                             [&](const OrgContent &content) { return content.dashboard(dashboardUid) != nullptr; });
        if (!exists.value_or(true))
            return fail(ErrorCode::NotFound, withLabel(u"dashboardUid"_s, userText("legacyAlerts.dashboardNotFound",
                                                                                   u"there is no dashboard \"%1\""_s, dashboardUid)));
    }
    return m_database.transact([&](Transaction &transaction) -> Result<QStringList> {
        const auto change = TRY(m_store.nextChange(transaction, caller.orgId));
        auto all = TRY(m_store.list(caller.orgId, {.dashboardUid = dashboardUid, .isOfPanel = true}));
        std::erase_if(all,
                      [](const AlertRule &rule) { return rule.provenance != dashboardProvenance || !problemOfPanelAlert(rule).isEmpty(); });
        for (AlertRule &rule : all)
            rule.provenance.clear(); // checks the permissions that the rule will have afterwards
        const auto rules = TRY(m_folders.allowed(caller, all, Right::Edit, [](const AlertRule &rule) { return &rule; }));
        if (!dashboardUid.isEmpty() && rules.size() < all.size())
            return fail(ErrorCode::Forbidden,
                        userText("legacyAlerts.accessDenied", u"Access denied to the rules of this dashboard's folder"_s));
        for (const AlertRule &rule : rules) {
            TRY(m_quotas.requireRoom(caller, u"alert_rule"_s));
            TRY(m_store.release(caller.orgId, rule.uid, change));
        }
        return uidsOfRules(rules);
    });
}

} // namespace mdash
