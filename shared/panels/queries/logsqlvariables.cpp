#include "panels/queries/logsqlvariables.h"

#include "base/utf8.h"
#include "panels/queries/querylexer.h"
#include "panels/queries/variablesite.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Matches the end of what has been written. Positions count bytes.
QRegularExpressionMatch logsQlEnding(const VariableSite &site, const QRegularExpression &pattern)
{
    const std::size_t length = std::min<std::size_t>(site.before.size(), 256);
    return pattern.match(QString::fromLatin1(site.before.data() + site.before.size() - length, static_cast<qsizetype>(length)));
}

bool isLogsQlWildcard(const ScopeValue &value)
{
    return value.trusted && value.values.size() == 1 && (value.values.front() == "*" || value.values.front() == ".*");
}

std::string logsQlStrings(const ScopeValue &value)
{
    if (isLogsQlWildcard(value))
        return "*";
    std::string list;
    for (const std::string &each : value.values)
        list.append(list.empty() ? "" : ",").append(value.verbatim && value.trusted ? each : doubleQuoted(each));
    return list;
}

/// Replaces the operator before the variable, and quotes around it. Nothing if it is not the whole value of a filter.
std::optional<std::string> asLogsQlSetFilter(const VariableSite &site)
{
    static const QRegularExpression filter(uR"re(("[^"]*"|[^\s"|(){},:!=<>~]+) *(:!=|:!|:=|:|!=|=) *("?)\z)re"_s);
    const QRegularExpressionMatch match = logsQlEnding(site, filter);
    const bool isQuoted = match.capturedLength(3) > 0;
    const bool endsHere = isQuoted ? site.after.starts_with('"') : site.after.empty() || site.after.find_first_of(" |}),\r\n\t") == 0;
    if (!match.hasMatch() || !endsHere || site.quote != (isQuoted ? '"' : '\0'))
        return std::nullopt;
    site.before.resize(site.before.size() - static_cast<std::size_t>(match.capturedLength()));
    site.after.remove_prefix(isQuoted ? 1 : 0);
    const std::string field = match.captured(1).toLatin1().toStdString(), list = '(' + logsQlStrings(site.value) + ')';
    const bool isNegated = match.captured(2).contains(u'!');
    if (match.captured(2).startsWith(u':'))
        return (isNegated ? "!" : "") + field + ":in" + list;
    return field + (isNegated ? " not_in" : " in") + list;
}

std::string logsQlPattern(const VariableSite &site)
{
    if (isLogsQlWildcard(site.value))
        return ".*";
    const bool isLiteral = !site.value.trusted && site.value.multi;
    const std::string text = site.formatted(isLiteral ? "regex" : "pipe");
    return site.value.verbatim || text.empty() ? text : '(' + text + ')';
}

/// After a pipe, or before an operator, a string would name a field.
std::optional<std::string> typedLogsQlValue(const VariableSite &site)
{
    const std::string text = site.formatted("csv");
    const bool isAfterOperator = trimmed(site.before).ends_with(':') || trimmed(site.before).ends_with('=');
    const bool standsAlone = site.before.empty() || std::string_view(" \t\r\n(:=!<>").find(site.before.back()) != std::string_view::npos;
    if (!standsAlone || trimmed(site.after).find_first_of(":=") == 0 || site.value.values.size() != 1)
        return std::nullopt;
    if (isAmount(text))
        return text;
    return isAfterOperator || !site.isAfterPipe ? std::optional(doubleQuoted(text)) : std::nullopt;
}

std::optional<std::string> writeLogsQlVariable(const VariableSite &site)
{
    static const QRegularExpression inPattern(uR"(~\s*(["'`](?:[^"'`\\]|\\.)*)?\z)"_s), inList(uR"(in\s*\(\s*("?)\z)"_s);
    const ScopeValue &value = site.value;
    if (site.reference.format.empty()) {
        const bool isSet = value.isList || value.all || isLogsQlWildcard(value);
        if (auto filter = isSet ? asLogsQlSetFilter(site) : std::nullopt)
            return filter;
        if (logsQlEnding(site, inPattern).hasMatch())
            return site.quote == 0 ? doubleQuoted(logsQlPattern(site)) : site.inString(logsQlPattern(site));
        const QRegularExpressionMatch list = logsQlEnding(site, inList);
        const bool dropsQuotes = site.quote == '"' && list.capturedLength(1) > 0 && site.after.starts_with('"');
        if (dropsQuotes) {
            site.before.pop_back();
            site.after.remove_prefix(1);
        }
        if (dropsQuotes || (list.hasMatch() && site.quote == 0))
            return logsQlStrings(value);
    }
    if (site.quote != 0)
        return site.inString(site.formatted("join: OR "));
    return value.trusted ? site.formatted("join: OR ") : typedLogsQlValue(site);
}

} // namespace

Result<std::string> interpolateLogsQl(std::string_view text, const Scope &scope)
{
    return writeVariables(text, scope, "\"'`#", writeLogsQlVariable);
}

} // namespace mdash
