#include "features/identity/sessions/sessionnoticesstore.h"

#include "platform/cluster/jobs.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString SessionNoticesStore::job()
{
    return u"session-notices"_s;
}

Result<void> SessionNoticesStore::insert(UserId userId, const QString &clientIp, const QString &userAgent)
{
    return m_database
        .execute(u"INSERT INTO session_notice (user_id, ended_at, client_ip, user_agent) VALUES (?, DBNOW, ?, ?)"_s, {userId, clientIp, userAgent})
        .and_then([this](qint64) { return Jobs::makeDue(m_database, job()); })
        .map([](bool) {});
}

Result<std::vector<SessionNotice>> SessionNoticesStore::list(qint64 most)
{
    return m_database.select(
        u"SELECT n.id, n.ended_at, n.client_ip, n.user_agent, u.name, u.login, u.email, n.user_id, u.org_id"
        " FROM session_notice n LEFT JOIN user_account u ON u.id = n.user_id ORDER BY n.id LIMIT ?"_s,
        {most}, [](const Row &row) {
            const QString name = row.text(4);
            return SessionNotice{
                row.integer(0), row.integer(1),         row.text(2),          row.text(3), name.isEmpty() ? row.text(5) : name,
                row.text(6),    UserId{row.integer(7)}, OrgId{row.integer(8)}};
        });
}

Result<void> SessionNoticesStore::remove(qint64 id)
{
    return m_database.execute(u"DELETE FROM session_notice WHERE id = ?"_s, {id}).map([](qint64) {});
}

Result<void> SessionNoticesStore::removeOlderThan(std::chrono::milliseconds age)
{
    return m_database.execute(u"DELETE FROM session_notice WHERE ended_at < DBNOW - ?"_s, {static_cast<qint64>(age.count())}).map([](qint64) {});
}

} // namespace mdash
