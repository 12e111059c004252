#pragma once

#include "base/timerange.h"
#include "panels/queries/sqlscanner.h"

#include <optional>

namespace mdash {

/// What stands where a series has no row: the third argument of `$__timeGroup`.
struct SqlFill
{
    Millis step{0}; // 0: no rows are added
    bool repeatsPrevious = false;
    std::optional<double> value{};
};

struct SqlMacroContext
{
    SqlFlavour flavour = SqlFlavour::Postgres;
    TimeRange range{};
    bool isTimescale = false;
};

struct ExpandedSql
{
    std::string text;
    SqlFill fill;
};

/// Replaces `$__timeFilter(…)` and its like; also in `$$…$$`, but not in other strings, where a viewer may have typed
/// them, nor in comments.
/// Fails with InvalidInput "interpolation failed: …".
[[nodiscard]] Result<ExpandedSql> expandSqlMacros(std::string_view sql, const SqlMacroContext &context);

} // namespace mdash
