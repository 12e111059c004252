#include "features/alerting/import/alertoriginstore.h"

#include "features/alerting/evaluation/severalrows.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool AlertOrigins::wasReceiving() const
{
    constexpr qint64 lately = 30 * 86'400'000LL;
    return postedAt > 0 && postedAt > (hasTrial() ? startedAt : now) - lately;
}

QString AlertOrigins::ofTrial() const
{
    return u"trial%1"_s.arg(endedTrials + 1);
}

QString AlertOrigins::ofKept() const
{
    return keptTrial > 0 ? u"trial%1"_s.arg(keptTrial) : u"import"_s;
}

Result<std::optional<AlertOrigins>> AlertOriginStore::read(OrgId orgId, const QString &locking)
{
    return m_database.selectOne(u"SELECT kept_trial, ended_trials, trial_state, token_hash, started_at, posted_at, last_tick,"
                                " config_version, DBNOW FROM alert_origin WHERE org_id = ? %1"_s.arg(locking),
                                {orgId}, [](const Row &row) {
                                    return AlertOrigins{row.integer(0), row.integer(1), row.text(2),    row.text(3),   row.integer(4),
                                                        row.integer(5), row.integer(6), row.integer(7), row.integer(8)};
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
    return m_database
        .execute(u"UPDATE alert_origin SET kept_trial = ?, ended_trials = ?, trial_state = ?, token_hash = ?, started_at = ?,"
                 " posted_at = ?, last_tick = ?, config_version = ? WHERE org_id = ?"_s,
                 {origins.keptTrial, origins.endedTrials, origins.trialState, origins.tokenHash, origins.startedAt, origins.postedAt,
                  origins.lastTick, origins.configVersion, orgId})
        .map([](qint64) {});
}

Result<std::optional<OrgId>> AlertOriginStore::ownerOfToken(const QString &tokenHash)
{
    return m_database.selectOne(u"SELECT org_id FROM alert_origin WHERE token_hash = ?"_s, {tokenHash},
                                [](const Row &row) { return row.id<OrgId>(0); });
}

Result<std::set<QString>> AlertOriginStore::marks(OrgId orgId)
{
    std::set<QString> all;
    return m_database
        .forEach(u"SELECT mark FROM alert_imported WHERE org_id = ?"_s, {orgId}, [&](const Row &row) { all.insert(row.text(0)); })
        .map([&] { return std::move(all); });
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
