#include "panels/variables/interpolateformats.h"

#include "base/json.h"
#include "base/percentencoding.h"
#include "base/timeformat.h"

#include <array>
#include <charconv>

namespace mdash {
namespace {

template<class Write>
std::string joined(const std::vector<std::string> &values, std::string_view separator, Write write)
{
    std::string out;
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (i > 0)
            out += separator;
        out += write(values[i]);
    }
    return out;
}

std::string asIs(const std::string &value)
{
    return value;
}

std::string joined(const std::vector<std::string> &values, std::string_view separator)
{
    return joined(values, separator, asIs);
}

std::string glob(const ScopeValue &value)
{
    return value.values.size() > 1 ? "{" + joined(value.values, ",") + "}" : joined(value.values, ",");
}

std::string regexEscaped(const std::string &text)
{
    return escaped(text, "\\^$*+?.()|[]{}/", "\\");
}

std::string regex(const ScopeValue &value)
{
    return value.values.size() == 1 ? regexEscaped(value.values.front()) : "(" + joined(value.values, "|", regexEscaped) + ")";
}

bool isOneString(const ScopeValue &value)
{
    return value.values.size() == 1 && (!value.isList || value.verbatim);
}

/// A list in braces, even one of a single value.
std::string listInBraces(const ScopeValue &value)
{
    return isOneString(value) ? value.values.front() : "{" + joined(value.values, ",") + "}";
}

/// A number keeps its sign, unless a viewer typed it: before a term, a minus is an operator.
std::string luceneTerm(const std::string &text, bool isTrusted)
{
    bool isNumber = false;
    QByteArray::fromStdString(text).toDouble(&isNumber);
    return isNumber && isTrusted ? text : luceneEscaped(text);
}

std::string lucene(const ScopeValue &value)
{
    if (value.values.empty())
        return "__empty__";
    if (isOneString(value))
        return luceneTerm(value.values.front(), value.trusted);
    return "(" + joined(value.values, " OR ", [&](const std::string &one) { return '"' + luceneTerm(one, value.trusted) + '"'; }) + ")";
}

std::string quoted(const ScopeValue &value, char quote, std::string_view before)
{
    return joined(value.values, ",", [&](const std::string &one) {
        return quote + escaped(one, std::string_view(&quote, 1), before) + quote;
    });
}

std::string sqlStrings(const ScopeValue &value)
{
    return joined(value.values, ",", [](const std::string &one) { return '\'' + escaped(escaped(one, "'", "'"), "\"", "\\") + '\''; });
}

std::string json(const ScopeValue &value)
{
    if (isOneString(value))
        return value.values.front();
    std::string out;
    JsonWriter writer(out);
    writer.beginArray();
    for (const auto &one : value.values)
        writer.value(one);
    writer.endArray();
    return out;
}

std::string distributed(std::string_view name, const ScopeValue &value)
{
    const std::string separator = "," + std::string(name) + "=";
    return joined(value.values, separator);
}

std::string repeatedParameter(std::string_view name, const std::vector<std::string> &values, std::string_view prefix = {})
{
    return joined(values, "&",
                  [&](const std::string &one) { return percentEncode(name) + "=" + percentEncode(prefix) + percentEncode(one); });
}

/// `var-job=api&var-job=web`, as the URL of a dashboard has the variable.
std::string queryParameters(std::string_view name, const ScopeValue &value)
{
    const std::string parameter = "var-" + std::string(name);
    if (value.filters && value.values.empty())
        return percentEncode(parameter) + "="; // none, in place of those that the dashboard has
    const std::vector<std::string> word = {value.all ? "$__all" : value.inUrl};
    return repeatedParameter(parameter, word.front().empty() ? value.values : word);
}

/// `job=api&job=web`; @p arguments may name another parameter and a prefix of the values: `p:x-`.
std::string customQueryParameters(std::string_view name, const ScopeValue &value, std::string_view arguments)
{
    const std::string_view parameter = arguments.substr(0, arguments.find(':'));
    const std::string_view rest = arguments.substr(std::min(parameter.size() + 1, arguments.size()));
    return repeatedParameter(parameter.empty() ? name : parameter, value.values, rest.substr(0, rest.find(':')));
}

std::string texts(const ScopeValue &value)
{
    if (value.all && value.texts.size() <= 1)
        return value.texts.empty() ? "All" : value.texts.front();
    return joined(value.texts.empty() ? value.values : value.texts, " + ");
}

std::string htmlEscaped(const std::string &text)
{
    std::string out;
    for (const char c : text) {
        switch (c) {
        case '&': out += "&amp;"; break;
        case '<': out += "&lt;"; break;
        case '>': out += "&gt;"; break;
        case '"': out += "&quot;"; break;
        case '\'': out += "&#39;"; break;
        default: out += c;
        }
    }
    return out;
}

std::string date(const ScopeValue &value, std::string_view pattern, const QTimeZone &zone)
{
    const std::string text = joined(value.values, ",");
    qint64 millis = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), millis).ec != std::errc{})
        return "NaN";
    const TimePoint time{Millis(millis)};
    if (pattern.empty() || pattern == "iso")
        return formatIsoTime(time);
    if (pattern == "ms")
        return std::to_string(millis);
    if (pattern == "seconds")
        return std::to_string((millis + 500) / 1000);
    return formatTimePattern(time, zone, pattern);
}

} // namespace

std::string escaped(std::string_view text, std::string_view special, std::string_view before)
{
    std::string out;
    out.reserve(text.size() + 8);
    for (const char c : text) {
        if (special.find(c) != std::string_view::npos)
            out += before;
        out += c;
    }
    return out;
}

std::string luceneEscaped(std::string_view text)
{
    return escaped(text, "!*+-=<> \t\n\r&|()[]{}^~?:\\/\"", "\\");
}

std::string formatValue(std::string_view name, const ScopeValue &value, std::string_view format, const QTimeZone &zone)
{
    const std::string_view kind = format.substr(0, format.find(':'));
    const std::string_view arguments = kind.size() < format.size() ? format.substr(kind.size() + 1) : std::string_view();
    if (kind == "queryparam")
        return queryParameters(name, value);
    if (kind == "customqueryparam")
        return customQueryParameters(name, value, arguments);
    if (value.filters)
        return {};
    if (value.verbatim && kind != "text" && kind != "percentencode" && kind != "uriencode")
        return joined(value.values, "|");
    if (kind == "csv" || kind == "raw")
        return joined(value.values, ",");
    if (kind == "join")
        return joined(value.values, kind == format ? "," : arguments.substr(0, arguments.find(':')));
    if (kind == "pipe")
        return joined(value.values, "|");
    if (kind == "regex")
        return regex(value);
    if (kind == "lucene")
        return lucene(value);
    if (kind == "singlequote")
        return quoted(value, '\'', "\\");
    if (kind == "doublequote")
        return quoted(value, '"', "\\");
    if (kind == "sqlstring")
        return sqlStrings(value);
    if (kind == "json")
        return json(value);
    if (kind == "distributed")
        return distributed(name, value);
    if (kind == "percentencode")
        return percentEncode(listInBraces(value));
    if (kind == "uriencode")
        return percentEncode(listInBraces(value), ";/?:@&=+$,#");
    if (kind == "html")
        return joined(value.values, ", ", htmlEscaped);
    if (kind == "text")
        return texts(value);
    if (kind == "date")
        return date(value, arguments, zone);
    return glob(value);
}

} // namespace mdash
