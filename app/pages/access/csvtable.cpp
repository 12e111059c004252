#include "pages/access/csvtable.h"

#include "base/csvtext.h"
#include "pages/access/accesstexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Takes a cell and what ends it from @p text; @p ending is a null character at the end of the text. Nothing if its quote stays open.
std::optional<QString> takeCsvCell(QStringView &text, QChar separator, QChar &ending)
{
    QString cell;
    bool isQuoted = false, hasBegun = false;
    qsizetype at = 0;
    for (ending = {}; at < text.size() && ending.isNull(); ++at) {
        const QChar character = text[at];
        if (isQuoted && text.sliced(at).startsWith(u"\"\""))
            cell += text[at++];
        else if (character == u'"' && (isQuoted || !hasBegun))
            isQuoted = !isQuoted;
        else if (!isQuoted && (character == separator || character == u'\n'))
            ending = character;
        else
            cell += character;
        hasBegun = hasBegun || !character.isSpace();
    }
    text = text.sliced(at);
    return isQuoted ? std::nullopt : std::optional(cell);
}

} // namespace

Result<std::vector<CsvLine>> csvLinesOf(QStringView text, QChar separator)
{
    std::vector<CsvLine> lines;
    for (int number = 1; !text.isEmpty(); ++number) {
        CsvLine line{number, {}};
        for (QChar ending = separator; ending == separator;) {
            const std::optional<QString> cell = takeCsvCell(text, separator, ending);
            if (!cell)
                return fail(ErrorCode::InvalidInput, AccessTexts::tr("Line %1: a quotation mark is never closed.").arg(number));
            number += static_cast<int>(cell->count(u'\n'));
            line.cells.append(withFormulasAgain(cell->trimmed()));
        }
        if (!line.cells.join(QString()).isEmpty())
            lines.push_back(std::move(line));
    }
    return lines;
}

QString csvLineText(const QStringList &cells)
{
    QStringList quoted;
    for (const QString &cell : cells)
        quoted.append(csvCell(cell));
    return quoted.join(u',') + u"\r\n"_s;
}

} // namespace mdash::console
