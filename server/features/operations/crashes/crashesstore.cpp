#include "features/operations/crashes/crashesstore.h"

#include "base/try.h"
#include "platform/cluster/clusterhistory.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<CrashRecord>> CrashesStore::newest(Millis maxAge, qint64 limit)
{
    const qint64 ageMs = maxAge.count();
    QStringList lifted;
    TRY(m_database.forEach(u"SELECT detail FROM cluster_history WHERE happened_at > SCANNOW - ? AND kind = 'refusal-lifted'"_s, {ageMs},
                           [&](const Row &row) { lifted += row.text(0).split(u' '); }));
    return m_database.select(u"SELECT detail, DBNOW - happened_at, subject FROM cluster_history WHERE happened_at > SCANNOW - ?"
                             " AND kind = 'node-crashed' ORDER BY happened_at DESC LIMIT ?"_s,
                             {ageMs, limit},
                             [&](const Row &row) { return CrashRecord{row.text(0), row.integer(1), lifted.contains(row.text(2))}; });
}

Result<void> CrashesStore::replaceByName(Named kind, qint64 orgId, std::string &id)
{
    const auto replace = [&](const Row &row) { id = '"' + row.utf8(0) + '"'; };
    if (kind == Named::User)
        return m_database.forEach(u"SELECT CASE WHEN name = '' THEN login ELSE name END FROM user_account WHERE id = ?"_s,
                                  {QString::fromStdString(id).section(u':', 1).toLongLong()}, replace);
    return m_database.forEach(kind == Named::Rule ? u"SELECT title FROM alert_rule WHERE org_id = ? AND uid = ?"_s
                                                  : u"SELECT title FROM dashboard WHERE org_id = ? AND uid = ?"_s,
                              {orgId, SqlValue::text(id)}, replace);
}

Result<void> CrashesStore::add(const QString &id, const QString &node, const CrashRecord &record)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto stored = TRY(m_database.selectOne(u"SELECT 1 FROM cluster_history WHERE kind = 'node-crashed' AND subject = ? LIMIT 1"_s,
                                                     {id}, [](const Row &) { return true; }));
        if (stored)
            return {};
        transaction.publish(crashTopic, {});
        TRY(m_database.execute(
            u"INSERT INTO cluster_history (happened_at, kind, node, subject, detail) VALUES (DBNOW - ?, 'node-crashed', ?, ?, ?)"_s,
            {record.ageMs, node, id, record.text}));
        return {};
    });
}

Result<void> CrashesStore::lift(const QStringList &crashIds, const QString &login)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(crashTopic, {});
        return recordHistory(m_database, u"refusal-lifted"_s, {}, login, crashIds.join(u' '));
    });
}

} // namespace mdash
