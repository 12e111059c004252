#include "features/views/publicdashboards/publicdashboardsstore.h"

#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables publicDashboardTables{{u"public_dashboard"_s, Copied::ReadOnly}};

namespace {

constexpr Columns publicDashboardColumns({{"dashboard_id", "d.id"},
                                          "d.org_id",
                                          "p.uid",
                                          {"dashboard_uid", "d.uid"},
                                          "d.title",
                                          "p.sealed_token",
                                          "p.is_enabled",
                                          "p.shows_annotations",
                                          "p.selects_time",
                                          "p.created_at",
                                          "p.updated_at",
                                          "p.created_by",
                                          "p.updated_by",
                                          "p.has_choices"});
const QString selectPublic = publicDashboardColumns.select(u"FROM public_dashboard p"
                                                           " JOIN dashboard d ON d.id = p.dashboard_id AND d.org_id = p.org_id WHERE "_s);

PublicDashboard readPublicRow(const Row &row)
{
    return {.dashboardId = row.integer(publicDashboardColumns["dashboard_id"]),
            .orgId = row.id<OrgId>(publicDashboardColumns["org_id"]),
            .uid = row.text(publicDashboardColumns["uid"]),
            .dashboardUid = row.text(publicDashboardColumns["dashboard_uid"]),
            .title = row.text(publicDashboardColumns["title"]),
            .encryptedToken = row.bytes(publicDashboardColumns["sealed_token"]),
            .isEnabled = row.truth(publicDashboardColumns["is_enabled"]),
            .showsAnnotations = row.truth(publicDashboardColumns["shows_annotations"]),
            .selectsTime = row.truth(publicDashboardColumns["selects_time"]),
            .createdAt = row.integer(publicDashboardColumns["created_at"]),
            .updatedAt = row.integer(publicDashboardColumns["updated_at"]),
            .createdBy = row.id<UserId>(publicDashboardColumns["created_by"]),
            .updatedBy = row.id<UserId>(publicDashboardColumns["updated_by"]),
            .hasChoices = row.truth(publicDashboardColumns["has_choices"])};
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
    const ColumnValues row{
        {"dashboard_id", shared.dashboardId},
        {"org_id", shared.orgId},
        {"uid", shared.uid},
        {"token_hash", tokenHash},
        {"sealed_token", shared.encryptedToken},
        {"is_enabled", switches.isEnabled.value_or(false)},
        {"shows_annotations", switches.showsAnnotations.value_or(false)},
        {"selects_time", switches.selectsTime.value_or(false)},
        {"has_choices", true},
        {"created_by", shared.createdBy},
        {"updated_by", shared.createdBy},
        {"created_at", SqlExpression("SCANNOW")},
        {"updated_at", SqlExpression("SCANNOW")},
    };
    return m_database.executePublishing(publicLinkEvent(shared.dashboardId), row.insertInto(u"public_dashboard"_s), row.values());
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

Result<std::vector<PublicDashboard>> PublicDashboardsStore::withoutChoices()
{
    return m_database.select(selectPublic + u"p.has_choices = 0"_s, {}, readPublicRow);
}

Result<void> PublicDashboardsStore::noteChoices(qint64 dashboardId)
{
    return m_database.execute(u"UPDATE public_dashboard SET has_choices = 1 WHERE dashboard_id = ?"_s, {dashboardId}).map([](qint64) {});
}

} // namespace mdash
