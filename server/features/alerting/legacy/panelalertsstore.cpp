#include "features/alerting/legacy/panelalertsstore.h"

#include "base/try.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables panelAlertTables{{u"dashboard_alert"_s, Copied::AfterEvents}};

namespace {

constexpr qint64 dashboardsInAlertBatch = 25;

QString alertBasisOf(const QString &org)
{
    return u"(SELECT COALESCE(MAX(version), 0) FROM alert_config WHERE org_id = %1) * 1000003"
           " + (SELECT COALESCE(MAX(id) * 1009 + SUM(version), 0) FROM data_source WHERE org_id = %1)"_s.arg(org);
}

} // namespace

Result<std::map<qint64, QString>> PanelAlertsStore::rulesOf(DashboardId id)
{
    std::map<qint64, QString> uids;
    TRY(m_database.forEach(u"SELECT panel_id, rule_uid FROM dashboard_alert WHERE dashboard_id = ?"_s, {id},
                           [&](const Row &row) { uids.emplace(row.integer(0), row.text(1)); }));
    return uids;
}

Result<std::map<QString, std::string>> PanelAlertsStore::blocks(OrgId orgId, const QString &ruleUid)
{
    std::map<QString, std::string> found;
    const QString all = u"SELECT rule_uid, settings FROM dashboard_alert WHERE org_id = ?"_s;
    const auto read = [&](const Row &row) { found.emplace(row.text(0), row.utf8(1)); };
    TRY(ruleUid.isEmpty() ? m_database.forEach(all, {orgId}, read)
                          : m_database.forEach(all + u" AND rule_uid = ?"_s, {orgId, ruleUid}, read));
    return found;
}

Result<qint64> PanelAlertsStore::basis(OrgId orgId)
{
    return m_database.selectOne(u"SELECT "_s + alertBasisOf(u"?"_s), {orgId, orgId}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &number) { return number.value_or(0); });
}

Result<void> PanelAlertsStore::replace(OrgId orgId, DashboardId id, const std::vector<Link> &links, qint64 basis)
{
    TRY(m_database.execute(u"DELETE FROM dashboard_alert WHERE dashboard_id = ?"_s, {id}));
    for (const Link &link : links) {
        // A dashboard that was deleted with its folder leaves its row behind, and this dashboard may have the same UID.
        TRY(m_database.execute(u"DELETE FROM dashboard_alert WHERE org_id = ? AND rule_uid = ?"_s, {orgId, link.ruleUid}));
        const ColumnValues row{
            {"dashboard_id", id},
            {"panel_id", link.panelId},
            {"org_id", orgId},
            {"rule_uid", link.ruleUid},
            {"settings", SqlValue::text(link.block)},
            {"basis", basis},
        };
        TRY(m_database.execute(row.insertInto(u"dashboard_alert"_s), row.values()));
    }
    return {};
}

Result<std::vector<OrgId>> PanelAlertsStore::organisations()
{
    return m_database.select(u"SELECT DISTINCT org_id FROM alert_rule WHERE dashboard_uid <> ''"_s, {},
                             [](const Row &row) { return row.id<OrgId>(0); });
}

/// Scans the next dashboards after the position @p seq, @p dashboardId. Many dashboards may have the same seq.
Result<void> PanelAlertsStore::continueSearch(OrgId orgId, qint64 seq, qint64 dashboardId, Due &due)
{
    TRY(m_database.forEach(
        u"SELECT d.changed_seq, d.id, (SELECT COUNT(*) FROM dashboard_alert a WHERE a.dashboard_id = d.id) + (SELECT COUNT(*)"
        " FROM dashboard_version v WHERE v.dashboard_id = d.id AND v.version = d.version AND v.data LIKE '%\"alert\"%')"
        " FROM (SELECT changed_seq, id, version FROM dashboard WHERE org_id = ? AND changed_seq >= ? AND (changed_seq > ? OR id > ?)"
        " ORDER BY changed_seq, id LIMIT ?) AS d ORDER BY d.changed_seq, d.id"_s,
        {orgId, seq, seq, dashboardId, dashboardsInAlertBatch}, [&](const Row &row) {
            seq = row.integer(0);
            dashboardId = row.integer(1);
            if (row.truth(2))
                due.dashboards.emplace_back(orgId, DashboardId{dashboardId});
        }));
    const QString note = m_database.dialect().upsert(u"dashboard_alert_search"_s, {u"org_id"_s}, {u"changed_seq"_s, u"dashboard_id"_s});
    TRY(m_database.execute(note, {orgId, seq, dashboardId}));
    return {};
}

Result<PanelAlertsStore::Due> PanelAlertsStore::takeDue()
{
    const auto stale = TRY(
        m_database.select(u"SELECT DISTINCT a.org_id, a.dashboard_id FROM dashboard_alert a"
                          " WHERE NOT EXISTS (SELECT 1 FROM dashboard d WHERE d.id = a.dashboard_id) OR a.basis <> %1 LIMIT ?"_s.arg(
                              alertBasisOf(u"a.org_id"_s)),
                          {dashboardsInAlertBatch}, [](const Row &row) { return std::pair(row.id<OrgId>(0), row.id<DashboardId>(1)); }));
    const auto behind = TRY(m_database.select(
        u"SELECT s.org_id, s.seq, s.last_id FROM (SELECT c.org_id, COALESCE(n.changed_seq, 0) AS seq, COALESCE(n.dashboard_id, 0) AS last_id"
        " FROM content_seq c LEFT JOIN dashboard_alert_search n ON n.org_id = c.org_id) AS s WHERE EXISTS (SELECT 1 FROM dashboard d"
        " WHERE d.org_id = s.org_id AND d.changed_seq >= s.seq AND (d.changed_seq > s.seq OR d.id > s.last_id)) LIMIT 1"_s,
        {}, [](const Row &row) { return std::tuple(row.id<OrgId>(0), row.integer(1), row.integer(2)); }));
    Due due{stale, std::ssize(stale) == dashboardsInAlertBatch || !behind.empty()};
    for (const auto &[orgId, seq, dashboardId] : behind)
        TRY(continueSearch(orgId, seq, dashboardId, due));
    return due;
}

} // namespace mdash
