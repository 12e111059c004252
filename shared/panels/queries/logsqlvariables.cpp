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

std::string logsQlStrings(const ScopeValue &value, const char *separator = ",")
{
    if (isLogsQlWildcard(value))
        return "*";
    std::string list;
    for (const std::string &each : value.values)
        list.append(list.empty() ? "" : separator).append(value.verbatim && value.trusted ? each : doubleQuoted(each));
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

/// Words, prefixes, AND, OR and NOT keep their meaning, but stay together. Nothing for any other syntax.
std::optional<std::string> typedLogsQlSearch(const std::string &text)
{
    static const QRegularExpression syntax(uR"(["'`():|{}#]|\*\S|(^|\s)[-!~=<>])"_s),
        keyword(uR"(^(and|or|not|\*)$)"_s, QRegularExpression::CaseInsensitiveOption);
    if (fromUtf8(text).contains(syntax))
        return std::nullopt;
    QStringList words = fromUtf8(text).simplified().split(u' ', Qt::SkipEmptyParts);
    for (QString &word : words) {
        if (const bool isPrefix = word.endsWith(u'*'); words.size() == 1 ? word != u'*' : !word.contains(keyword))
            word = fromUtf8(doubleQuoted(word.chopped(isPrefix ? 1 : 0).toStdString()) + (isPrefix ? "*" : ""));
    }
    return words.size() > 1 ? '(' + words.join(u' ').toStdString() + ')' : words.value(0, u"*"_s).toStdString();
}

bool startsLogsQlToken(const VariableSite &site)
{
    return site.before.empty() || std::string_view(" \t\r\n(:=!<>").find(site.before.back()) != std::string_view::npos;
}

/// After a pipe, or before an operator, a string would name a field.
std::optional<std::string> typedLogsQlValue(const VariableSite &site)
{
    static const QRegularExpression inFilter(uR"(([:=<>][\s!(]*|\w\(\s*)\z)"_s);
    const std::string text = site.formatted("csv");
    const bool isAfterOperator = trimmed(site.before).ends_with(':') || trimmed(site.before).ends_with('=');
    if (!startsLogsQlToken(site) || trimmed(site.after).find_first_of(":=") == 0 || site.value.values.size() != 1)
        return std::nullopt;
    if (isAmount(text))
        return text;
    if (site.isAfterPipe && !isAfterOperator)
        return std::nullopt;
    if (site.value.multi || site.value.isQueried)
        return doubleQuoted(text);
    if (!logsQlEnding(site, inFilter).hasMatch())
        return typedLogsQlSearch(text);
    return text.ends_with('*') ? std::nullopt : std::optional(doubleQuoted(text));
}

/// Removes the quotes of a string that holds nothing but the variable.
bool dropLogsQlQuotes(const VariableSite &site)
{
    if (site.quote == 0 || !site.before.ends_with(site.quote) || site.before.ends_with(std::string{'\\', site.quote}) ||
        !site.after.starts_with(site.quote))
        return false;
    site.before.pop_back();
    site.after.remove_prefix(1);
    return true;
}

/// Several values outside a list. Inside a longer string or word they have no meaning.
std::optional<std::string> logsQlAlternatives(const VariableSite &site)
{
    const bool wasQuoted = dropLogsQlQuotes(site);
    if ((site.quote != 0 && !wasQuoted) || !startsLogsQlToken(site) || (site.isAfterPipe && !site.value.trusted))
        return std::nullopt;
    const bool areFilters = !wasQuoted && site.value.trusted && !site.value.isQueried;
    return '(' + (areFilters ? site.formatted("join: OR ") : logsQlStrings(site.value, " OR ")) + ')';
}

std::optional<std::string> writeLogsQlVariable(const VariableSite &site)
{
    static const QRegularExpression inPattern(uR"(~\s*(["'`](?:[^"'`\\]|\\.)*)?\z)"_s), plainWord(uR"(^(\w[\w.-]*|\*)?\z)"_s),
        inList(uR"re((?:(\b(?:not_)?in)|\bcontains_a(?:ny|ll)|_common_case)\s*\((?:\s*(?:"(?:[^"\\]|\\.)*"|[\w.-]+)\s*,)*\s*["'`]?\z)re"_s);
    const ScopeValue &value = site.value;
    if (site.reference.format.empty()) {
        const bool isSet = value.isList || value.all || isLogsQlWildcard(value);
        if (auto filter = isSet ? asLogsQlSetFilter(site) : std::nullopt)
            return filter;
        if (logsQlEnding(site, inPattern).hasMatch())
            return site.quote == 0 ? doubleQuoted(logsQlPattern(site)) : site.inString(logsQlPattern(site));
        const QRegularExpressionMatch list = logsQlEnding(site, inList);
        if (list.hasMatch() && (isSet || list.hasCaptured(1)) && (site.quote == 0 || dropLogsQlQuotes(site)))
            return logsQlStrings(value);
        if (value.values.size() > 1)
            return logsQlAlternatives(site);
        if (value.isQueried && value.trusted && site.quote == 0 && startsLogsQlToken(site) &&
            !fromUtf8(site.formatted("csv")).contains(plainWord))
            return logsQlStrings(value);
    }
    if (site.quote != 0)
        return site.inString(site.formatted("csv"));
    return value.trusted ? site.formatted("csv") : typedLogsQlValue(site);
}

} // namespace

Result<std::string> interpolateLogsQl(std::string_view text, const Scope &scope)
{
    return writeVariables(text, scope, "\"'`#", writeLogsQlVariable);
}

} // namespace mdash
