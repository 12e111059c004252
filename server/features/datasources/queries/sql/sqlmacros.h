#pragma once

#include "base/timerange.h"
#include "panels/queries/sqlscanner.h"

#include <optional>

namespace mdash {

/// How to fill gaps in a series: the third argument of `$__timeGroup`.
struct SqlFill
{
    Millis step{0}; // 0: no rows are added
    bool repeatsPrevious = false;
    std::optional<double> value{};
};

struct SqlMacroContext
{
    SqlDialect dialect = SqlDialect::Postgres;
    TimeRange range{};
    bool isTimescale = false;
    /// Replaces the built-in macros. It gets the name without `$__`, and at least three arguments, of which the missing ones are empty.
    std::function<Result<std::string>(const std::string &, const std::vector<std::string> &)> ownMacros{};
};

struct ExpandedSql
{
    std::string text;
    SqlFill fill;
};

/// Expands `$__timeFilter(…)` and similar macros, including in `$$…$$`. Does not expand them in comments or in other strings, which may
/// contain viewer input. Fails with InvalidInput "interpolation failed: …".
[[nodiscard]] Result<ExpandedSql> expandSqlMacros(std::string_view sql, const SqlMacroContext &context);

} // namespace mdash
