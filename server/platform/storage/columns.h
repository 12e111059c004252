#pragma once

#include "base/epochtime.h"
#include "platform/storage/sqlvalue.h"

#include <QStringList>

#include <algorithm>
#include <array>
#include <span>
#include <stdexcept>

namespace mdash {

class Dialect;

/// One item of a SELECT list. Its name exists only in C++ and is not sent to the database.
struct SelectedColumn
{
    constexpr SelectedColumn() = default;
    /// A plain column, named without its table: "o.state" is "state".
    constexpr SelectedColumn(const char *column) : name(column), sql(column) { name.remove_prefix(name.find('.') + 1); }
    constexpr SelectedColumn(const char *alias, const char *expression) : name(alias), sql(expression) {}

    std::string_view name, sql;
};

/// The items separated by commas, each prefixed with "table." unless @p table is empty.
[[nodiscard]] QString selectListOf(std::span<const SelectedColumn> columns, QStringView table);

/// The columns of a wide SELECT, declared once for both the statement and the code that reads its rows:
///
///     static constexpr Columns columns({"o.state", {"now", "DBNOW"}});
///     database.select(columns.select(u"FROM alert_outbox o"_s), {}, [](const Row &row) { return row.text(columns["state"]); });
///
/// Names become indices at compile time. An unknown or duplicate name does not compile.
template<std::size_t Count>
class Columns
{
public:
    constexpr explicit Columns(const SelectedColumn (&columns)[Count]) : m_columns(std::to_array(columns))
    {
        for (const SelectedColumn &column : m_columns) {
            if (std::ranges::count(m_columns, column.name, &SelectedColumn::name) > 1)
                throw std::logic_error("duplicate column name");
        }
    }

    [[nodiscard]] consteval int operator[](std::string_view name) const
    {
        for (std::size_t i = 0; i < Count; ++i) {
            if (m_columns[i].name == name)
                return static_cast<int>(i);
        }
        throw std::logic_error("unknown column name");
    }
    /// Also the index of the first column that a statement selects after these.
    [[nodiscard]] constexpr int size() const { return static_cast<int>(Count); }

    [[nodiscard]] QString list(QStringView table = {}) const { return selectListOf(m_columns, table); }
    /// The whole statement; @p from begins with "FROM".
    [[nodiscard]] QString select(const QString &from) const { return QStringLiteral("SELECT ") + list() + u' ' + from; }

private:
    std::array<SelectedColumn, Count> m_columns;
};

/// SQL that computes the value of a column, such as `DBNOW`. Only for literals: data is always bound.
struct SqlExpression
{
    consteval explicit SqlExpression(const char *text) : sql(text) {}
    const char *sql;
};

/// What an INSERT does if its row exists.
struct OnConflict
{
    qsizetype keyColumns = 1; // number of leading columns that form the unique index
    bool updatesExisting = false; // otherwise the existing row is kept
};

/// The columns of a wide INSERT or UPDATE, each beside its value:
///
///     const ColumnValues row{{"uid", rule.uid}, {"updated_at", SqlExpression("DBNOW")}};
///     database.execute(row.insertInto(u"alert_rule"_s), row.values());
class ColumnValues
{
public:
    struct Entry
    {
        Entry(const char *column, SqlValue bound) : name(column), value(std::move(bound)) {}
        Entry(const char *column, TimePoint time) : Entry(column, SqlValue(epochMillisOf(time))) {}
        Entry(const char *column, SqlExpression expression) : name(column), sql(expression.sql) {}
        /// For an expression with one `?`.
        Entry(const char *column, SqlExpression expression, SqlValue bound) : name(column), sql(expression.sql), value(std::move(bound)) {}

        const char *name;
        const char *sql = "?";
        std::optional<SqlValue> value;
    };

    ColumnValues(std::initializer_list<Entry> entries) : m_entries(entries) {}
    /// These columns, followed by @p more.
    [[nodiscard]] ColumnValues with(const ColumnValues &more) const;

    [[nodiscard]] QString insertInto(const QString &table, qsizetype rows = 1) const;
    /// An INSERT of @p rows rows with these columns, none of which may be an expression.
    [[nodiscard]] QString upsertInto(const Dialect &dialect, const QString &table, OnConflict onConflict, qsizetype rows = 1) const;
    /// `UPDATE table SET … WHERE condition`. MySQL assigns from left to right, so an expression sees the new values of earlier columns.
    [[nodiscard]] QString update(const QString &table, const QString &condition) const;
    /// For Database::insertIfAbsent(), which takes no expressions.
    [[nodiscard]] QStringList names() const;
    /// The parameters in the order of the columns, followed by those of the condition.
    [[nodiscard]] SqlValues values(const SqlValues &ofCondition = {}) const;

private:
    std::vector<Entry> m_entries;
};

} // namespace mdash
