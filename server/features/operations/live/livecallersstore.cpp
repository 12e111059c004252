#include "features/operations/live/livecallersstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t atOnce = 50; // ids in one statement, always as many, so that it is prepared once

/// Runs @p sql, which ends in "IN (%1)", until all @p ids were asked for.
Result<void> forEachOf(Database &database, const QString &sql, const SqlValues &first, const std::vector<qint64> &ids,
                       const std::function<void(const Row &)> &read)
{
    const QString marks = QStringList(atOnce, u"?"_s).join(u", "_s);
    for (std::size_t begin = 0; begin < ids.size(); begin += atOnce) {
        SqlValues values = first;
        for (std::size_t i = begin; i < begin + atOnce; ++i)
            values.push_back(i < ids.size() ? ids[i] : qint64(0));
        if (const auto done = database.forEach(sql.arg(marks), values, read); !done)
            return done;
    }
    return {};
}

template<class T>
std::vector<qint64> idsOf(const std::set<Id<T>> &set)
{
    std::vector<qint64> ids;
    for (const Id<T> id : set)
        ids.push_back(id.value);
    return ids;
}

std::vector<qint64> idsOf(const std::map<UserId, LiveCallers::Standing> &users)
{
    std::vector<qint64> ids;
    for (const auto &[id, standing] : users)
        ids.push_back(id.value);
    return ids;
}

void addLiveSession(LiveCallers &callers, const Row &row)
{
    callers.sessions.insert(row.id<SessionId>(0));
    if (row.truth(1))
        callers.dueForRefresh.push_back(row.id<SessionId>(0));
}

void addMembership(LiveCallers &callers, const Row &row)
{
    LiveCallers::Standing &standing = callers.users[row.id<UserId>(0)];
    standing.isServerAdmin = row.truth(1);
    if (!row.isNull(2))
        standing.roles[row.id<OrgId>(2)] = parseRole(row.text(3)).value_or(OrgRole::None);
}

} // namespace

Result<LiveCallers> LiveCallersStore::living(const LiveCallers &callers, Millis absoluteLife, Millis idleLife)
{
    const QString sessions = u"SELECT id, CASE WHEN refresh_at <= DBNOW THEN 1 ELSE 0 END FROM user_session"
                             " WHERE revoked_at IS NULL AND created_at > DBNOW - ? AND rotated_at > DBNOW - ? AND id IN (%1)"_s;
    const QString tokens = u"SELECT id FROM api_token WHERE revoked_at IS NULL AND (expires_at IS NULL OR expires_at > DBNOW) AND id IN (%1)"_s;
    const QString users = u"SELECT u.id, u.is_admin, m.org_id, m.role FROM user_account u LEFT JOIN org_user m ON m.user_id = u.id"
                          " WHERE u.is_disabled = 0 AND u.id IN (%1)"_s;
    LiveCallers living;
    const SqlValues lives{static_cast<qint64>(absoluteLife.count()), static_cast<qint64>(idleLife.count())};
    return forEachOf(m_database, sessions, lives, idsOf(callers.sessions), [&](const Row &row) { addLiveSession(living, row); })
        .and_then([&] {
            return forEachOf(m_database, tokens, {}, idsOf(callers.tokens),
                             [&](const Row &row) { living.tokens.insert(row.id<TokenId>(0)); });
        })
        .and_then(
            [&] { return forEachOf(m_database, users, {}, idsOf(callers.users), [&](const Row &row) { addMembership(living, row); }); })
        .map([&] { return living; });
}

} // namespace mdash
