#include "base/csvreader.h"

#include "base/asciitext.h"
#include "base/csvrow.h"
#include "base/textposition.h"
#include "base/utf8.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int sampledCsvRows = 30;

bool isBlankCell(const std::string &cell)
{
    return trimmed(cell).empty();
}

bool isColumnName(const std::string &cell)
{
    return !isBlankCell(cell) && trimmed(cell).find_first_of("-0123456789") != 0;
}

} // namespace

CsvReader::CsvReader(std::string_view text, const CsvOptions &options) : m_text(text), m_options(options)
{
    const std::string_view first = text.substr(0, text.find_first_of("\r\n"));
    const bool isDeclared = first.size() == 5 && lowered(first).starts_with("sep=");
    if (isDeclared)
        m_text.remove_prefix(first.size());
    if (options.separator == 0)
        m_options.separator =
            isDeclared ? first.back() : std::ranges::max(options.candidates, {}, [this](char each) { return fitOf(each); });
}

Result<CsvRecord> CsvReader::next()
{
    while (!m_text.empty()) {
        const std::string_view before = m_text;
        const int line = m_line;
        CsvRow row;
        if (!m_options.comment.empty() && m_text.starts_with(m_options.comment))
            m_text.remove_prefix(std::min(m_text.find('\n'), m_text.size() - 1) + 1);
        else
            row = takeCsvRow(m_text, m_options.separator, CsvQuotes::AtCellStart);
        m_line += static_cast<int>(positionAfter(before.substr(0, before.size() - m_text.size())).line) - 1;
        if (row.hasUnclosedQuote)
            return fail(ErrorCode::InvalidInput,
                        userText("csv.unclosedQuote", u"the CSV row in line %1 has a double quote that is never closed"_s, line));
        if (!std::ranges::all_of(row.cells, isBlankCell) || (m_options.keepsEmptyRows && row.cells.size() > 1))
            return CsvRecord{line, std::move(row.cells)};
    }
    return CsvRecord{m_line};
}

std::vector<std::string> CsvReader::nextCells()
{
    return next().value_or(CsvRecord()).cells;
}

bool CsvReader::skipNotes()
{
    CsvReader ahead = *this;
    for (int notes = 0; notes < sampledCsvRows; ++notes) {
        const CsvReader atRow = ahead;
        const std::vector<std::string> cells = ahead.nextCells();
        if (cells.empty() || std::all_of(cells.begin() + 1, cells.end(), isBlankCell))
            continue;
        if (notes == 0 || !std::ranges::all_of(cells, isColumnName) || ahead.nextCells().size() != cells.size())
            return false;
        *this = atRow;
        return true;
    }
    return false;
}

std::pair<int, std::size_t> CsvReader::fitOf(char separator) const
{
    CsvReader sample = *this;
    sample.m_text = m_text.substr(0, 1 << 20);
    sample.m_options.separator = separator;
    if (m_options.mayHaveNotes)
        sample.skipNotes();
    const std::size_t width = sample.nextCells().size();
    if (width < 2)
        return {};
    int agreeing = 1;
    for (int row = 0; row < sampledCsvRows; ++row)
        agreeing += sample.nextCells().size() == width ? 1 : 0;
    return {agreeing, width};
}

} // namespace mdash
