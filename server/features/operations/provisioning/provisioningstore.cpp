#include "features/operations/provisioning/provisioningstore.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<ProvisioningStore::Applied> ProvisioningStore::applied()
{
    return m_database
        .selectOne(u"SELECT files_hash, has_deleted FROM provisioning_state WHERE one = 1"_s, {},
                   [](const Row &row) { return Applied{row.text(0), row.truth(1)}; })
        .map([](const std::optional<Applied> &row) { return row.value_or(Applied{}); });
}

Result<void> ProvisioningStore::record(const Applied &applied)
{
    static const QStringList columns{u"files_hash"_s, u"has_deleted"_s, u"applied_at"_s};
    return m_database.execute(m_database.dialect().upsert(u"provisioning_state"_s, {u"one"_s}, columns), {1, applied.hash, applied.hasDeleted, 0})
        .and_then([&](qint64) { return m_database.execute(u"UPDATE provisioning_state SET applied_at = DBNOW WHERE one = 1"_s); })
        .map([](qint64) {});
}

Result<std::vector<ProvisioningStore::Prunable>> ProvisioningStore::prunable()
{
    return m_database.select(u"SELECT data_source_id, org_id FROM prunable_source ORDER BY data_source_id"_s, {},
                             [](const Row &row) { return Prunable{row.id<DataSourceId>(0), row.id<OrgId>(1)}; });
}

Result<bool> ProvisioningStore::hasProvisionedSources()
{
    return m_database
        .selectOne(u"SELECT 1 FROM data_source WHERE read_only <> 0 OR id IN (SELECT data_source_id FROM prunable_source) LIMIT 1"_s, {},
                   [](const Row &) { return true; })
        .map([](std::optional<bool> row) { return row.has_value(); });
}

Result<void> ProvisioningStore::allowChanges(OrgId orgId, const QString &provider, bool allows)
{
    const auto others =
        TRY(m_database.select(u"SELECT d.id, d.uid FROM dashboard_provisioning p JOIN dashboard d ON d.id = p.dashboard_id"
                              " WHERE d.org_id = ? AND p.provider = ? AND p.allows_changes <> ?"_s,
                              {orgId, provider, allows}, [](const Row &row) { return std::pair(row.integer(0), row.text(1)); }));
    for (const auto &[id, uid] : others)
        TRY(m_database.executePublishing({u"dashboard"_s, uid},
                                         u"UPDATE dashboard_provisioning SET allows_changes = ? WHERE dashboard_id = ?"_s, {allows, id}));
    return {};
}

Result<void> ProvisioningStore::setPrunable(const std::vector<Prunable> &sources)
{
    return m_database.transact([&](Transaction &) {
        auto done = m_database.execute(u"DELETE FROM prunable_source"_s);
        for (const Prunable &each : sources)
            done = done.and_then([&](qint64) {
                return m_database.execute(u"INSERT INTO prunable_source (data_source_id, org_id) VALUES (?, ?)"_s, {each.id, each.orgId});
            });
        return done.map([](qint64) {});
    });
}

} // namespace mdash
