#include "features/datasources/queries/clickhouse/clickhousesql.h"

#include "base/duration.h"
#include "base/epochtime.h"
#include "base/timeformat.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/protocolbackend.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/sql/sqlmacros.h"
#include "features/datasources/queries/sql/sqlstatements.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// By name. %1 and %2 stand for the arguments.
std::map<std::string, std::string> clickHouseMacros(const TimeRange &range, Millis interval)
{
    const auto seconds = [](TimePoint time) { return "toDateTime(" + epochSecondsText(time) + ')'; };
    const auto millis = [](TimePoint time) { return "fromUnixTimestamp64Milli(" + std::to_string(epochMillisOf(time)) + ')'; };
    const auto date = [](TimePoint time) { return "toDate('" + formatIsoTime(time).substr(0, 10) + "')"; };
    const auto within = [&range](const std::string &column, const auto &write) {
        return column + " >= " + write(range.from) + " AND " + column + " <= " + write(range.to);
    };
    const std::string dateAndTime = '(' + within("%1", date) + ") AND (" + within("%2", seconds) + ')';
    return {
        {"fromTime", seconds(range.from)},
        {"toTime", seconds(range.to)},
        {"fromTime_ms", millis(range.from)},
        {"toTime_ms", millis(range.to)},
        {"timeFrom", "%1 >= " + seconds(range.from)},
        {"timeTo", "%1 <= " + seconds(range.to)},
        {"timeFilter", within("%1", seconds)},
        {"timeFilter_ms", within("%1", millis)},
        {"dateFilter", within("%1", date)},
        {"dateTimeFilter", dateAndTime},
        {"dt", dateAndTime},
        {"timeInterval",
         "toStartOfInterval(toDateTime(%1), INTERVAL " + std::to_string(std::max<qint64>(interval.count() / 1'000, 1)) + " second)"},
        {"timeInterval_ms", "toStartOfInterval(toDateTime64(%1, 3), INTERVAL " + std::to_string(interval.count()) + " millisecond)"},
        {"timeGroup", "toStartOfInterval(toDateTime(%1), INTERVAL %2 second)"},
    };
}

Result<std::string> clickHouseMacro(const std::map<std::string, std::string> &macros, const std::string &name,
                                    std::vector<std::string> arguments)
{
    if (!macros.contains(name))
        return fail(ErrorCode::InvalidInput, userText("sql.unknownMacro", u"unknown macro \"__%1\""_s, name));
    const QString pattern = fromUtf8(macros.at(name));
    const int expected = int{pattern.contains("%1"_L1)} + int{pattern.contains("%2"_L1)};
    if (const auto given = std::ssize(arguments) - std::ranges::count(arguments, ""); given != expected)
        return fail(ErrorCode::InvalidInput,
                    userText("sql.macroArguments", u"macro __%1: expected %2 arguments, got %3"_s, name, expected, given));
    if (name == "timeGroup") {
        const Millis step = parseDuration(trimmed(arguments[1], "'\"")).value_or(Millis(0));
        if (step < Millis(500))
            return fail(ErrorCode::InvalidInput,
                        userText("sql.invalidInterval", u"error parsing interval %1: expected a duration such as 5m"_s, arguments[1]));
        arguments[1] = std::to_string((step.count() + 500) / 1'000);
    }
    return fillPattern(pattern, {fromUtf8(arguments[0]), fromUtf8(arguments[1])}).toStdString();
}

Result<void> checkClickHouseReads(const std::string &sql)
{
    // The server also takes typographic quotes and `$tag$` for strings. A query with those in its code could hide a keyword from us.
    static const QRegularExpression writes(
        uR"(^[\s(]*+(?!(select|with|from|show|desc|describe|explain|exists)\b)\S+|\binsert\W+into\b|\binto\W+outfile\b|\bparallel\W+with\b|;\s*+[^\s;]+|[\x{2018}\x{201c}])"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression dollars(uR"(\$\w*\$)"_s),
        keyword(uR"(\b(insert|parallel)\b)"_s, QRegularExpression::CaseInsensitiveOption);
    const QString code = fromUtf8(sqlCodeOf(sql, SqlDialect::ClickHouse));
    for (const auto &match : {writes.match(code), keyword.match(code.contains(dollars) ? fromUtf8(sql) : QString())}) {
        if (match.hasMatch())
            TRY(checkKnownSqlVerb(match.captured().trimmed().toStdString()));
        if (match.hasMatch() || !match.isValid())
            return fail(ErrorCode::Forbidden,
                        userText("clickhouse.readOnly",
                                 u"This data source is read-only: expected one statement such as SELECT, got \"%1\""_s,
                                 match.captured().simplified().left(40)));
    }
    if (constexpr std::string_view setting = "date_time_output_format";
        sqlCodeOf(sql, SqlDialect::ClickHouse).find(setting) != std::string::npos)
        return fail(ErrorCode::InvalidInput,
                    userText("infinity.reservedName", u"A query must not set the header or parameter \"%1\""_s, setting));
    return {};
}

} // namespace

Result<std::string> clickHouseStatement(std::string_view sql, const TimeRange &range, Millis interval)
{
    MacroValues amounts; // only digits and letters, so they are safe inside strings too
    addBuiltInMacro(amounts, "interval", formatInterval(interval));
    addBuiltInMacro(amounts, "interval_ms", std::to_string(interval.count()));
    addBuiltInMacro(amounts, "interval_s", std::to_string(std::max<qint64>(interval.count() / 1'000, 1)));
    const SqlMacroContext context{.dialect = SqlDialect::ClickHouse,
                                  .ownMacros = std::bind_front(clickHouseMacro, clickHouseMacros(range, interval))};
    ExpandedSql expanded = TRY(expandSqlMacros(withMacros(sql, amounts), context));
    TRY(checkClickHouseReads(expanded.text));
    return std::move(expanded.text);
}

} // namespace mdash
