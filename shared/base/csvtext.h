#pragma once

#include <QStringList>

namespace mdash {

/// Returns @p text with an apostrophe wherever a spreadsheet would start a formula. That is at the start, and after a semicolon, tab or
/// line break, where some spreadsheets split a cell despite its quotes. Negative numbers are unchanged.
[[nodiscard]] QString withoutFormulas(QString text);
/// The inverse of withoutFormulas().
[[nodiscard]] QString withFormulasAgain(QString text);
/// One row of CSV (RFC 4180), with its CR LF. Cells are quoted and pass withoutFormulas(), except for the first @p plainCells, which must
/// be numbers, timestamps or fixed names. base/csvrow.h reads rows.
[[nodiscard]] QString csvRowText(QStringList cells, qsizetype plainCells = 0);

} // namespace mdash
