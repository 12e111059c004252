#pragma once

#include "base/error.h"

#include <QStringList>

#include <vector>

namespace mdash::console {

struct CsvLine
{
    int number = 0; // 1-based line in the file where the record starts
    QStringList cells; // trimmed of surrounding whitespace
};

/// Parses the non-empty records of @p text. Fails with a user-facing message if a quote is never closed.
[[nodiscard]] Result<std::vector<CsvLine>> csvLinesOf(QStringView text, QChar separator);

} // namespace mdash::console
