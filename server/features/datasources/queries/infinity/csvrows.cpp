#include "features/datasources/queries/infinity/csvrows.h"

#include "base/asciitext.h"
#include "base/csvrow.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr int sampledCsvRows = 30;

bool isBlankCell(const std::string &cell)
{
    return trimmed(cell).empty();
}

/// The next row that has anything in it, or one without cells.
CsvRow takeFilledCsvRow(std::string_view &text, char separator, std::string_view comment, int &line)
{
    while (!text.empty()) {
        ++line;
        if (!comment.empty() && text.starts_with(comment))
            text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
        else if (CsvRow row = takeCsvRow(text, separator, CsvQuotes::AtCellStart); !std::ranges::all_of(row.cells, isBlankCell))
            return row;
    }
    return {};
}

/// Spreadsheets write notes and a title above the header, each in the first cell of a row. A header has no numbers.
void skipCsvPreamble(std::string_view &text, char separator, std::string_view comment, int &line)
{
    const auto isName = [](const std::string &cell) { return !isBlankCell(cell) && trimmed(cell).find_first_of("-0123456789") != 0; };
    std::string_view rest = text;
    for (int number = line, notes = 0; notes < sampledCsvRows; ++notes) {
        const auto [before, lineBefore] = std::pair(rest, number);
        const std::vector<std::string> cells = takeFilledCsvRow(rest, separator, comment, number).cells;
        if (cells.empty() || std::all_of(cells.begin() + 1, cells.end(), isBlankCell))
            continue;
        if (std::ranges::all_of(cells, isName) && takeFilledCsvRow(rest, separator, comment, number).cells.size() == cells.size())
            std::tie(text, line) = std::pair(before, lineBefore);
        return;
    }
}

/// How many of the first rows have as many cells as the header, if that has several.
int agreeingCsvRows(std::string_view text, char separator, std::string_view comment)
{
    int line = 0, agreeing = 0;
    skipCsvPreamble(text, separator, comment, line);
    const std::size_t width = takeFilledCsvRow(text, separator, comment, line).cells.size();
    for (int row = 0; row < sampledCsvRows && width > 1; ++row)
        agreeing += takeFilledCsvRow(text, separator, comment, line).cells.size() == width ? 1 : 0;
    return width > 1 ? 1 + agreeing : 0;
}

/// Removes Excel's line `sep=;`.
char takeCsvSeparator(std::string_view &text, const JsonValue &options, char usual)
{
    const std::string_view first = text.substr(0, text.find_first_of("\r\n")), delimiter = options["delimiter"].string();
    const bool isDeclared = first.size() == 5 && lowered(first).starts_with("sep=");
    text.remove_prefix(isDeclared ? first.size() : 0);
    if (!delimiter.empty() && usual == ',')
        return delimiter == "\\t" ? '\t' : delimiter.front();
    if (isDeclared)
        return first.back();
    const std::string_view sample = text.substr(0, 1 << 20);
    return std::ranges::max({usual, ';', '\t', ','}, {},
                            [&](char each) { return agreeingCsvRows(sample, each, options["comment"].string()); });
}

void adoptWantedNames(std::vector<std::string> &names, const QStringList &wantedNames)
{
    for (const QString &wanted : wantedNames) {
        const auto similar = std::ranges::find_if(names, [&](const std::string &name) {
            return !wantedNames.contains(fromUtf8(name)) &&
                   fromUtf8(name).simplified().compare(wanted.simplified(), Qt::CaseInsensitive) == 0;
        });
        if (similar != names.end() && std::ranges::count(names, wanted.toStdString()) == 0)
            *similar = wanted.toStdString();
    }
}

struct CsvHeader
{
    std::vector<std::string> names;
    bool hasSpaces = false; // after each separator
};

/// The option `columns` has the names of a file without a header, or asks for numbers.
CsvHeader takeCsvHeader(std::string_view &text, const JsonValue &options, char separator, int &line)
{
    std::string_view given = options["columns"].string(), rest = text;
    const std::string_view comment = options["comment"].string();
    CsvHeader header;
    if (int ignored = 0; given == "-" || given == "none") {
        for (std::size_t count = takeFilledCsvRow(rest, separator, comment, ignored).cells.size(); header.names.size() < count;)
            header.names.push_back(std::to_string(header.names.size() + 1));
        return header;
    }
    if (!given.empty())
        return {takeCsvRow(given, given.find(separator) == given.npos ? ',' : separator).cells};
    skipCsvPreamble(text, separator, comment, line);
    rest = text;
    CsvRow row = takeFilledCsvRow(text, separator, comment, line);
    if (row.hasUnclosedQuote) { // it is reported as a row
        std::tie(text, line) = std::pair(rest, line - 1);
        return header;
    }
    header.names = std::move(row.cells);
    header.hasSpaces = header.names.size() > 1 && std::all_of(header.names.begin() + 1, header.names.end(),
                                                              [](const std::string &name) { return name.starts_with(' '); });
    for (std::string &name : header.names)
        name = header.hasSpaces ? std::string(trimmed(name)) : name;
    return header;
}

} // namespace

Result<CsvDocument> readCsvTable(std::string_view text, const JsonValue &options, char separator, const QStringList &wantedNames,
                                 const MemoryCharge &memory)
{
    separator = takeCsvSeparator(text, options, separator);
    int line = 0;
    auto [names, hasSpaces] = takeCsvHeader(text, options, separator, line);
    adoptWantedNames(names, wantedNames);
    std::string out;
    JsonWriter json(out);
    json.beginArray();
    for (CsvRow row; !(row = takeFilledCsvRow(text, separator, options["comment"].string(), line)).cells.empty();) {
        const bool fits = row.cells.size() == names.size() || isSettingOn(options["relax_column_count"]);
        if (row.hasUnclosedQuote || (!fits && !isSettingOn(options["skip_lines_with_error"])))
            return fail(
                ErrorCode::InvalidInput,
                userText("infinity.csvRow", u"CSV row %1 has an unclosed quote, or not %2 cells: check csv_options"_s, line, names.size()));
        if (!fits)
            continue;
        const std::size_t before = out.size();
        json.beginObject();
        for (std::size_t i = 0; i < std::min(names.size(), row.cells.size()); ++i)
            json.member(names[i], std::string_view(row.cells[i]).substr(hasSpaces && i > 0 && row.cells[i].starts_with(' ') ? 1 : 0));
        json.endObject();
        TRY(memory.add(3 * (out.size() - before))); // with its parsed form
    }
    json.endArray();
    return JsonDocument::parse(out, {.bytes = out.size()}).map([separator](const JsonDocument &rows) {
        return CsvDocument{rows, separator};
    });
}

} // namespace mdash
