#include "platform/storage/sqlitecopy.h"

#include "platform/storage/database.h"
#include "platform/storage/drivers/driver.h"

#include <QFile>
#include <QThread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> copySqliteFile(Database &database, const QString &name)
{
    const auto path = database.selectOne(u"SELECT file FROM pragma_database_list WHERE name = 'main'"_s, {},
                                         [](const Row &row) { return row.text(0); });
    if (!path)
        return tl::unexpected(path.error());
    if (!*path || (*path)->isEmpty())
        return {};
    const QString copy = **path + ".before-"_L1 + name;
    if (QFile::exists(copy))
        return {};
    const QString unfinished = copy + ".tmp"_L1;
    QFile::remove(unfinished);
    if (const auto done = database.execute(u"VACUUM INTO ?"_s, {unfinished}); !done)
        return fail(ErrorCode::Unavailable, u"the database cannot be copied to %1 before its migration: %2"_s.arg(
                                                copy, database.lastDriverText()));
    if (!QFile::setPermissions(unfinished, QFile::ReadOwner | QFile::WriteOwner) || !QFile::rename(unfinished, copy))
        return fail(ErrorCode::Unavailable, u"failed to complete the copy of the database at %1"_s.arg(copy));
    return {};
}

Result<std::optional<QString>> findSqliteDamage(const DatabaseOptions &file)
{
    const QString name = u"check-%1"_s.arg(reinterpret_cast<quintptr>(QThread::currentThreadId()));
    const auto rows = openConnection(file, name).and_then([](QSqlDatabase connection) {
        return ask(connection, DatabaseKind::Sqlite, u"PRAGMA quick_check(1)"_s);
    });
    QSqlDatabase::removeDatabase(name);
    if (!rows && rows.error().failure == SqlFailure::Damaged)
        return rows.error().sentence;
    if (!rows || rows->empty())
        return fail(ErrorCode::Unavailable, rows ? UserText(u"the check returned no result"_s) : rows.error().sentence);
    const QString verdict = rows->front().value(0);
    return verdict == "ok"_L1 ? std::nullopt : std::optional(verdict);
}

} // namespace mdash
