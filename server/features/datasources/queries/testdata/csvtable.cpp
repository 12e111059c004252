#include "features/datasources/queries/testdata/csvtable.h"

#include "base/csvrow.h"
#include "base/utf8.h"
#include "features/datasources/queries/testdata/csvnumbers.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>
#include <functional>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using CsvCells = std::vector<std::string>;
constexpr std::size_t maxCsvRows = 100'000;

/// The next non-blank row. Empty at the end of @p text.
CsvCells takeFilledCsvRow(std::string_view &text, char separator)
{
    while (!text.empty()) {
        CsvCells row = takeCsvRow(text, separator).cells;
        for (std::string &cell : row) {
            if (const std::string_view bare = trimmed(cell); bare.size() < cell.size())
                cell = std::string(bare);
        }
        if (row.size() > 1 || !row.front().empty())
            return row;
    }
    return {};
}

/// The separator that splits the first row into the most cells. Prefers the comma unless the second row confirms another separator.
char csvSeparatorOf(std::string_view text)
{
    char best = ',';
    std::size_t maxCells = 0;
    for (const char separator : {',', ';', '\t'}) {
        std::string_view rest = text;
        const std::size_t first = takeFilledCsvRow(rest, separator).size(), second = takeFilledCsvRow(rest, separator).size();
        const bool beatsComma = first > 1 && first >= maxCells && (maxCells == 1 || second == first);
        if (separator == ',' || beatsComma) {
            best = separator;
            maxCells = first;
        }
    }
    return best;
}

/// Rewrites the cells of @p column if @p rewrite succeeds for every cell that has a value.
bool rewriteCsvColumn(CsvTable &table, std::size_t column, const std::function<std::optional<QString>(const QString &)> &rewrite)
{
    std::vector<std::pair<std::string *, QString>> changes;
    for (CsvCells &row : table.rows) {
        if (!hasCsvValue(row, column))
            continue;
        const auto text = rewrite(fromUtf8(row[column]));
        if (!text)
            return false;
        changes.emplace_back(&row[column], *text);
    }
    for (const auto &[cell, text] : changes)
        *cell = text.toStdString();
    return !changes.empty();
}

/// Converts @p cell to ISO 8601 if it is a date in @p format with an optional time of day.
std::optional<QString> isoDateOfCsvCell(const QString &cell, const QString &format)
{
    const QDate date = QDate::fromString(cell.section(u' ', 0, 0), format);
    const QString clock = cell.section(u' ', 1).trimmed();
    if (!date.isValid())
        return std::nullopt;
    if (clock.isEmpty())
        return date.toString(Qt::ISODate);
    for (const char *timeFormat : {"H:mm:ss", "H:mm", "H:mm:ss.z", "h:mm:ss AP", "h:mm AP"}) {
        if (const QTime time = QTime::fromString(clock, QLatin1StringView(timeFormat)); time.isValid())
            return date.toString(Qt::ISODate) + u'T' + time.toString(Qt::ISODateWithMs);
    }
    return std::nullopt;
}

/// Checks only the first value. This avoids slow parse attempts for most columns.
bool mayHaveDates(const CsvTable &table, std::size_t column)
{
    const auto row = std::ranges::find_if(table.rows, [&](const CsvCells &cells) { return hasCsvValue(cells, column); });
    return row != table.rows.end() && std::ranges::count_if((*row)[column], [](char c) { return c == '-' || c == '.' || c == '/'; }) > 1;
}

void readCsvDates(CsvTable &table, std::size_t column)
{
    if (!mayHaveDates(table, column))
        return;
    const auto isIn = [&](const QString &format) {
        return rewriteCsvColumn(table, column,
                                [&](const QString &cell) { return isoDateOfCsvCell(cell, format) ? std::optional(cell) : std::nullopt; });
    };
    QStringList formats{u"yyyy/M/d"_s, u"d.M.yyyy"_s, u"d/M/yyyy"_s, u"M/d/yyyy"_s};
    formats.removeIf(std::not_fn(isIn));
    if (formats.size() == 1) {
        rewriteCsvColumn(table, column, [&](const QString &cell) { return isoDateOfCsvCell(cell, formats.front()); });
        return;
    }
    static const QRegularExpression otherDate(uR"(\A(?!\d{4}-\d\d-\d\d)\d{1,4}[-./]\w{1,3}[-./]\d{2,4}\b)"_s);
    const bool looksLikeDates =
        rewriteCsvColumn(table, column, [](const QString &cell) { return cell.contains(otherDate) ? std::optional(cell) : std::nullopt; });
    if (looksLikeDates && fromUtf8(table.header[column]).contains(QRegularExpression(u"(?i)time|dat[eu]|day"_s)))
        table.warnings << userText(
            "testData.ambiguousDates",
            u"CSV column \"%1\" is read as text, because its dates are ambiguous: expected dates such as 2024-05-31"_s,
            table.header[column]);
}

/// Whether the table has a single column whose cells all contain the same number of another separator.
bool looksLikeTableBelowTitle(const CsvTable &table)
{
    return table.header.size() == 1 && table.rows.size() > 1 && std::ranges::any_of(std::string_view(";\t"), [&](char separator) {
               const auto count = std::ranges::count(table.rows.front().front(), separator);
               return count > 0 && std::ranges::all_of(table.rows, [&](const CsvCells &row) {
                          return std::ranges::count(row.front(), separator) == count;
                      });
           });
}

UserText csvTitleProblem()
{
    return userText("testData.headerMissing", u"the first CSV row looks like a title: expected column names"_s);
}

Result<CsvTable> readCsvCells(std::string_view text, char separator)
{
    if (std::ranges::count(text, '"') % 2 != 0)
        return fail(ErrorCode::InvalidInput, userText("testData.unclosedQuote", u"the CSV text has a double quote that is never closed"_s));
    CsvTable table{takeFilledCsvRow(text, separator), {}, {}};
    for (CsvCells row; !(row = takeFilledCsvRow(text, separator)).empty();) {
        if (row.size() > table.header.size())
            return fail(ErrorCode::InvalidInput,
                        userText("testData.tooManyCells", u"CSV row %1 has %2 cells: expected at most %3, as in the first row"_s,
                                 table.rows.size() + 2, row.size(), table.header.size()));
        table.rows.push_back(std::move(row));
        if (table.rows.size() > maxCsvRows)
            return fail(ErrorCode::TooLarge, userText("testData.tooManyRows", u"The CSV text has more than %1 rows"_s, maxCsvRows));
    }
    const auto hasSecondCell = [](const CsvCells &row) { return row.size() > 1 && !row[1].empty(); };
    const bool namesOnlyFirst =
        table.header.size() > 1 && std::all_of(table.header.begin() + 1, table.header.end(), std::mem_fn(&std::string::empty));
    if (namesOnlyFirst && std::ranges::any_of(table.rows, hasSecondCell))
        return fail(ErrorCode::InvalidInput, csvTitleProblem());
    return table;
}

} // namespace

Result<CsvTable> readCsvTable(std::string_view text)
{
    constexpr std::string_view byteOrderMark = "\xEF\xBB\xBF", excelHint = "sep=";
    text.remove_prefix(text.starts_with(byteOrderMark) ? byteOrderMark.size() : 0);
    const bool hasHint = text.starts_with(excelHint) && text.find_first_of("\r\n") == excelHint.size() + 1;
    const char separator = hasHint ? text[excelHint.size()] : csvSeparatorOf(text);
    return readCsvCells(text.substr(hasHint ? excelHint.size() + 1 : 0), separator).map([&](CsvTable table) {
        readCsvNumbers(table, separator);
        for (std::size_t column = 0; column < table.header.size(); ++column)
            readCsvDates(table, column);
        if (looksLikeTableBelowTitle(table))
            table.warnings << csvTitleProblem();
        return table;
    });
}

} // namespace mdash
