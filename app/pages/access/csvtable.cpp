#include "pages/access/csvtable.h"

#include "base/csvrow.h"
#include "base/csvtext.h"
#include "pages/access/accesstexts.h"

namespace mdash::console {

Result<std::vector<CsvLine>> csvLinesOf(QStringView text, QChar separator)
{
    const std::string utf8 = text.toUtf8().toStdString();
    std::string_view rest = utf8;
    std::vector<CsvLine> lines;
    for (int number = 1; !rest.empty(); ++number) {
        const CsvRow row = takeCsvRow(rest, separator.toLatin1(), CsvQuotes::AtCellStart);
        CsvLine line{number, {}};
        for (const std::string &cell : row.cells) {
            if (row.hasUnclosedQuote && &cell == &row.cells.back())
                return fail(ErrorCode::InvalidInput, AccessTexts::tr("Line %1: a quotation mark is never closed.").arg(number));
            number += static_cast<int>(std::ranges::count(cell, '\n'));
            line.cells.append(withFormulasAgain(QString::fromStdString(cell).remove(QChar::Null).trimmed()));
        }
        if (!line.cells.join(QString()).isEmpty())
            lines.push_back(std::move(line));
    }
    return lines;
}

} // namespace mdash::console
