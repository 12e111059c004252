#include "base/csvtext.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

// tests/vectors/formulas.json checks that the browser's implementation gives the same results.
constexpr QLatin1StringView cellStart(R"((^|[;\t\r\n]))"), formulaStart(R"((?='*[ "]*[=+@-]))");

} // namespace

QString withoutFormulas(QString text)
{
    static const QRegularExpression negativeNumber(uR"(\A-\d+(\.\d+)?\z)"_s), formula(QString(cellStart) + formulaStart);
    return text.contains(negativeNumber) ? text : text.replace(formula, uR"(\1')"_s);
}

QString withFormulasAgain(QString text)
{
    static const QRegularExpression guard(QString(cellStart) + u'\'' + formulaStart);
    return text.replace(guard, uR"(\1)"_s);
}

QString csvRowText(QStringList cells, qsizetype plainCells)
{
    for (qsizetype i = plainCells; i < cells.size(); ++i)
        cells[i] = u'"' + withoutFormulas(cells[i]).replace(u'"', u"\"\""_s) + u'"';
    return cells.join(u',') + u"\r\n"_s;
}

} // namespace mdash
