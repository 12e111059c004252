#include "features/datasources/correlations/correlationsstore.h"

#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables correlationTables{{u"correlation"_s, Copied::ReadOnly}};

namespace {

const QString selectCorrelation = u"SELECT c.uid, c.source_id, c.target_id, s.uid, t.uid, c.label, c.description, c.config FROM correlation c"
                       " JOIN data_source s ON s.id = c.source_id LEFT JOIN data_source t ON t.id = c.target_id WHERE c.org_id = ?"_s;

Correlation readCorrelation(const Row &row)
{
    return {row.text(0), row.id<DataSourceId>(1), row.id<DataSourceId>(2), row.text(3), row.text(4), row.text(5), row.text(6), row.utf8(7)};
}

} // namespace

Result<std::vector<Correlation>> CorrelationsStore::list(OrgId orgId, DataSourceId source)
{
    if (!source.isSet())
        return m_database.select(selectCorrelation + u" ORDER BY c.id"_s, {orgId}, readCorrelation);
    return m_database.select(selectCorrelation + u" AND c.source_id = ? ORDER BY c.id"_s, {orgId, source}, readCorrelation);
}

Result<std::optional<Correlation>> CorrelationsStore::find(OrgId orgId, DataSourceId source, const QString &uid)
{
    return m_database.selectOne(selectCorrelation + u" AND c.source_id = ? AND c.uid = ?"_s, {orgId, source, uid}, readCorrelation);
}

Result<void> CorrelationsStore::insert(OrgId orgId, const Correlation &correlation)
{
    return m_database
        .insert(u"INSERT INTO correlation (org_id, uid, source_id, target_id, label, description, config) VALUES (?, ?, ?, ?, ?, ?, ?)"_s,
                {orgId, correlation.uid, correlation.sourceId, correlation.targetId, correlation.label, correlation.description,
                 SqlValue::text(correlation.config)})
        .map([](qint64) {});
}

Result<void> CorrelationsStore::update(OrgId orgId, const Correlation &correlation)
{
    return m_database
        .execute(u"UPDATE correlation SET label = ?, description = ?, config = ? WHERE org_id = ? AND uid = ?"_s,
                 {correlation.label, correlation.description, SqlValue::text(correlation.config), orgId, correlation.uid})
        .map([](qint64) {});
}

Result<bool> CorrelationsStore::remove(OrgId orgId, DataSourceId source, const QString &uid)
{
    return m_database.execute(u"DELETE FROM correlation WHERE org_id = ? AND source_id = ? AND uid = ?"_s, {orgId, source, uid})
        .map([](qint64 rows) { return rows > 0; });
}

} // namespace mdash
