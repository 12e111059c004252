#include "features/alerting/rules/unknownmetricsstore.h"

#include "api/codec/describedjson.h"
#include "features/alerting/rules/metriccheck.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int metadataKindOfRule = 100; // the resource API has the low numbers

} // namespace

std::vector<UnknownMetric> UnknownMetricsStore::Finding::metrics() const
{
    std::vector<UnknownMetric> all;
    for (const auto &[name, time] : lastSeen)
        all.push_back(unknownMetricOf(name, time));
    return all;
}

Result<UnknownMetricsStore::Findings> UnknownMetricsStore::of(OrgId orgId, qint64 ruleId)
{
    Findings findings;
    TRY(m_database.forEach(u"SELECT object_id, revision, annotations FROM resource_metadata"
                           " WHERE kind = ? AND object_id BETWEEN ? AND ? AND org_id = ?"_s,
                           {metadataKindOfRule, ruleId, ruleId > 0 ? ruleId : std::numeric_limits<qint64>::max(), orgId},
                           [&](const Row &row) {
                               Finding &finding = findings[row.integer(0)] = {row.integer(1)};
                               const auto json = JsonDocument::parse(row.utf8(2));
                               for (const auto &[name, time] : (json ? json->root() : JsonValue()).members())
                                   finding.lastSeen.emplace(name, time.integer());
                           }));
    return findings;
}

Result<void> UnknownMetricsStore::replace(OrgId orgId, const Findings &findings)
{
    Findings stored = TRY(of(orgId));
    std::vector<ColumnValues> rows;
    for (const auto &[ruleId, finding] : findings) {
        if (const auto before = stored.extract(ruleId); !before || before.mapped() != finding)
            rows.push_back({{"kind", metadataKindOfRule},
                            {"object_id", ruleId},
                            {"org_id", orgId},
                            {"revision", finding.ruleVersion},
                            {"labels", u"{}"_s},
                            {"annotations", SqlValue::text(jsonOf(finding.lastSeen))}});
    }
    SqlValues ended;
    for (const auto &[ruleId, finding] : stored)
        ended.emplace_back(ruleId);
    TRY(writeByKeys(m_database, u"DELETE FROM resource_metadata WHERE kind = ? AND object_id IN %1"_s, {metadataKindOfRule}, ended));
    return writeRows(m_database, u"resource_metadata"_s, {.keyColumns = 2, .updatesExisting = true}, rows);
}

Result<std::vector<OrgId>> UnknownMetricsStore::organisations()
{
    return m_database.select(u"SELECT org_id FROM alert_rule UNION SELECT org_id FROM resource_metadata WHERE kind = ?"_s,
                             {metadataKindOfRule}, [](const Row &row) { return row.id<OrgId>(0); });
}

Result<qint64> UnknownMetricsStore::count()
{
    return m_database
        .selectOne(u"SELECT COUNT(*) FROM resource_metadata WHERE kind = ?"_s, {metadataKindOfRule},
                   [](const Row &row) { return row.integer(0); })
        .map([](std::optional<qint64> count) { return count.value_or(0); });
}

} // namespace mdash
