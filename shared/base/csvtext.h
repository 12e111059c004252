#pragma once

#include <QString>

namespace mdash {

/// @p text with an apostrophe wherever a spreadsheet would start a formula: at its start, and after a semicolon, tab or line break, at
/// which some spreadsheets split a cell despite its quotes. Negative numbers stay as they are.
[[nodiscard]] QString withoutFormulas(QString text);
/// The opposite of withoutFormulas().
[[nodiscard]] QString withFormulasAgain(QString text);
/// One quoted cell of CSV (RFC 4180), without formulas.
[[nodiscard]] QString csvCell(const QString &text);

} // namespace mdash
