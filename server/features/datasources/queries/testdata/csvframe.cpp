#include "features/datasources/queries/testdata/csvframe.h"

#include "base/asciitext.h"
#include "base/csvrow.h"
#include "base/utf8.h"
#include "features/datasources/queries/testdata/csvtable.h"

#include <QDateTime>

#include <charconv>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Row = std::vector<std::string>;

bool isMissing(const std::string &cell)
{
    return cell.empty() || cell == "null";
}

std::optional<double> asNumber(const std::string &cell)
{
    double number = 0;
    const auto [end, error] = std::from_chars(cell.data(), cell.data() + cell.size(), number);
    return error == std::errc{} && end == cell.data() + cell.size() ? std::optional(number) : std::nullopt;
}

std::optional<std::int64_t> asTime(const std::string &cell)
{
    if (cell.size() < 10 || cell[4] != '-' || cell[7] != '-')
        return std::nullopt;
    QDateTime time = QDateTime::fromString(fromUtf8(cell).replace(u' ', u'T'), Qt::ISODateWithMs);
    if (!time.isValid())
        return std::nullopt;
    if (time.timeSpec() == Qt::LocalTime)
        time.setTimeSpec(Qt::UTC);
    return time.toMSecsSinceEpoch();
}

/// A date, or milliseconds since 1970.
std::optional<std::int64_t> asMillis(const std::string &cell)
{
    constexpr double latest = 8.64e15; // beyond the year 275,000
    const auto number = asNumber(cell);
    if (!number)
        return asTime(cell);
    return std::abs(*number) <= latest ? std::optional(static_cast<std::int64_t>(*number)) : std::nullopt;
}

/// Numbers under a heading such as "time" or "Timestamp" are times.
FieldType typeOf(const std::string &heading, const std::vector<Row> &rows, std::size_t column)
{
    bool isNumber = true, isBoolean = true, isTime = true, hasValue = false;
    for (const Row &row : rows) {
        if (column >= row.size() || isMissing(row[column]))
            continue;
        const std::string &cell = row[column];
        hasValue = true;
        isNumber = isNumber && asNumber(cell);
        isBoolean = isBoolean && (lowered(cell) == "true" || lowered(cell) == "false");
        isTime = isTime && asTime(cell);
    }
    if (!hasValue)
        return FieldType::String;
    if (isNumber)
        return lowered(heading).find("time") == std::string::npos ? FieldType::Number : FieldType::Time;
    return isBoolean ? FieldType::Boolean : isTime ? FieldType::Time : FieldType::String;
}

Column columnOf(const std::string &heading, const std::vector<Row> &rows, std::size_t column)
{
    Column values(typeOf(heading, rows, column));
    values.reserve(rows.size());
    for (const Row &row : rows) {
        const bool isTime = values.type() == FieldType::Time;
        if (column >= row.size() || isMissing(row[column]) || (isTime && !asMillis(row[column]))) {
            values.appendNull();
            continue;
        }
        const std::string &cell = row[column];
        switch (values.type()) {
        case FieldType::Time: values.append(*asMillis(cell)); break;
        case FieldType::Number: values.append(asNumber(cell).value_or(0)); break;
        case FieldType::Boolean: values.append(lowered(cell) == "true"); break;
        case FieldType::String: values.append(cell); break;
        }
    }
    return values;
}

} // namespace

Result<Frame> frameFromCsv(std::string_view text, const MemoryCharge &memory)
{
    return readCsvTable(text).and_then([&](const CsvTable &table) -> Result<Frame> {
        // Short rows are filled up with nulls.
        if (const auto room = memory.add(table.header.size() * (sizeof(Field) + table.rows.size() * sizeof(std::string))); !room)
            return tl::unexpected(room.error());
        Frame frame;
        for (std::size_t column = 0; column < table.header.size(); ++column) {
            const std::string &name = table.header[column];
            frame.fields.push_back({.name = name, .labels = {}, .values = columnOf(name, table.rows, column), .config = {}});
        }
        for (const UserText &warning : table.warnings)
            frame.meta.notices.push_back({.severity = "warning", .text = warning});
        return frame;
    });
}

Column columnFromCsv(std::string_view line)
{
    std::vector<Row> rows;
    for (const std::string &cell : takeCsvRow(line).cells)
        rows.push_back({std::string(trimmed(cell))});
    return columnOf({}, rows, 0);
}

} // namespace mdash
