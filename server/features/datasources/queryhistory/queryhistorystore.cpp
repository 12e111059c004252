#include "features/datasources/queryhistory/queryhistorystore.h"

#include "platform/storage/dialect.h"
#include "platform/storage/pruning.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectQuery = u"SELECT id, uid, data_source_uid, created_at, comment, queries, is_starred FROM query_history"_s;
const QString place = u" WHERE org_id = ? AND user_id = ? AND uid = ?"_s;

QueryHistoryEntry readQuery(const Row &row)
{
    return {row.integer(0), row.text(1), row.text(2), row.integer(3), row.text(4), row.utf8(5), row.truth(6)};
}

/// The condition of @p filter; appends its values to @p values.
QString matchingQueries(const Dialect &dialect, const QueryHistoryOwner &owner, const QueryHistoryStore::Filter &filter, SqlValues &values)
{
    QString sql = u" WHERE org_id = ? AND user_id = ?"_s;
    values = {owner.orgId, owner.userId};
    if (!filter.dataSourceUids.isEmpty()) {
        QStringList marks;
        for (const QString &uid : filter.dataSourceUids) {
            marks += u"?"_s;
            values.emplace_back(uid);
        }
        sql += u" AND data_source_uid IN (%1)"_s.arg(marks.join(u", "_s));
    }
    if (!filter.text.isEmpty()) {
        sql += u" AND (%1 OR %2)"_s.arg(dialect.containsIgnoringCase(u"comment"_s), dialect.containsIgnoringCase(u"queries"_s));
        values.insert(values.end(), 2, Dialect::likePattern(filter.text));
    }
    if (filter.onlyStarred)
        sql += u" AND is_starred = 1"_s;
    for (const auto &[condition, time] : {std::pair(u" AND created_at >= ?"_s, filter.from), std::pair(u" AND created_at <= ?"_s, filter.to)}) {
        if (time > 0) {
            sql += condition;
            values.emplace_back(time);
        }
    }
    return sql;
}

} // namespace

Result<std::vector<QueryHistoryEntry>> QueryHistoryStore::list(const QueryHistoryOwner &owner, const Filter &filter)
{
    SqlValues values;
    const QString condition = matchingQueries(m_database.dialect(), owner, filter, values);
    values.insert(values.end(), {filter.limit, filter.offset});
    const QString order = filter.oldestFirst ? u" ORDER BY created_at, id LIMIT ? OFFSET ?"_s : u" ORDER BY created_at DESC, id DESC LIMIT ? OFFSET ?"_s;
    return m_database.select(selectQuery + condition + order, values, readQuery);
}

Result<qint64> QueryHistoryStore::count(const QueryHistoryOwner &owner, const Filter &filter)
{
    SqlValues values;
    const QString condition = matchingQueries(m_database.dialect(), owner, filter, values);
    return m_database.selectOne(u"SELECT COUNT(*) FROM query_history"_s + condition, values, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &count) { return count.value_or(0); });
}

Result<std::optional<QueryHistoryEntry>> QueryHistoryStore::find(const QueryHistoryOwner &owner, const QString &uid)
{
    return m_database.selectOne(selectQuery + place, {owner.orgId, owner.userId, uid}, readQuery);
}

Result<void> QueryHistoryStore::insert(const QueryHistoryOwner &owner, const std::vector<QueryHistoryEntry> &entries)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        for (const QueryHistoryEntry &entry : entries) {
            const auto id = m_database.insert(
                u"INSERT INTO query_history (org_id, user_id, uid, data_source_uid, created_at, comment, queries, is_starred)"
                " VALUES (?, ?, ?, ?, COALESCE(?, DBNOW), ?, ?, ?)"_s,
                {owner.orgId, owner.userId, entry.uid, entry.dataSourceUid, entry.createdAt > 0 ? std::optional(entry.createdAt) : std::nullopt,
                 entry.comment, SqlValue::text(entry.queries), entry.isStarred});
            if (!id)
                return tl::unexpected(id.error());
        }
        return {};
    });
}

Result<void> QueryHistoryStore::setComment(const QueryHistoryOwner &owner, const QString &uid, const QString &comment)
{
    return m_database.execute(u"UPDATE query_history SET comment = ?"_s + place, {comment, owner.orgId, owner.userId, uid}).map([](qint64) {});
}

Result<void> QueryHistoryStore::setStarred(const QueryHistoryOwner &owner, const QString &uid, bool isStarred)
{
    return m_database.execute(u"UPDATE query_history SET is_starred = ?"_s + place, {isStarred, owner.orgId, owner.userId, uid}).map([](qint64) {});
}

Result<void> QueryHistoryStore::remove(const QueryHistoryOwner &owner, const QString &uid)
{
    return m_database.execute(u"DELETE FROM query_history"_s + place, {owner.orgId, owner.userId, uid}).map([](qint64) {});
}

Result<qint64> QueryHistoryStore::removeOld(qint64 most)
{
    const qint64 age = std::chrono::milliseconds(keptFor).count();
    return pruneRows(m_database, {u"query_history"_s, u"is_starred = 0 AND created_at < SCANNOW - ?"_s, {age}}, most);
}

} // namespace mdash
