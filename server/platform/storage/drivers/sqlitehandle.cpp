#include "platform/storage/drivers/sqlitehandle.h"

#include "platform/storage/interruptibleread.h"
#include "platform/storage/sqlitesubstitute.h"

#include <QSqlDatabase>
#include <QSqlDriver>
#include <QSqlQuery>

#include <span>
#include <sqlite3.h>

#include <cstring>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

bool isAscii(const char *text, int size)
{
    return std::all_of(text, text + size, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

void lower(sqlite3_context *context, int /*count*/, sqlite3_value **values)
{
    const auto *text = reinterpret_cast<const char *>(sqlite3_value_text(values[0]));
    if (!text)
        return; // NULL stays NULL
    const int size = sqlite3_value_bytes(values[0]);
    if (!isAscii(text, size)) {
        const QByteArray lowered = QString::fromUtf8(text, size).toLower().toUtf8();
        sqlite3_result_text(context, lowered.constData(), static_cast<int>(lowered.size()), SQLITE_TRANSIENT);
        return;
    }
    auto *lowered = static_cast<char *>(sqlite3_malloc(size + 1));
    if (!lowered)
        return sqlite3_result_error_nomem(context);
    std::transform(text, text + size, lowered, [](char c) { return static_cast<char>(c >= 'A' && c <= 'Z' ? c + 32 : c); });
    sqlite3_result_text(context, lowered, size, sqlite3_free);
}

int authoriseOnCopy(void *data, int action, const char *table, const char *, const char *, const char *)
{
    const auto &substitute = *static_cast<const SqliteSubstitute *>(data);
    const bool isWrite = action == SQLITE_INSERT || action == SQLITE_UPDATE || action == SQLITE_DELETE;
    if ((!isWrite && action != SQLITE_READ) || !table)
        return SQLITE_OK;
    return substitute.omitted.contains(table) || (isWrite && substitute.readOnly.contains(table)) ? SQLITE_DENY : SQLITE_OK;
}

/// Replaces julianday('now'), from which Dialect computes DBNOW.
void shiftedJulianDay(sqlite3_context *context, int /*count*/, sqlite3_value ** /*values*/)
{
    constexpr double unixEpoch = 2'440'587.5;
    const TimePoint now = static_cast<const SqliteSubstitute *>(sqlite3_user_data(context))->now();
    const std::chrono::duration<double, std::chrono::days::period> days = now.time_since_epoch();
    sqlite3_result_double(context, unixEpoch + days.count());
}

void hashValues(sqlite3_context *context, int count, sqlite3_value **values)
{
    std::size_t hash = 0;
    for (sqlite3_value *value : std::span(values, static_cast<std::size_t>(count))) {
        const auto *bytes = static_cast<const char *>(sqlite3_value_blob(value));
        hash = qHashMulti(hash, std::hash<std::string_view>()({bytes, static_cast<std::size_t>(sqlite3_value_bytes(value))}));
    }
    sqlite3_result_int64(context, static_cast<qint64>(hash >> 4));
}

bool isOurLibrary(QSqlDatabase &connection)
{
    static std::atomic<bool> isConfirmed = false;
    if (isConfirmed)
        return true;
    QSqlQuery query(connection);
    if (query.exec(u"SELECT sqlite_source_id()"_s) && query.next() && query.value(0).toString() == QLatin1StringView(sqlite3_sourceid()))
        isConfirmed = true;
    return isConfirmed;
}

} // namespace

sqlite3 *sqliteHandleOf(QSqlDatabase &connection)
{
    const QVariant handle = connection.driver()->handle();
    if (!handle.isValid() || std::strcmp(handle.typeName(), "sqlite3*") != 0 || !isOurLibrary(connection))
        return nullptr;
    return *static_cast<sqlite3 *const *>(handle.constData());
}

void teachLower(QSqlDatabase &connection)
{
    if (sqlite3 *sqlite = sqliteHandleOf(connection))
        sqlite3_create_function_v2(sqlite, "lower", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS, nullptr, lower,
                                   nullptr, nullptr, nullptr);
}

void addHashFunction(QSqlDatabase &connection)
{
    if (sqlite3 *sqlite = sqliteHandleOf(connection))
        sqlite3_create_function_v2(sqlite, "md_hash", -1, SQLITE_UTF8 | SQLITE_DETERMINISTIC, nullptr, hashValues, nullptr, nullptr,
                                   nullptr);
}

bool isInTransaction(QSqlDatabase &connection)
{
    sqlite3 *sqlite = sqliteHandleOf(connection);
    return !sqlite || sqlite3_get_autocommit(sqlite) == 0;
}

void keepToFile(QSqlDatabase &connection)
{
    const auto hasMoved = [](void *sqlite) {
        int moved = 0;
        sqlite3_file_control(static_cast<sqlite3 *>(sqlite), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
        return moved;
    };
    if (sqlite3 *sqlite = sqliteHandleOf(connection))
        sqlite3_commit_hook(sqlite, hasMoved, sqlite);
}

void useAsSubstitute(QSqlDatabase &connection, const SqliteSubstitute &substitute)
{
    sqlite3 *sqlite = sqliteHandleOf(connection);
    if (!sqlite)
        return;
    void *data = const_cast<SqliteSubstitute *>(&substitute);
    sqlite3_set_authorizer(sqlite, authoriseOnCopy, data);
    // As a deterministic function it runs once per execution of a statement, and can bound an index scan.
    sqlite3_create_function_v2(sqlite, "julianday", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC, data, shiftedJulianDay, nullptr, nullptr,
                               nullptr);
}

void watchDeadline(QSqlDatabase &connection, const Deadline &deadline)
{
    constexpr int steps = 50'000; // of SQLite's machine between two looks at the clock: about a millisecond
    const auto isOver = [](void *at) {
        return std::chrono::steady_clock::now() > *static_cast<const Deadline *>(at) || InterruptibleRead::shouldGiveUp() ? 1 : 0;
    };
    if (sqlite3 *sqlite = sqliteHandleOf(connection))
        sqlite3_progress_handler(sqlite, steps, isOver, const_cast<Deadline *>(&deadline));
}

} // namespace mdash
