#include "features/datasources/queries/infinity/csvrows.h"

#include "base/computation.h"
#include "base/csvreader.h"
#include "base/csvrow.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/cellformats.h"
#include "features/datasources/queries/querymodel.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

void adoptWantedNames(std::vector<std::string> &names, const QStringList &wantedNames)
{
    for (const QString &wanted : wantedNames) {
        checkpoint();
        const auto similar = std::ranges::find_if(names, [&](const std::string &name) {
            return !wantedNames.contains(fromUtf8(name)) &&
                   fromUtf8(name).simplified().compare(wanted.simplified(), Qt::CaseInsensitive) == 0;
        });
        if (similar != names.end() && std::ranges::count(names, wanted.toStdString()) == 0)
            *similar = wanted.toStdString();
    }
}

/// As in Grafana, the last column of a name keeps it. The earlier ones are numbered.
std::vector<Notice> numberRepeatedNames(std::vector<std::string> &names, const QStringList &wantedNames)
{
    std::vector<Notice> notices;
    std::multiset<std::string> taken(names.begin(), names.end());
    std::map<std::string, int> lastNumbers;
    for (std::string &name : names) {
        checkpoint();
        taken.erase(taken.find(name));
        const std::string written = name;
        while (taken.contains(name))
            name = trimmed(written + ' ' + std::to_string(++lastNumbers[written]));
        taken.insert(name);
        const bool isShown = wantedNames.isEmpty() ? !written.empty() : wantedNames.contains(fromUtf8(written));
        if (name != written && isShown && notices.empty())
            notices.push_back(
                {"info",
                 userText("infinity.repeatedName",
                          u"Several CSV columns are named \"%1\". The last keeps that name, and the first is \"%2\"."_s, written, name)});
    }
    return notices;
}

bool hasDecimalComma(std::string_view cell)
{
    return cell.find(',') != cell.npos && cell.find_first_not_of("-0123456789., ") == cell.npos &&
           CellFormats().decimalMarkShownBy({cell}) == CellFormats::DecimalMark::Comma;
}

struct CsvHeader
{
    std::vector<std::string> names;
    bool hasSpaces = false; // after each separator
};

CsvReader csvReaderOf(std::string_view text, const JsonValue &options, char usual)
{
    const std::string_view delimiter = usual == ',' ? options["delimiter"].string() : "";
    return CsvReader(text, {.separator = delimiter.empty()    ? '\0'
                                         : delimiter == "\\t" ? '\t'
                                                              : delimiter.front(),
                            .candidates = usual == ',' ? ",;\t" : "\t;,",
                            .comment = options["comment"].string()});
}

/// The option `columns` has the names of a file without a header, or asks for numbers.
Result<CsvHeader> takeCsvHeader(CsvReader &reader, std::string_view given)
{
    CsvHeader header;
    if (given == "-" || given == "none") {
        const CsvRecord first = TRY(CsvReader(reader).next());
        while (header.names.size() < first.cells.size())
            header.names.push_back(std::to_string(header.names.size() + 1));
        return header;
    }
    if (!given.empty())
        return CsvHeader{takeCsvRow(given, given.find(reader.separator()) == given.npos ? ',' : reader.separator()).cells};
    reader.skipNotes();
    const CsvRecord first = TRY(reader.next());
    header.names = first.cells;
    header.hasSpaces = header.names.size() > 1 && std::all_of(header.names.begin() + 1, header.names.end(),
                                                              [](const std::string &name) { return name.starts_with(' '); });
    for (std::string &name : header.names)
        name = header.hasSpaces ? std::string(trimmed(name)) : name;
    return header;
}

} // namespace

Result<CsvDocument> readCsvTable(std::string_view text, const JsonValue &options, char separator, const QStringList &wantedNames)
{
    CsvReader reader = csvReaderOf(text, options, separator);
    auto [names, hasSpaces] = TRY(takeCsvHeader(reader, options["columns"].string()));
    adoptWantedNames(names, wantedNames);
    CsvDocument table{.rows = {}, .separator = reader.separator(), .notices = numberRepeatedNames(names, wantedNames)};
    JsonWriter json(table.rows);
    json.beginArray();
    while (true) {
        checkpoint();
        const CsvRecord row = TRY(reader.next());
        if (row.cells.empty())
            break;
        const bool fits = row.cells.size() == names.size() || isSettingOn(options["relax_column_count"]);
        if (!fits && !isSettingOn(options["skip_lines_with_error"]))
            return fail(ErrorCode::InvalidInput,
                        userText("infinity.csvRow", u"CSV row %1, which begins with \"%2\": expected %3 cells as in the header, got %4"_s,
                                 row.line, fromUtf8(row.cells.front()).left(40), names.size(), row.cells.size()));
        if (!fits)
            continue;
        table.mayHaveDecimalCommas = table.mayHaveDecimalCommas || std::ranges::any_of(row.cells, hasDecimalComma);
        json.beginObject();
        for (std::size_t i = 0; i < std::min(names.size(), row.cells.size()); ++i)
            json.member(names[i], std::string_view(row.cells[i]).substr(hasSpaces && i > 0 && row.cells[i].starts_with(' ') ? 1 : 0));
        json.endObject();
    }
    json.endArray();
    return table;
}

} // namespace mdash
