#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

struct CsvDocument
{
    std::string rows; // a JSON list of objects
    char separator = ',';
    bool mayHaveDecimalCommas = false;
    std::vector<Notice> notices{};
};

/// Reads CSV by a query's `csv_options`. Without a delimiter there, it tries @p separator first. A header that differs from one of
/// @p wantedNames only in spaces or letter case gets that name.
[[nodiscard]] Result<CsvDocument> readCsvTable(std::string_view text, const JsonValue &options, char separator,
                                               const QStringList &wantedNames);

} // namespace mdash
