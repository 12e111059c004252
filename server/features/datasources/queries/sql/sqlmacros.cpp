#include "features/datasources/queries/sql/sqlmacros.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/timeformat.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "frames/numbertext.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

tl::unexpected<Error> macroFailure(const UserText &reason)
{
    return fail(ErrorCode::InvalidInput, userText("sql.interpolationFailed", u"interpolation failed: %1"_s, reason));
}

std::string sqlSeconds(TimePoint time)
{
    return std::to_string(std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count());
}

std::string sqlNanoseconds(TimePoint time)
{
    return std::to_string(epochMillisOf(time)) + "000000";
}

/// Like sqlCodeOf(), but treats `$$…$$` as code. It holds the queries of crosstab() and dblink(), and never viewer input.
std::string macroCodeOf(std::string_view sql, SqlDialect dialect)
{
    std::string code = sqlCodeOf(sql, dialect);
    SqlScanner scanner(dialect);
    for (std::size_t at = 0, begin = 0; at < sql.size(); ++at) {
        const bool wasInside = scanner.place() == SqlScanner::Place::DollarText;
        scanner.take(sql[at]);
        if (!wasInside) {
            begin = at + 1;
        } else if (scanner.place() != SqlScanner::Place::DollarText) {
            const std::size_t length = sql.rfind('$', at - 1) - begin; // up to the closing tag
            code.replace(begin, length, sqlCodeOf(sql.substr(begin, length), dialect));
        }
    }
    return code;
}

class SqlExpansion
{
public:
    SqlExpansion(std::string_view sql, const SqlMacroContext &context)
        : m_sql(sql), m_code(macroCodeOf(sql, context.dialect)), m_context(context), m_isPostgres(context.dialect == SqlDialect::Postgres)
    {}

    Result<ExpandedSql> run()
    {
        return textUpToEnd(0).map([this](std::string text) { return ExpandedSql{std::move(text), m_fill}; });
    }

private:
    using Arguments = std::vector<std::string>;

    /// Expands up to the end of the query. If @p depth is above 0, expands up to the end of an argument and strips its comments.
    Result<std::string> textUpToEnd(int depth)
    {
        std::string text;
        for (int open = 0; m_at < m_sql.size();) {
            const char c = m_code[m_at];
            if (depth > 0 && open == 0 && (c == ',' || c == ')'))
                break;
            if (m_code.compare(m_at, 3, "$__") == 0) {
                auto written = TRY(call(depth + 1));
                text += written;
                continue;
            }
            open += c == '(' ? 1 : c == ')' ? -1 : 0;
            text += depth > 0 && c == ' ' ? c : m_sql[m_at];
            ++m_at;
        }
        return text;
    }

    Result<std::string> call(int depth)
    {
        const std::string_view rest = m_sql.substr(m_at + 3);
        std::string name(rest.begin(), std::ranges::find_if_not(rest, isWord));
        m_at += 3 + name.size();
        if (depth > 3)
            return macroFailure(userText("sql.macroNestedTooDeeply", u"macro __%1 is nested inside three other macros"_s, name));
        Arguments arguments;
        for (char mark = '('; m_code[m_at] == mark; mark = ',') {
            ++m_at;
            auto argument = TRY(textUpToEnd(depth));
            arguments.emplace_back(trimmed(argument));
        }
        if (!arguments.empty() && m_code[m_at++] != ')')
            return macroFailure(userText("sql.macroUnclosed", u"macro __%1 is missing its closing parenthesis"_s, name));
        if (m_isPostgres && name == "timeGroup" && m_code[m_at] == ',' && isFirstColumn(m_sql.size() - rest.size() - 3))
            name += "Alias"; // as old dashboards expect
        arguments.resize(3);
        return m_context.ownMacros ? m_context.ownMacros(name, arguments) : macro(name, arguments);
    }

    [[nodiscard]] bool isFirstColumn(std::size_t begin) const
    {
        const std::size_t end = begin == 0 ? 0 : m_code.find_last_not_of(" \t\r\n", begin - 1) + 1;
        return end >= 6 && lowered(m_code.substr(end - 6, 6)) == "select";
    }

    Result<std::string> macro(const std::string &name, const Arguments &arguments)
    {
        const TimePoint from = m_context.range.from, to = m_context.range.to, end = name.ends_with("From") ? from : to;
        if (name == "timeFrom" || name == "timeTo")
            return moment(end);
        if (name == "unixEpochFrom" || name == "unixEpochTo")
            return sqlSeconds(end);
        if (name == "unixEpochNanoFrom" || name == "unixEpochNanoTo")
            return sqlNanoseconds(end);
        if (name == "timeGroup" || name == "unixEpochGroup")
            return group(name, arguments);
        if (name == "timeGroupAlias" || name == "unixEpochGroupAlias")
            return group(name, arguments).map([](const std::string &text) { return text + " AS \"time\""; });

        const std::string &column = arguments[0];
        std::string text;
        if (name == "time" && m_isPostgres)
            text = column + " AS \"time\"";
        else if (name == "time" || name == "timeEpoch")
            text = epochOf(column) + (m_isPostgres ? " as \"time\"" : " as time_sec");
        else if (name == "timeFilter")
            text = column + " BETWEEN " + moment(from) + " AND " + moment(to);
        else if (name == "unixEpochFilter")
            text = column + " >= " + sqlSeconds(from) + " AND " + column + " <= " + sqlSeconds(to);
        else if (name == "unixEpochNanoFilter")
            text = column + " >= " + sqlNanoseconds(from) + " AND " + column + " <= " + sqlNanoseconds(to);
        else
            return macroFailure(userText("sql.unknownMacro", u"unknown macro \"__%1\""_s, name));
        if (column.empty())
            return macroFailure(userText("sql.macroNeedsTimeColumn", u"missing time column argument for macro __%1"_s, name));
        return text;
    }

    Result<std::string> group(const std::string &name, const Arguments &arguments)
    {
        const std::string &column = arguments[0];
        if (column.empty() || arguments[1].empty())
            return macroFailure(
                userText("sql.macroNeedsInterval", u"macro __%1 needs time column and interval and optional fill value"_s, name));
        const auto step = parseDuration(trimmed(arguments[1], "'\""));
        if (!step || step->count() == 0)
            return macroFailure(
                userText("sql.invalidInterval", u"error parsing interval %1: expected a duration such as 5m"_s, arguments[1]));
        if (const std::string fill = lowered(trimmed(arguments[2], "'\"")); !fill.empty()) {
            m_fill = {*step, fill == "previous", numberInText(fill)};
            if (!m_fill.repeatsPrevious && !m_fill.value && fill != "null")
                return macroFailure(
                    userText("sql.invalidFillValue", u"error parsing fill value %1: expected NULL, previous or a number"_s, arguments[2]));
        }
        const double length = static_cast<double>(step->count()) / 1000;
        const std::string seconds = plainText(length);
        const bool isOfTime = name.starts_with("time");
        if (isOfTime && m_context.isTimescale)
            return "time_bucket('" + fixedText(length, 3) + "s'," + column + ')';
        if (m_isPostgres)
            return "floor(" + (isOfTime ? epochOf(column) : '(' + column + ')') + '/' + seconds + ")*" + seconds;
        return (isOfTime ? epochOf(column) : column) + " DIV " + seconds + " * " + seconds;
    }

    [[nodiscard]] std::string epochOf(const std::string &column) const
    {
        return (m_isPostgres ? "extract(epoch from " : "UNIX_TIMESTAMP(") + column + ')';
    }

    [[nodiscard]] std::string moment(TimePoint time) const
    {
        if (m_isPostgres)
            return '\'' + fromUtf8(formatIsoTime(time)).remove(".000"_L1).toStdString() + '\'';
        const bool fits = epochMillisOf(time) >= 0 && epochMillisOf(time) / 1000 <= INT32_MAX; // otherwise FROM_UNIXTIME returns NULL
        return fits ? "FROM_UNIXTIME(" + sqlSeconds(time) + ')' : "DATE_ADD(FROM_UNIXTIME(0), INTERVAL " + sqlSeconds(time) + " SECOND)";
    }

    const std::string_view m_sql;
    const std::string m_code;
    const SqlMacroContext &m_context;
    const bool m_isPostgres;
    std::size_t m_at = 0;
    SqlFill m_fill;
};

} // namespace

Result<ExpandedSql> expandSqlMacros(std::string_view sql, const SqlMacroContext &context)
{
    return SqlExpansion(sql, context).run();
}

} // namespace mdash
