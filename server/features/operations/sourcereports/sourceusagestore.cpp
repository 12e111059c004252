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

Result<std::vector<SourceUsageStore::Candidate>> SourceUsageStore::candidates(OrgId orgId, Place place, qint64 after)
{
    const QString panels = u"SELECT id, uid, name, model, '' FROM %1 WHERE kind = 1 AND org_id = ? AND id > ?"_s;
    const std::array byPlace{
        u"SELECT d.id, d.uid, d.title, v.data, COALESCE(c.choices, '') FROM dashboard d "
        "JOIN dashboard_version v ON v.dashboard_id = d.id AND v.version = d.version "
        "LEFT JOIN source_choice c ON c.dashboard_id = d.id WHERE d.org_id = ? AND d.id > ?"_s,
        u"SELECT d.id, d.uid, d.title, d.data, COALESCE(c.choices, '') FROM content_change d "
        "LEFT JOIN source_choice c ON c.dashboard_id = d.object_id WHERE d.kind = 2 AND d.is_deletion = 1 AND d.org_id = ? AND d.id > ?"_s,
        panels.arg(u"library_element"_s), panels.arg(u"trash_library_element"_s)};
    return m_database.select(byPlace[static_cast<std::size_t>(place)] + u" ORDER BY 1 LIMIT 20"_s, {orgId, after}, [place](const Row &row) {
        std::string json = place < Place::LibraryPanels ? row.utf8(3) : R"({"schemaVersion":39,"panels":[)" + row.utf8(3) + "]}";
        return Candidate{row.integer(0), {row.text(1), row.text(2)}, std::move(json), row.utf8(4)};
    });
}

Result<std::vector<SourceUser>> SourceUsageStore::trashedRules(OrgId orgId, const QString &uid)
{
    return m_database.select(
        u"SELECT uid, title FROM alert_rule_version v WHERE org_id = ? AND deleted_at > 0 AND definition LIKE ? ESCAPE '!' "
        "AND NOT EXISTS (SELECT 1 FROM alert_rule r WHERE r.org_id = v.org_id AND r.uid = v.uid) ORDER BY uid"_s,
        {orgId, likeAnywhere(u"\"datasourceUid\":\"%1\""_s.arg(uid))}, [](const Row &row) { return SourceUser{row.text(0), row.text(1)}; });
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
