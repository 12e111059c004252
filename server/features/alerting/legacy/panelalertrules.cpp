#include "features/alerting/legacy/panelalertrules.h"

#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/legacy/channelrouting.h"
#include "features/alerting/legacy/panelalert.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/confighistorystore.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/datasources/datasources/datasourcesstore.h"
#include "panels/upgrade/upgrade.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// Data shared by all alerts of one dashboard.
struct PanelAlertRules::Pass
{
    OrgId orgId;
    DashboardEntry dashboard;
    qint64 change = 0;
    QString by{};
    bool isSave = false;
    qint64 basis = 0;
    std::vector<DataSource> sources{};
    std::vector<AlertChannel> channels{};

    /// Stays the same if the dashboard is deleted and recreated.
    [[nodiscard]] QString defaultUid(qint64 panelId) const
    {
        return u"panel-"_s + QString::fromLatin1(sha256Hex(dashboard.uid.toUtf8() + ' ' + QByteArray::number(panelId)).left(16));
    }

    [[nodiscard]] AlertRule ruleOf(const PanelModel &panel, const QString &uid) const
    {
        AlertRule rule = ruleOfPanelAlert(panel, sources);
        rule.orgId = orgId;
        rule.uid = uid;
        rule.provenance = dashboardProvenance;
        rule.folderUid = dashboard.folderUid.isEmpty() ? QString(generalRuleFolder) : dashboard.folderUid;
        rule.group = u"%1 (every %2)"_s.arg(asPartOfRuleName(dashboard.title), fromUtf8(formatDuration(rule.interval)));
        rule.groupIndex = 1; // rules thus sort by creation, and moving a panel changes no rule
        rule.dashboardUid = dashboard.uid;
        rule.annotations["__dashboardUid__"] = dashboard.uid.toStdString();
        rule.annotations["__panelId__"] = std::to_string(panel.id);
        routeToChannels(rule, panel.alert, channels);
        return rule;
    }
};

Result<void> PanelAlertRules::readEnvironment(Pass &pass)
{
    const auto basis = TRY(m_links.basis(pass.orgId));
    auto sources = TRY(DataSourcesStore(m_database).list(pass.orgId));
    const auto newest = TRY(ConfigHistoryStore(m_database).list(pass.orgId, 1));
    pass.basis = basis;
    pass.sources = std::move(sources);
    return m_channels.of(pass.orgId, newest.empty() ? NotificationDocument() : newest.front().document)
        .map([&](std::vector<AlertChannel> channels) { pass.channels = std::move(channels); });
}

/// @p uid is empty if the panel has had no rule. Returns the UID of its current rule.
Result<QString> PanelAlertRules::put(const Pass &pass, const PanelModel &panel, QString uid)
{
    const bool isNew = uid.isEmpty();
    if (isNew)
        uid = pass.defaultUid(panel.id);
    auto found = TRY(m_rules.find(pass.orgId, uid));
    std::optional<AlertRule> &previous = found;
    if (isNew && previous && previous->dashboardUid != pass.dashboard.uid) { // belongs to a dashboard that once had this one's UID
        uid = randomUid();
        previous.reset();
    }
    if (previous ? previous->provenance != dashboardProvenance : !isNew)
        return uid; // imported, and perhaps deleted since
    AlertRule rule = pass.ruleOf(panel, uid);
    rule.isPaused = previous && previous->isPaused;
    if (!pass.isSave && previous && problemOfPanelAlert(*previous).isEmpty() && rule.annotations.erase(panelAlertProblem) > 0) {
        // Its data source was renamed or deleted. The rule keeps running, or fails with the error handling that its block configures.
        rule.data = previous->data;
        rule.condition = previous->condition;
        rule.execErrState = previous->execErrState;
    }
    // A rule whose title has such an addition keeps it, because the title is in the label `rulename`.
    for (const QString &addition : {u"panel %1"_s.arg(rule.panelId), uid}) {
        if (previous && previous->title == u"%1 (%2)"_s.arg(rule.title, addition))
            rule.title = previous->title;
    }
    if (!previous)
        return m_rules.insert(rule, pass.change, pass.by).map([&](qint64) { return uid; });
    return isSameDefinition(rule, *previous) ? Result<QString>(uid) : m_rules.update(rule, pass.change, pass.by).map([&] { return uid; });
}

Result<void> PanelAlertRules::removeRules(const Pass &pass, const std::map<qint64, QString> &uids)
{
    for (const auto &[panelId, uid] : uids) {
        const std::optional<AlertRule> rule = TRY(m_rules.find(pass.orgId, uid));
        TRY(rule && rule->provenance == dashboardProvenance ? m_rules.remove(pass.orgId, {uid}, pass.by) : Result<void>());
    }
    return {};
}

/// Call after taking the next change number. JSON that is not a readable dashboard has no alerts.
Result<void> PanelAlertRules::write(Pass pass, std::string_view json)
{
    const DashboardModelPtr model = upgradeDashboard(json).value_or(nullptr);
    const auto panels = model ? panelsWithAlerts(*model) : std::vector<const PanelModel *>();
    auto uids = TRY(m_links.rulesOf(pass.dashboard.id));
    auto gone = uids;
    for (const PanelModel *panel : panels)
        gone.erase(panel->id);
    TRY(removeRules(pass, gone));
    TRY(panels.empty() ? Result<void>() : readEnvironment(pass));
    std::vector<PanelAlertsStore::Link> links;
    for (const PanelModel *panel : panels) {
        const auto uid = TRY(put(pass, *panel, uids[panel->id]));
        links.push_back({panel->id, uid, panel->alert.json()});
    }
    return m_links.replace(pass.orgId, pass.dashboard.id, links, pass.basis);
}

Result<void> PanelAlertRules::follow(Transaction &transaction, OrgId orgId, const DashboardEntry &dashboard, std::string_view json,
                                     const QString &by)
{
    const qint64 change = TRY(m_rules.nextChange(transaction, orgId));
    return write({orgId, dashboard, change, by, true}, json);
}

Result<void> PanelAlertRules::remove(Transaction &transaction, OrgId orgId, DashboardId id, const QString &by)
{
    const auto uids = TRY(m_links.rulesOf(id));
    return uids.empty() ? Result<void>() : follow(transaction, orgId, {.id = id}, "{}", by);
}

Result<void> PanelAlertRules::reroute(OrgId orgId, const NotificationDocument &document, const QString &by)
{
    const auto change = TRY(incrementAlertChange(m_database, AlertChange::Rules));
    const auto rules = TRY(m_rules.list(orgId, {.isOfPanel = true}));
    auto blocks = TRY(m_links.blocks(orgId));
    const auto channels = TRY(m_channels.of(orgId, document));
    for (const AlertRule &previous : rules) {
        const auto block = JsonDocument::parse(blocks[previous.uid]);
        if (previous.provenance != dashboardProvenance || !block)
            continue;
        AlertRule rule = previous;
        routeToChannels(rule, block->root(), channels);
        TRY(isSameDefinition(rule, previous) ? Result<void>() : m_rules.update(rule, change, by));
    }
    return {};
}

Result<void> PanelAlertRules::syncStored(OrgId orgId, DashboardId id, qint64 change)
{
    DashboardsStore dashboards(m_database);
    const auto record = TRY(dashboards.find(orgId, id, UserId{}));
    if (!record)
        return write({orgId, {.id = id}, change}, "{}");
    const auto json = TRY(dashboards.data(id, record->entry.version));
    return json ? write({orgId, record->entry, change}, *json) : Result<void>();
}

Result<bool> PanelAlertRules::catchUp()
{
    const auto due = TRY(m_links.takeDue());
    if (due.dashboards.empty())
        return due.hasMore;
    const auto change = TRY(incrementAlertChange(m_database, AlertChange::Rules));
    for (const auto &[orgId, id] : due.dashboards)
        TRY(syncStored(orgId, id, change));
    return due.hasMore;
}

} // namespace mdash
