#pragma once

#include "base/error.h"

#include <QStringList>

#include <vector>

namespace mdash::console {

struct CsvLine
{
    int number = 0; // where it begins in the file, from 1
    QStringList cells; // without the spaces around them
};

/// The lines of @p text that are not empty. Fails with a sentence if a quotation mark is never closed.
[[nodiscard]] Result<std::vector<CsvLine>> csvLinesOf(QStringView text, QChar separator);

/// One line with its end. An apostrophe keeps spreadsheets from taking a cell for a formula; csvLinesOf() takes it off.
[[nodiscard]] QString csvLineText(const QStringList &cells);

} // namespace mdash::console
