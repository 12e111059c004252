#include "platform/storage/migrationlock.h"

#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/idletimeout.h"
#include "platform/storage/sqlfailure.h"

#include <QCryptographicHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// MySQL's names are server-wide and of at most 64 characters, so the database's name is part of it, hashed. Here, since MySQL 9.6
/// has no SHA1().
Result<QString> mysqlName(Database &database, MigrationLock::Subject subject)
{
    return database.selectOne(u"SELECT DATABASE()"_s, {}, [](const Row &row) { return row.text(0); })
        .map([subject](const std::optional<QString> &name) {
            return (subject == MigrationLock::Subject::Schema ? u"md_migrate_"_s : u"md_data_"_s) +
                   QString::fromLatin1(QCryptographicHash::hash(name.value_or(QString()).toUtf8(), QCryptographicHash::Sha1).toHex());
        });
}
constexpr qint64 postgresKey = 0x6d645f6d69677261; // "md_migra"; keys of another database do not meet it

} // namespace

Result<bool> MigrationLock::tryAcquire()
{
    QString sql;
    SqlValues values;
    switch (m_database.dialect().kind()) {
    case DatabaseKind::Sqlite: return true;
    case DatabaseKind::Postgres:
        sql = u"SELECT CASE WHEN pg_try_advisory_xact_lock(?) THEN 1 ELSE 0 END"_s;
        values = {postgresKey + static_cast<int>(m_subject)};
        break;
    case DatabaseKind::Mysql:
        const auto name = mysqlName(m_database, m_subject);
        if (!name)
            return tl::unexpected(name.error());
        if (m_subject == Subject::Schema) // it is held outside transactions too
            TRY(m_database.run(u"SET SESSION wait_timeout=%1"_s.arg(idleTransactionTimeout.count())));
        m_opening = m_database.openings();
        sql = u"SELECT GET_LOCK(?, 0)"_s;
        values = {*name};
        break;
    }
    return m_database.selectOne(sql, values, [](const Row &row) { return row.truth(0); })
        .map([](const std::optional<bool> &mine) { return mine.value_or(false); });
}

void MigrationLock::release()
{
    // PostgreSQL's ends with the transaction. If this fails the connection is gone, and the lock with it.
    if (m_database.dialect().kind() != DatabaseKind::Mysql)
        return;
    if (const auto name = mysqlName(m_database, m_subject))
        static_cast<void>(m_database.forEach(u"SELECT RELEASE_LOCK(?)"_s, {*name}, [](const Row &) {}));
    static_cast<void>(resetIdleTimeout(m_database));
}

Result<void> MigrationLock::requireHeld() const
{
    if (m_database.dialect().kind() != DatabaseKind::Mysql || (m_database.socket() >= 0 && m_database.openings() == m_opening))
        return {};
    return tl::unexpected(toError(SqlFailure::ConnectionLost));
}

Result<MigrationLock::Holder> MigrationLock::holder()
{
    QString sql;
    SqlValues values;
    switch (m_database.dialect().kind()) {
    case DatabaseKind::Sqlite: return Holder{};
    case DatabaseKind::Postgres:
        sql = u"SELECT a.application_name, a.pid, CASE WHEN a.state = 'active' THEN 1 ELSE 0 END FROM pg_locks l"
              " JOIN pg_stat_activity a ON a.pid = l.pid JOIN pg_database d ON d.oid = l.database"
              " WHERE l.locktype = 'advisory' AND l.granted AND d.datname = current_database()"
              " AND l.classid = ? AND l.objid = ?"_s;
        values = {postgresKey >> 32, (postgresKey + static_cast<int>(m_subject)) & 0xffffffff};
        break;
    case DatabaseKind::Mysql:
        const auto name = mysqlName(m_database, m_subject);
        if (!name)
            return tl::unexpected(name.error());
        sql = u"SELECT host, id, CASE WHEN command = 'Sleep' THEN 0 ELSE 1 END FROM information_schema.processlist"
              " WHERE id = IS_USED_LOCK(?)"_s;
        values = {*name};
        break;
    }
    return m_database
        .selectOne(sql, values,
                   [](const Row &row) {
                       return Holder{u"%1, connection %2"_s.arg(row.text(0), row.text(1)), row.truth(2)};
                   })
        .map([](const std::optional<Holder> &found) { return found.value_or(Holder{}); });
}

} // namespace mdash
