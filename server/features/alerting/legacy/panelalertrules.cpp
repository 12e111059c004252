#include "features/alerting/legacy/panelalertrules.h"

#include "base/duration.h"
#include "base/utf8.h"
#include "features/alerting/legacy/channelrouting.h"
#include "features/alerting/legacy/panelalert.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/confighistorystore.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/content/dashboardsstore.h"
#include "features/datasources/datasourcesstore.h"
#include "panels/upgrade/upgrade.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// What holds for all alerts of one dashboard.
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

    /// The same when the dashboard is deleted and made again.
    [[nodiscard]] QString usualUid(qint64 panelId) const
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
        rule.groupIndex = 1; // so in the order in which they were made, and moving a panel changes no rule
        rule.dashboardUid = dashboard.uid;
        rule.annotations["__dashboardUid__"] = dashboard.uid.toStdString();
        rule.annotations["__panelId__"] = std::to_string(panel.id);
        routeToChannels(rule, panel.alert, channels);
        return rule;
    }
};

Result<void> PanelAlertRules::readSurroundings(Pass &pass)
{
    const auto basis = m_links.basis(pass.orgId);
    if (!basis)
        return tl::unexpected(basis.error());
    auto sources = DataSourcesStore(m_database).list(pass.orgId);
    if (!sources)
        return tl::unexpected(sources.error());
    const auto newest = ConfigHistoryStore(m_database).list(pass.orgId, 1);
    if (!newest)
        return tl::unexpected(newest.error());
    pass.basis = *basis;
    pass.sources = *std::move(sources);
    return m_channels.of(pass.orgId, newest->empty() ? NotificationDocument() : newest->front().document)
        .map([&](std::vector<AlertChannel> channels) { pass.channels = std::move(channels); });
}

/// @p uid is empty if the panel has had no rule. Answers the one it has now.
Result<QString> PanelAlertRules::put(const Pass &pass, const PanelModel &panel, QString uid)
{
    const bool isNew = uid.isEmpty();
    if (isNew)
        uid = pass.usualUid(panel.id);
    auto found = m_rules.find(pass.orgId, uid);
    if (!found)
        return tl::unexpected(found.error());
    std::optional<AlertRule> &former = *found;
    if (isNew && former && former->dashboardUid != pass.dashboard.uid) { // of a dashboard that once had this one's uid
        uid = randomUid();
        former.reset();
    }
    if (former ? former->provenance != dashboardProvenance : !isNew)
        return uid; // imported, and perhaps deleted since
    AlertRule rule = pass.ruleOf(panel, uid);
    rule.isPaused = former && former->isPaused;
    if (!pass.isSave && former && problemOfPanelAlert(*former).isEmpty() && rule.annotations.erase(panelAlertProblem) > 0) {
        // Its data source was renamed or deleted: it goes on, or fails as loudly as its block wants.
        rule.data = former->data;
        rule.condition = former->condition;
        rule.execErrState = former->execErrState;
    }
    for (const QString &addition : {u"panel %1"_s.arg(rule.panelId), uid}) { // by which release 2 made titles unique; it is in `rulename`
        if (former && former->title == u"%1 (%2)"_s.arg(rule.title, addition))
            rule.title = former->title;
    }
    if (!former)
        return m_rules.insert(rule, pass.change, pass.by).map([&](qint64) { return uid; });
    return isSameDefinition(rule, *former) ? Result<QString>(uid)
                                           : m_rules.update(rule, pass.change, pass.by).map([&](bool) { return uid; });
}

Result<void> PanelAlertRules::removeRules(const Pass &pass, const std::map<qint64, QString> &uids)
{
    for (const auto &[panelId, uid] : uids) {
        const auto done = m_rules.find(pass.orgId, uid).and_then([&](const std::optional<AlertRule> &rule) {
            return rule && rule->provenance == dashboardProvenance ? m_rules.remove(pass.orgId, rule->uid, pass.by) : Result<bool>(false);
        });
        if (!done)
            return tl::unexpected(done.error());
    }
    return {};
}

/// Call with the next change number taken. What is no dashboard that we can read has no alerts.
Result<void> PanelAlertRules::write(Pass pass, std::string_view json)
{
    const DashboardModelPtr model = upgradeDashboard(json).value_or(nullptr);
    const auto panels = model ? panelsWithAlerts(*model) : std::vector<const PanelModel *>();
    auto uids = m_links.rulesOf(pass.dashboard.id);
    if (!uids)
        return tl::unexpected(uids.error());
    auto gone = *uids;
    for (const PanelModel *panel : panels)
        gone.erase(panel->id);
    if (auto done = removeRules(pass, gone).and_then([&] { return panels.empty() ? Result<void>() : readSurroundings(pass); }); !done)
        return done;
    std::vector<PanelAlertsStore::Link> links;
    for (const PanelModel *panel : panels) {
        const auto uid = put(pass, *panel, (*uids)[panel->id]);
        if (!uid)
            return tl::unexpected(uid.error());
        links.push_back({panel->id, *uid, panel->alert.json()});
    }
    return m_links.replace(pass.orgId, pass.dashboard.id, links, pass.basis);
}

Result<void> PanelAlertRules::follow(Transaction &transaction, OrgId orgId, const DashboardEntry &dashboard, std::string_view json,
                                     const QString &by)
{
    return m_rules.nextChange(transaction, orgId).and_then([&](qint64 change) {
        return write({orgId, dashboard, change, by, true}, json);
    });
}

Result<void> PanelAlertRules::remove(Transaction &transaction, OrgId orgId, DashboardId id, const QString &by)
{
    return m_links.rulesOf(id).and_then([&](const std::map<qint64, QString> &uids) {
        return uids.empty() ? Result<void>() : follow(transaction, orgId, {.id = id}, "{}", by);
    });
}

Result<void> PanelAlertRules::reroute(OrgId orgId, const NotificationDocument &document, const QString &by)
{
    const auto change = raiseAlertChange(m_database, AlertChange::Rules);
    const auto rules = change.and_then([&](qint64) { return m_rules.list(orgId, {.isOfPanel = true}); });
    if (!rules)
        return tl::unexpected(rules.error());
    auto blocks = m_links.blocks(orgId);
    const auto channels = m_channels.of(orgId, document);
    if (!blocks || !channels)
        return tl::unexpected(blocks ? channels.error() : blocks.error());
    for (const AlertRule &former : *rules) {
        const auto block = JsonDocument::parse((*blocks)[former.uid]);
        if (former.provenance != dashboardProvenance || !block)
            continue;
        AlertRule rule = former;
        routeToChannels(rule, block->root(), *channels);
        if (const auto done = isSameDefinition(rule, former) ? Result<bool>(false) : m_rules.update(rule, *change, by); !done)
            return tl::unexpected(done.error());
    }
    return {};
}

Result<void> PanelAlertRules::followStored(OrgId orgId, DashboardId id, qint64 change)
{
    DashboardsStore dashboards(m_database);
    const auto record = dashboards.find(orgId, id, UserId{});
    if (!record)
        return tl::unexpected(record.error());
    if (!*record)
        return write({orgId, {.id = id}, change}, "{}");
    return dashboards.data(id, (*record)->entry.version).and_then([&](const std::optional<std::string> &json) {
        return json ? write({orgId, (*record)->entry, change}, *json) : Result<void>();
    });
}

Result<bool> PanelAlertRules::catchUp()
{
    const auto due = m_links.takeDue();
    if (!due)
        return tl::unexpected(due.error());
    if (due->dashboards.empty())
        return due->hasMore;
    const auto change = raiseAlertChange(m_database, AlertChange::Rules);
    if (!change)
        return tl::unexpected(change.error());
    for (const auto &[orgId, id] : due->dashboards) {
        if (const auto done = followStored(orgId, id, *change); !done)
            return tl::unexpected(done.error());
    }
    return due->hasMore;
}

} // namespace mdash
