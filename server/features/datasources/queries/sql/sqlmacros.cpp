#include "features/queries/sql/sqlmacros.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/timeformat.h"
#include "base/utf8.h"
#include "features/queries/querymodel.h"
#include "frames/numbertext.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

tl::unexpected<Error> macroFailure(const std::string &why)
{
    return fail(ErrorCode::InvalidInput, fromUtf8("interpolation failed: " + why));
}

std::string sqlSeconds(TimePoint time)
{
    return std::to_string(std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count());
}

std::string sqlNanoseconds(TimePoint time)
{
    return std::to_string(epochMillisOf(time)) + "000000";
}

/// As sqlCodeOf(), but `$$…$$` counts as code: it holds the queries of crosstab() and dblink(), and never what a viewer typed.
std::string macroCodeOf(std::string_view sql, SqlFlavour flavour)
{
    std::string code = sqlCodeOf(sql, flavour);
    SqlScanner scanner(flavour);
    for (std::size_t at = 0, begin = 0; at < sql.size(); ++at) {
        const bool wasInside = scanner.place() == SqlScanner::Place::DollarText;
        scanner.take(sql[at]);
        if (!wasInside) {
            begin = at + 1;
        } else if (scanner.place() != SqlScanner::Place::DollarText) {
            const std::size_t length = sql.rfind('$', at - 1) - begin; // up to the closing tag
            code.replace(begin, length, sqlCodeOf(sql.substr(begin, length), flavour));
        }
    }
    return code;
}

class SqlExpansion
{
public:
    SqlExpansion(std::string_view sql, const SqlMacroContext &context)
        : m_sql(sql), m_code(macroCodeOf(sql, context.flavour)), m_context(context), m_isPostgres(context.flavour == SqlFlavour::Postgres)
    {}

    Result<ExpandedSql> run()
    {
        return textUpToEnd(0).map([this](std::string text) { return ExpandedSql{std::move(text), m_fill}; });
    }

private:
    using Arguments = std::vector<std::string>;

    /// To the end of the query, or at a @p depth above 0 to that of an argument, which loses its comments.
    Result<std::string> textUpToEnd(int depth)
    {
        std::string text;
        for (int open = 0; m_at < m_sql.size();) {
            const char c = m_code[m_at];
            if (depth > 0 && open == 0 && (c == ',' || c == ')'))
                break;
            if (m_code.compare(m_at, 3, "$__") == 0) {
                auto written = call(depth + 1);
                if (!written)
                    return written;
                text += *written;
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
            return macroFailure("macro __" + name + " stands within three others");
        Arguments arguments;
        for (char mark = '('; m_code[m_at] == mark; mark = ',') {
            ++m_at;
            auto argument = textUpToEnd(depth);
            if (!argument)
                return argument;
            arguments.emplace_back(trimmed(*argument));
        }
        if (!arguments.empty() && m_code[m_at++] != ')')
            return macroFailure("macro __" + name + " lacks its closing bracket");
        if (m_isPostgres && name == "timeGroup" && m_code[m_at] == ',' && isFirstColumn(m_sql.size() - rest.size() - 3))
            name += "Alias"; // as old dashboards expect
        arguments.resize(3);
        return macro(name, arguments);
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
            return macroFailure("unknown macro \"__" + name + '"');
        if (column.empty())
            return macroFailure("missing time column argument for macro __" + name);
        return text;
    }

    Result<std::string> group(const std::string &name, const Arguments &arguments)
    {
        const std::string &column = arguments[0];
        if (column.empty() || arguments[1].empty())
            return macroFailure("macro __" + name + " needs time column and interval and optional fill value");
        const auto step = parseDuration(trimmed(arguments[1], "'\""));
        if (!step || step->count() == 0)
            return macroFailure("error parsing interval " + arguments[1] + ": expected one like 5m");
        if (const std::string fill = lowered(trimmed(arguments[2], "'\"")); !fill.empty()) {
            m_fill = {*step, fill == "previous", numberInText(fill)};
            if (!m_fill.repeatsPrevious && !m_fill.value && fill != "null")
                return macroFailure("error parsing fill value " + arguments[2] + ": expected NULL, previous or a number");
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
        const bool fits = epochMillisOf(time) >= 0 && epochMillisOf(time) / 1000 <= INT32_MAX; // else FROM_UNIXTIME gives NULL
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
