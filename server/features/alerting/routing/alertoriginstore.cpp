#include "features/alerting/routing/alertoriginstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables alertOriginTables{{u"alert_origin"_s, Copied::Writable, AlertingUse::Inserts}};

bool AlertOrigins::wasReceiving() const
{
    constexpr std::chrono::days lately{30};
    return postedAt > TimePoint() && postedAt > (hasShadowRun() ? startedAt : now) - lately;
}

bool AlertOrigins::coversOrganisation() const
{
    return coveringShadowRun > 0 && coveringShadowRun == (hasShadowRun() ? endedShadowRuns + 1 : retainedShadowRun);
}

QString AlertOrigins::ofShadow() const
{
    return u"trial%1"_s.arg(endedShadowRuns + 1);
}

QString AlertOrigins::ofKept() const
{
    return retainedShadowRun > 0 ? u"trial%1"_s.arg(retainedShadowRun) : u"import"_s;
}

Result<std::optional<AlertOrigins>> AlertOriginStore::read(OrgId orgId, const QString &locking)
{
    static constexpr Columns columns({"kept_trial",
                                      "ended_trials",
                                      "covering_trial",
                                      "trial_state",
                                      "token_hash",
                                      "started_at",
                                      "posted_at",
                                      "last_tick",
                                      "config_version",
                                      {"now", "DBNOW"}});
    return m_database.selectOne(columns.select(u"FROM alert_origin WHERE org_id = ? %1"_s).arg(locking), {orgId}, [](const Row &row) {
        return AlertOrigins{.retainedShadowRun = row.integer(columns["kept_trial"]),
                            .endedShadowRuns = row.integer(columns["ended_trials"]),
                            .coveringShadowRun = row.integer(columns["covering_trial"]),
                            .shadowState = row.text(columns["trial_state"]),
                            .tokenHash = row.text(columns["token_hash"]),
                            .startedAt = fromEpochMillis(row.integer(columns["started_at"])),
                            .postedAt = fromEpochMillis(row.integer(columns["posted_at"])),
                            .lastTick = fromEpochMillis(row.integer(columns["last_tick"])),
                            .configVersion = row.integer(columns["config_version"]),
                            .now = fromEpochMillis(row.integer(columns["now"]))};
    });
}

Result<AlertOrigins> AlertOriginStore::find(OrgId orgId)
{
    return read(orgId, {}).map([](const std::optional<AlertOrigins> &found) { return found.value_or(AlertOrigins()); });
}

Result<AlertOrigins> AlertOriginStore::lock(OrgId orgId)
{
    auto found = read(orgId, u"{forupdate}"_s);
    if (found && !*found) {
        const QString insert = m_database.dialect().insertIfAbsent(u"alert_origin"_s, {u"org_id"_s}, {});
        found = m_database.execute(insert, {orgId}).and_then([&](qint64) { return read(orgId, u"{forupdate}"_s); });
    }
    return found.map([](const std::optional<AlertOrigins> &row) { return row.value_or(AlertOrigins()); });
}

Result<void> AlertOriginStore::write(OrgId orgId, const AlertOrigins &origins)
{
    const ColumnValues row{
        {"kept_trial", origins.retainedShadowRun}, {"ended_trials", origins.endedShadowRuns}, {"trial_state", origins.shadowState},
        {"token_hash", origins.tokenHash},         {"started_at", origins.startedAt},         {"posted_at", origins.postedAt},
        {"last_tick", origins.lastTick},           {"config_version", origins.configVersion}, {"covering_trial", origins.coveringShadowRun},
    };
    TRY(m_database.execute(row.update(u"alert_origin"_s, u"org_id = ?"_s), row.values({orgId})));
    return {};
}

Result<std::optional<OrgId>> AlertOriginStore::ownerOfToken(const QString &tokenHash)
{
    return m_database.selectOne(u"SELECT org_id FROM alert_origin WHERE token_hash = ?"_s, {tokenHash},
                                [](const Row &row) { return row.id<OrgId>(0); });
}

Result<std::vector<QString>> AlertOriginStore::withholdingOrganisations()
{
    return m_database.select(u"SELECT o.name FROM alert_origin a JOIN org o ON o.id = a.org_id"
                             " WHERE a.trial_state = 'running' AND a.covering_trial = a.ended_trials + 1 ORDER BY o.name"_s,
                             {}, [](const Row &row) { return row.text(0); });
}

Result<std::set<QString>> AlertOriginStore::marks(OrgId orgId)
{
    std::set<QString> all;
    TRY(m_database.forEach(u"SELECT mark FROM alert_imported WHERE org_id = ?"_s, {orgId},
                           [&](const Row &row) { all.insert(row.text(0)); }));
    return all;
}

Result<void> AlertOriginStore::addMarks(OrgId orgId, const QStringList &marks)
{
    std::vector<SqlValues> rows;
    for (const QString &mark : marks)
        rows.push_back({orgId, mark});
    return writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.insertIfAbsent(u"alert_imported"_s, {u"org_id"_s, u"mark"_s}, {}, count);
    });
}

} // namespace mdash
