#include "features/datasources/queries/testdata/csvnumbers.h"

#include "base/utf8.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The values of a column, and the decimal separators with which all of them are numbers.
struct CsvNumberColumn
{
    std::string name;
    std::vector<std::string *> cells{};
    bool fitsPoint = true, fitsComma = true;
};

QRegularExpression csvNumberPattern(QChar decimal, QChar group)
{
    const QString whole = uR"(\d+|[1-9]\d{0,2}([%1 '\x{a0}\x{2009}\x{2019}\x{202f}]\d{3})+)"_s.arg(group);
    const QString indian = group == u',' ? uR"(|[1-9]\d?(,\d\d)+,\d{3})"_s : QString();
    return QRegularExpression(uR"((?i)\A[-\x{2212}]?((%1%2)([%3]\d+)?(e[-+\x{2212}]?\d+)?|nan|inf)\z)"_s.arg(whole, indian, decimal));
}

/// Nothing if the column has text, or only IP addresses, which can look like numbers with thousands separators.
std::optional<CsvNumberColumn> csvNumberColumn(CsvTable &table, std::size_t index)
{
    static const QRegularExpression point = csvNumberPattern(u'.', u','), comma = csvNumberPattern(u',', u'.');
    static const QRegularExpression address(uR"(\A(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?1)){3}\z)"_s);
    CsvNumberColumn column{table.header[index]};
    bool hasOnlyAddresses = true;
    for (auto &row : table.rows) {
        if (!hasCsvValue(row, index))
            continue;
        const QString cell = fromUtf8(row[index]);
        const bool fitsPoint = cell.contains(point), fitsComma = cell.contains(comma);
        if (!fitsPoint && !fitsComma)
            return std::nullopt;
        column.fitsPoint &= fitsPoint;
        column.fitsComma &= fitsComma;
        column.cells.push_back(&row[index]);
        hasOnlyAddresses = hasOnlyAddresses && cell.contains(address);
    }
    return hasOnlyAddresses ? std::nullopt : std::optional(std::move(column));
}

std::string plainCsvNumber(const std::string &cell, bool hasDecimalComma)
{
    std::string plain;
    for (const QChar c : fromUtf8(cell)) {
        if (c == (hasDecimalComma ? u',' : u'.'))
            plain += '.';
        else if (c == u'-' || c == u'\u2212')
            plain += '-';
        else if (c.isLetterOrNumber())
            plain += c.toLatin1();
    }
    return plain;
}

/// What a file says about columns that can be read either way.
struct CsvNumberStyle
{
    char separator;
    bool hasPoints = false, hasCommas = false; // as the decimal separator of some column

    [[nodiscard]] bool prefersComma(bool cellHasComma) const
    {
        return hasPoints == hasCommas ? separator == ';' && cellHasComma : hasCommas;
    }
    [[nodiscard]] bool isCertain(bool cellHasComma) const
    {
        if (hasCommas) // between commas, "1,2" may also be a list
            return !hasPoints && separator != ',';
        return hasPoints || cellHasComma == (separator == ';');
    }
};

void rewriteCsvNumbers(const CsvNumberColumn &column, const CsvNumberStyle &style, UserTextList &warnings)
{
    if (!column.fitsPoint && !column.fitsComma) {
        warnings << userText("testData.mixedNumbers",
                             u"CSV column \"%1\" is read as text, because it mixes decimal points and decimal commas"_s, column.name);
        return;
    }
    bool hasDecimalComma = !column.fitsPoint;
    const auto marked =
        std::ranges::find_if(column.cells, [](const std::string *cell) { return cell->find_first_of(".,") != std::string::npos; });
    if (column.fitsPoint && column.fitsComma && marked != column.cells.end()) {
        const std::string &cell = **marked;
        const bool cellHasComma = cell.find(',') != std::string::npos;
        hasDecimalComma = style.prefersComma(cellHasComma);
        if (!style.isCertain(cellHasComma))
            warnings << userText("testData.ambiguousNumbers", u"CSV column \"%1\" has ambiguous numbers: %2 is read as %3"_s, column.name,
                                 cell, fromUtf8(plainCsvNumber(cell, hasDecimalComma)).toDouble());
    }
    for (std::string *cell : column.cells)
        *cell = plainCsvNumber(*cell, hasDecimalComma);
}

} // namespace

void readCsvNumbers(CsvTable &table, char separator)
{
    std::vector<CsvNumberColumn> columns;
    CsvNumberStyle style{separator};
    for (std::size_t index = 0; index < table.header.size(); ++index) {
        if (auto column = csvNumberColumn(table, index)) {
            style.hasPoints |= column->fitsPoint && !column->fitsComma;
            style.hasCommas |= column->fitsComma && !column->fitsPoint;
            columns.push_back(std::move(*column));
        }
    }
    for (const CsvNumberColumn &column : columns)
        rewriteCsvNumbers(column, style, table.warnings);
}

} // namespace mdash
