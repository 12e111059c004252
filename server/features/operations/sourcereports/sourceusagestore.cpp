#include "features/operations/sourcereports/sourceusagestore.h"

#include "platform/storage/conditions.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

QString likeAnywhere(QString text)
{
    return u'%' + text.replace(u'!', "!!"_L1).replace(u'_', "!_"_L1).replace(u'%', "!%"_L1) + u'%';
}

} // namespace

Result<std::vector<SourceUsageStore::Candidate>> SourceUsageStore::dashboards(OrgId orgId, const QString &after, const QString &uid,
                                                                              const QString &word)
{
    return m_database.select(
        u"SELECT d.uid, d.title, CASE WHEN v.data LIKE ? ESCAPE '!' OR v.data LIKE ? ESCAPE '!' OR c.choices IS NOT NULL "
        "THEN v.data ELSE '' END, COALESCE(c.choices, '') FROM dashboard d "
        "JOIN dashboard_version v ON v.dashboard_id = d.id AND v.version = d.version "
        "LEFT JOIN source_choice c ON c.dashboard_id = d.id WHERE d.org_id = ? AND d.uid > ? ORDER BY d.uid LIMIT 20"_s,
        {likeAnywhere(uid), likeAnywhere(word), orgId, after},
        [](const Row &row) { return Candidate{{row.text(0), row.text(1)}, row.utf8(2), row.utf8(3)}; });
}

Result<std::vector<SourceUsageStore::Candidate>> SourceUsageStore::libraryPanels(OrgId orgId, const QString &after)
{
    return m_database.select(
        u"SELECT uid, name, model FROM library_element WHERE org_id = ? AND uid > ? AND kind = 1 ORDER BY uid LIMIT 20"_s, {orgId, after},
        [](const Row &row) { return Candidate{{row.text(0), row.text(1)}, R"({"schemaVersion":39,"panels":[)" + row.utf8(2) + "]}", {}}; });
}

Result<std::vector<SourceUser>> SourceUsageStore::rules(OrgId orgId, const QString &uid, qint64 limit)
{
    return m_database.select(u"SELECT uid, title FROM alert_rule WHERE org_id = ? AND definition LIKE ? ESCAPE '!' ORDER BY uid LIMIT ?"_s,
                             {orgId, likeAnywhere(u"\"datasourceUid\":\"%1\""_s.arg(uid)), limit},
                             [](const Row &row) { return SourceUser{row.text(0), row.text(1)}; });
}

Result<ReferenceTargets::ById> SourceUsageStore::dashboardsById(OrgId orgId, const std::vector<SourceUser> &dashboards)
{
    SqlValues uids;
    for (const SourceUser &dashboard : dashboards)
        uids.emplace_back(dashboard.uid);
    SqlConditions where(u"org_id = ?"_s, {orgId});
    where.addAnyOf(u"uid"_s, uids);
    ReferenceTargets::ById found;
    const auto read = [&](const Row &row) { found[row.integer(0)] = {row.text(1), row.text(2)}; };
    return m_database.forEach(u"SELECT id, uid, title FROM dashboard"_s + where.sql, where.values, read).map([&] { return found; });
}

} // namespace mdash
