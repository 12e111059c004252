#include "features/outage/journal/journalrows.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<const TableSchema *> JournalRows::schemaOf(const QString &table)
{
    if (!m_schemas.contains(table)) {
        const auto all = TRY(describeMigratedTables(m_database));
        const auto found = std::ranges::find(all, table, &TableSchema::name);
        if (found == all.end())
            return fail(ErrorCode::Internal, u"the table %1 is missing"_s.arg(table));
        m_schemas.emplace(table, *found);
    }
    return &m_schemas.at(table);
}

Result<RawJson> JournalRows::read(const QString &table, const SqlValue &key)
{
    const TableSchema *schema = TRY(schemaOf(table));
    const auto rows = TRY(TableRows(m_database, *schema).find(std::vector<RowKey>{{key}}));
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (std::size_t i = 0; !rows.empty() && i < schema->columns.size(); ++i) {
        const SqlValue::Content &value = rows.front()[i].content();
        json.key(schema->columns[i].name.toStdString());
        if (const auto *number = std::get_if<qint64>(&value))
            json.value(*number);
        else if (const auto *utf8 = std::get_if<SqlValue::Utf8>(&value))
            json.value(utf8->bytes.toStdString());
        else
            json.null();
    }
    json.endObject();
    return RawJson{std::move(text)};
}

Result<void> JournalRows::write(const QString &table, const JsonValue &row)
{
    const TableSchema *schema = TRY(schemaOf(table));
    const QStringList key = schema->keyNames();
    const auto valueOf = [&](const QString &column) {
        const JsonValue value = row[column.toStdString()];
        return value.isNumber()   ? SqlValue(static_cast<qint64>(value.integer()))
               : value.isString() ? SqlValue(value.text())
                                  : SqlValue(std::nullopt);
    };
    QStringList others = schema->columnNames();
    others.removeIf([&](const QString &column) { return key.contains(column) || !row[column.toStdString()].exists(); });
    SqlValues values;
    std::ranges::transform(schema->hasSerial ? others : key + others, std::back_inserter(values), valueOf);
    const Dialect &dialect = m_database.dialect();
    TRY(m_database.execute(schema->hasSerial ? dialect.insert(table, others) : dialect.upsert(table, key, others), values));
    return {};
}

} // namespace mdash
