#include "features/datasources/queries/infinity/csvrows.h"

#include "base/csvreader.h"
#include "base/csvrow.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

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

Result<CsvDocument> readCsvTable(std::string_view text, const JsonValue &options, char separator, const QStringList &wantedNames,
                                 const MemoryCharge &memory)
{
    CsvReader reader = csvReaderOf(text, options, separator);
    auto [names, hasSpaces] = TRY(takeCsvHeader(reader, options["columns"].string()));
    adoptWantedNames(names, wantedNames);
    std::string out;
    JsonWriter json(out);
    json.beginArray();
    while (true) {
        const CsvRecord row = TRY(reader.next());
        if (row.cells.empty())
            break;
        const bool fits = row.cells.size() == names.size() || isSettingOn(options["relax_column_count"]);
        if (!fits && !isSettingOn(options["skip_lines_with_error"]))
            return fail(ErrorCode::InvalidInput,
                        userText("infinity.csvRow", u"CSV row %1 does not have %2 cells: check csv_options"_s, row.line, names.size()));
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
    const JsonDocument rows = TRY(JsonDocument::parse(out, {.bytes = out.size()}));
    return CsvDocument{rows, reader.separator()};
}

} // namespace mdash
