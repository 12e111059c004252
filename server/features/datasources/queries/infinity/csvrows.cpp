#include "features/datasources/queries/infinity/csvrows.h"

#include "base/csvrow.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Spreadsheets in many countries save CSV with semicolons.
char separatorOfCsv(std::string_view text, std::string_view delimiter, char usual)
{
    if (!delimiter.empty() && usual == ',')
        return delimiter == "\\t" ? '\t' : delimiter.front();
    const std::string_view header = text.substr(0, text.find('\n'));
    return usual == ',' && header.find(',') == std::string_view::npos && header.find(';') != std::string_view::npos ? ';' : usual;
}

} // namespace

Result<JsonDocument> csvAsJson(std::string_view text, const JsonValue &options, char separator, const MemoryCharge &memory)
{
    separator = separatorOfCsv(text, options["delimiter"].string(), separator);
    std::string_view given = options["columns"].string();
    const std::string_view comment = options["comment"].string();
    const bool isNumbered = given == "-" || given == "none";
    std::vector<std::string> names = given.empty() || isNumbered
                                         ? std::vector<std::string>()
                                         : takeCsvRow(given, given.find(separator) == given.npos ? ',' : separator).cells;
    std::string out;
    JsonWriter json(out);
    json.beginArray();
    for (int number = 1; !text.empty(); ++number) {
        if (text.starts_with('\n') || text.starts_with("\r\n") || (!comment.empty() && text.starts_with(comment))) {
            text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
            continue;
        }
        const CsvRow row = takeCsvRow(text, separator, CsvQuotes::AtCellStart);
        if (names.empty() && !row.hasUnclosedQuote) {
            for (const std::string &cell : row.cells)
                names.push_back(isNumbered ? std::to_string(names.size() + 1) : cell);
            if (!isNumbered)
                continue;
        }
        const bool fits = row.cells.size() == names.size() || isSettingOn(options["relax_column_count"]);
        if (row.hasUnclosedQuote || (!fits && !isSettingOn(options["skip_lines_with_error"])))
            return fail(ErrorCode::InvalidInput,
                        userText("infinity.csvRow", u"CSV row %1 has an unclosed quote, or not %2 cells: check csv_options"_s, number,
                                 names.size()));
        if (!fits)
            continue;
        const std::size_t before = out.size();
        json.beginObject();
        for (std::size_t i = 0; i < std::min(names.size(), row.cells.size()); ++i)
            json.member(names[i], row.cells[i]);
        json.endObject();
        TRY(memory.add(3 * (out.size() - before))); // with its parsed form
    }
    json.endArray();
    return JsonDocument::parse(out, {.bytes = out.size()});
}

} // namespace mdash
