#include "features/publicdashboards/publicdashboardsstore.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectPublic =
    u"SELECT d.id, d.org_id, p.uid, d.uid, d.title, p.sealed_token, p.is_enabled, p.shows_annotations, p.selects_time,"
    " p.created_at, p.updated_at, p.created_by, p.updated_by FROM public_dashboard p"
    " JOIN dashboard d ON d.id = p.dashboard_id AND d.org_id = p.org_id WHERE "_s;

PublicDashboard readPublicRow(const Row &row)
{
    return {row.integer(0), row.id<OrgId>(1), row.text(2),    row.text(3),     row.text(4),        row.bytes(5),      row.truth(6),
            row.truth(7),   row.truth(8),     row.integer(9), row.integer(10), row.id<UserId>(11), row.id<UserId>(12)};
}

ClusterEvent publicLinkEvent(qint64 dashboardId)
{
    return {u"public_dashboard"_s, QString::number(dashboardId)};
}

} // namespace

Result<std::vector<PublicDashboard>> PublicDashboardsStore::list(OrgId orgId, const QString &text)
{
    const QString titled = m_database.dialect().containsIgnoringCase(u"d.title"_s);
    return m_database.select(selectPublic + titled + u" AND p.org_id = ? ORDER BY d.title, d.id"_s, {Dialect::likePattern(text), orgId},
                             readPublicRow);
}

Result<std::optional<PublicDashboard>> PublicDashboardsStore::find(qint64 dashboardId)
{
    return m_database.selectOne(selectPublic + u"p.dashboard_id = ?"_s, {dashboardId}, readPublicRow);
}

Result<std::optional<PublicDashboard>> PublicDashboardsStore::findByToken(const QString &hash)
{
    return m_database.selectOne(selectPublic + u"p.token_hash = ?"_s, {hash}, readPublicRow);
}

Result<void> PublicDashboardsStore::insert(const PublicDashboard &shared, const QString &tokenHash, const PublicSwitches &switches)
{
    return m_database.executePublishing(
        publicLinkEvent(shared.dashboardId),
        u"INSERT INTO public_dashboard (dashboard_id, org_id, uid, token_hash, sealed_token, is_enabled, shows_annotations,"
        " selects_time, created_by, updated_by, created_at, updated_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, SCANNOW, SCANNOW)"_s,
        {shared.dashboardId, shared.orgId, shared.uid, tokenHash, shared.sealedToken, switches.isEnabled.value_or(false),
         switches.showsAnnotations.value_or(false), switches.selectsTime.value_or(false), shared.createdBy, shared.createdBy});
}

Result<void> PublicDashboardsStore::update(qint64 dashboardId, const PublicSwitches &switches, UserId by)
{
    return m_database.executePublishing(
        publicLinkEvent(dashboardId),
        u"UPDATE public_dashboard SET is_enabled = COALESCE(?, is_enabled), shows_annotations = COALESCE(?, shows_annotations),"
        " selects_time = COALESCE(?, selects_time), updated_by = ?, updated_at = DBNOW WHERE dashboard_id = ?"_s,
        {switches.isEnabled, switches.showsAnnotations, switches.selectsTime, by, dashboardId});
}

Result<void> PublicDashboardsStore::remove(qint64 dashboardId)
{
    return m_database.executePublishing(publicLinkEvent(dashboardId), u"DELETE FROM public_dashboard WHERE dashboard_id = ?"_s,
                                        {dashboardId});
}

} // namespace mdash
