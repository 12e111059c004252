#include "features/views/panels/sourcechoicesstore.h"

#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables sourceChoiceTables{{u"source_choice"_s, Copied::ReadOnly}};

Result<std::optional<QString>> SourceChoicesStore::find(DashboardId id)
{
    return m_database.selectOne(u"SELECT choices FROM source_choice WHERE dashboard_id = ?"_s, {id},
                                [](const Row &row) { return row.text(0); });
}

Result<void> SourceChoicesStore::put(OrgId orgId, DashboardId id, const QString &json)
{
    const QString sql = m_database.dialect().upsert(u"source_choice"_s, {u"dashboard_id"_s}, {u"org_id"_s, u"choices"_s});
    TRY(m_database.execute(sql, {id, orgId, json}));
    return {};
}

Result<std::vector<FormerSource>> SourceChoicesStore::formerSources(OrgId orgId)
{
    const auto read = [](const Row &row) {
        return FormerSource{{row.text(0).toStdString(), row.text(1).toStdString(), row.text(2).toStdString(), row.truth(3)},
                            row.integer(4)};
    };
    return m_database.select(u"SELECT uid, name, type, is_default, MAX(removed_at) FROM former_source WHERE org_id = ?"
                             " GROUP BY uid, name, type, is_default"_s,
                             {orgId}, read);
}

} // namespace mdash
