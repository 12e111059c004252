#include "features/datasources/queries/testdata/csvframe.h"

#include "base/asciitext.h"
#include "base/csvreader.h"
#include "base/csvrow.h"
#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/cellformats.h"

#include <QRegularExpression>

#include <charconv>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using CsvCells = CellFormats::Texts; // of a column. A missing value is empty
using CsvMark = CellFormats::DecimalMark;

std::string_view csvValue(std::string_view cell)
{
    return trimmed(cell) == "null" ? std::string_view() : trimmed(cell);
}

bool allValuesMatch(const CsvCells &cells, const QRegularExpression &pattern)
{
    return std::ranges::all_of(cells, [&](std::string_view cell) { return cell.empty() || fromUtf8(cell).contains(pattern); });
}

/// Nothing says what the column is, so units, currencies and IP addresses stay text.
bool looksLikeNumbers(const CsvCells &cells)
{
    static const QRegularExpression number(uR"((?i)\A[-\x{2212}]?([.,]?\d[\d.,\h\x27\x{2019}]*(e[-+]?\d+)?|nan|inf(inity)?)\z)"_s),
        address(uR"(\A(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?1)){3}\z)"_s);
    return allValuesMatch(cells, number) && !allValuesMatch(cells, address);
}

/// Nothing unless @p read accepts each value.
template<class Read>
std::optional<Column> csvColumnAs(FieldType type, const CsvCells &cells, const Read &read)
{
    Column column(type);
    column.reserve(cells.size());
    for (const std::string_view cell : cells) {
        if (cell.empty())
            column.appendNull();
        else if (const auto value = read(cell); !value)
            return std::nullopt;
        else if constexpr (std::is_same_v<decltype(read(cell)), std::optional<double>>)
            column.appendNumber(value, cell);
        else
            column.append(*value);
    }
    return column;
}

/// Gives the columns of one file their types.
class CsvTypes
{
public:
    CsvTypes(const std::vector<CsvCells> &columns, char separator) : m_formats{.isLenient = true, .separator = separator}
    {
        for (const CsvCells &cells : columns) {
            if (looksLikeNumbers(cells))
                m_formats.noteDecimalMark(cells);
        }
    }

    Column columnOf(const std::string &name, const CsvCells &cells)
    {
        const auto asText = [](std::string_view cell) { return std::optional(std::string(cell)); };
        const auto asBoolean = [](std::string_view cell) {
            const std::string word = lowered(cell);
            return word == "true" || word == "false" ? std::optional(word == "true") : std::nullopt;
        };
        std::optional<Column> column;
        if (!std::ranges::all_of(cells, &std::string_view::empty)) {
            column = looksLikeNumbers(cells) ? numbersOf(name, cells) : std::nullopt;
            column = column ? std::move(column) : csvColumnAs(FieldType::Boolean, cells, asBoolean);
            column = column ? std::move(column) : datesOf(name, cells);
        }
        return column ? *std::move(column) : *csvColumnAs(FieldType::String, cells, asText);
    }

    UserTextList warnings;

private:
    std::optional<Column> numbersOf(const std::string &name, CsvCells cells)
    {
        CellFormats formats = m_formats;
        const std::optional<std::size_t> doubtful = formats.settleDecimalMark(cells);

        const auto read = [&formats](std::string_view cell) -> std::optional<double> {
            double special = 0; // NaN and the infinities
            const auto [end, error] = std::from_chars(cell.data(), cell.data() + cell.size(), special);
            return error == std::errc{} && !std::isfinite(special) ? special : formats.number(cell);
        };
        formats.isLenient = false;
        if (!csvColumnAs(FieldType::Number, cells, read)) {
            std::erase_if(cells, read);
            if (formats.decimalMark == CsvMark::Point && CellFormats().decimalMarkShownBy(cells) == CsvMark::Comma)
                warnings << userText("testData.mixedNumbers",
                                     u"CSV column \"%1\" is read as text, because it mixes decimal points and decimal commas"_s, name);
            return std::nullopt;
        }
        if (doubtful)
            warnings << userText("testData.ambiguousNumbers", u"CSV column \"%1\" has ambiguous numbers: %2 is read as %3"_s, name,
                                 cells[*doubtful], *read(cells[*doubtful]));
        if (lowered(name).find("time") == std::string::npos)
            return csvColumnAs(FieldType::Number, cells, read);

        // Numbers under a heading such as "time" or "Timestamp" are milliseconds since 1970.
        constexpr double latest = 8.64e15; // beyond the year 275,000
        std::ranges::replace_if(
            cells, [&](std::string_view cell) { return !(std::abs(read(cell).value_or(0)) <= latest); }, std::string_view());
        return csvColumnAs(FieldType::Time, cells,
                           [&](std::string_view cell) { return std::optional(static_cast<std::int64_t>(*read(cell))); });
    }

    std::optional<Column> datesOf(const std::string &name, const CsvCells &cells)
    {
        static const QRegularExpression fullDate(uR"(\A(\d{4}-\d\d-\d\d|\d{4}/\d\d?/\d\d?\b|\d\d?([./])\d\d?\2\d{4}\b))"_s),
            otherDate(uR"(\A(?!\d{4}-\d\d-\d\d)\d{1,4}[-./]\w{1,3}[-./]\d{2,4}\b)"_s), dateHeading(u"(?i)time|dat[eu]|day"_s);
        CellFormats formats;
        if (allValuesMatch(cells, fullDate) && !formats.settleDateOrder(cells))
            return csvColumnAs(FieldType::Time, cells, [&](std::string_view cell) { return formats.time(std::string(cell), {}); });
        if (allValuesMatch(cells, otherDate) && fromUtf8(name).contains(dateHeading))
            warnings << userText("testData.ambiguousDates",
                                 u"CSV column \"%1\" is read as text, because its dates are ambiguous: expected dates such as 2024-05-31"_s,
                                 name);
        return std::nullopt;
    }

    CellFormats m_formats;
};

UserText csvTitleProblem()
{
    return userText("testData.headerMissing", u"the first CSV row looks like a title: expected column names"_s);
}

Result<std::vector<CsvRecord>> readCsvRows(CsvReader reader, std::size_t width)
{
    constexpr std::size_t maxRows = 100'000;
    std::vector<CsvRecord> rows;
    while (true) {
        CsvRecord row = TRY(reader.next());
        if (row.cells.empty())
            return rows;
        if (row.cells.size() > width)
            return fail(ErrorCode::InvalidInput,
                        userText("testData.tooManyCells", u"CSV row %1 has %2 cells: expected at most %3, as in the first row"_s, row.line,
                                 row.cells.size(), width));
        if (rows.size() == maxRows)
            return fail(ErrorCode::TooLarge, userText("testData.tooManyRows", u"The CSV text has more than %1 rows"_s, maxRows));
        rows.push_back(std::move(row));
    }
}

} // namespace

Result<Frame> frameFromCsv(std::string_view bytes, const MemoryCharge &memory)
{
    const std::string text = TRY(decodeText(bytes));
    CsvReader reader(text, {.mayHaveNotes = false, .keepsEmptyRows = true}); // Grafana takes the first row for the header
    const auto [line, header] = TRY(reader.next());
    const std::vector<CsvRecord> rows = TRY(readCsvRows(reader, header.size()));
    const bool hasTitle = CsvReader(text).skipNotes();
    if (hasTitle && header.size() > 1)
        return fail(ErrorCode::InvalidInput, csvTitleProblem());

    TRY(memory.add(header.size() * (sizeof(Field) + rows.size() * sizeof(std::string)))); // short rows are filled up with nulls
    std::vector<CsvCells> columns(header.size(), CsvCells(rows.size()));
    for (std::size_t row = 0; row < rows.size(); ++row) {
        for (std::size_t column = 0; column < rows[row].cells.size(); ++column)
            columns[column][row] = csvValue(rows[row].cells[column]);
    }
    CsvTypes types(columns, reader.separator());
    Frame frame;
    for (std::size_t column = 0; column < header.size(); ++column) {
        const std::string name(trimmed(header[column]));
        frame.fields.push_back({.name = name, .labels = {}, .values = types.columnOf(name, columns[column]), .config = {}});
    }
    if (hasTitle)
        types.warnings << csvTitleProblem();
    for (const UserText &warning : types.warnings)
        frame.meta.notices.push_back({.severity = "warning", .text = warning});
    return frame;
}

Column columnFromCsv(std::string_view line)
{
    const std::vector<std::string> texts = takeCsvRow(line).cells;
    CsvCells cells;
    std::ranges::transform(texts, std::back_inserter(cells), csvValue);
    return CsvTypes({}, ',').columnOf({}, cells);
}

} // namespace mdash
