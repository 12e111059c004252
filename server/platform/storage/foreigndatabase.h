#pragma once

#include "base/error.h"
#include "platform/storage/databaseoptions.h"

#include <QVariant>

namespace mdash {

/// A row with all its columns. A missing column reads as NULL, so one reader can handle several schema versions.
class ForeignRow
{
public:
    explicit ForeignRow(QVariantHash values) : m_values(std::move(values)) {}
    [[nodiscard]] QVariant value(const char *column) const { return m_values.value(QString::fromLatin1(column)); }
    [[nodiscard]] QString text(const char *column) const { return value(column).toString(); }
    [[nodiscard]] QByteArray bytes(const char *column) const { return value(column).toByteArray(); }
    [[nodiscard]] std::string utf8(const char *column) const { return bytes(column).toStdString(); }
    [[nodiscard]] qint64 integer(const char *column) const { return value(column).toLongLong(); }
    [[nodiscard]] bool boolean(const char *column) const { return value(column).toBool(); }
    [[nodiscard]] bool isNull(const char *column) const { return value(column).isNull(); }
    /// Epoch milliseconds; UTC unless the value has an offset. nullopt for NULL. Fails with Unavailable for a value that is not a time.
    [[nodiscard]] Result<std::optional<qint64>> time(const char *column) const;

private:
    QVariantHash m_values;
};

/// Selects rows of a table.
struct ForeignRows
{
    const char *table;
    std::vector<std::pair<const char *, QVariant>> equal{}; // column, value
    const char *key = "id"; // unique and never NULL
    int pageSize = 1'000;
};

/// Read-only access to another program's database. That program can keep running: an SQLite file is not locked between pages, and a server
/// is read in one read-only transaction, which leaves no state on a connection that a pooler shares. Use on the thread that opened it.
/// Reads fail with Unavailable.
class ForeignDatabase
{
public:
    [[nodiscard]] static Result<std::unique_ptr<ForeignDatabase>> open(const DatabaseOptions &options);
    ~ForeignDatabase();
    ForeignDatabase(const ForeignDatabase &) = delete;
    ForeignDatabase &operator=(const ForeignDatabase &) = delete;

    [[nodiscard]] DatabaseKind kind() const { return m_kind; }
    [[nodiscard]] bool has(const char *table) const { return m_tables.contains(QLatin1StringView(table)); }
    /// Calls @p take for each row in key order, until it fails. @p take may read too. A missing table has no rows.
    Result<void> forEach(const ForeignRows &wanted, const std::function<Result<void>(const ForeignRow &)> &take);
    [[nodiscard]] Result<std::vector<ForeignRow>> all(const ForeignRows &wanted);
    [[nodiscard]] Result<qint64> count(const char *table);
    /// The tables that forEach() and all() have not been called for, sorted.
    [[nodiscard]] QStringList unreadTables() const;

private:
    explicit ForeignDatabase(DatabaseKind kind);
    [[nodiscard]] QString quotedName(QString name) const;
    [[nodiscard]] QString selectList(const char *table) const;
    Result<std::vector<ForeignRow>> select(const char *table, const QString &sql, const QVariantList &values);

    const DatabaseKind m_kind;
    const QString m_connection;
    QStringList m_tables, m_readTables;
};

} // namespace mdash
