#include "features/alerting/templates/templatefunctions.h"

#include "base/json.h"
#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatepattern.h"

#include <QUrl>

namespace mdash::tmpl {

namespace {

/// As Go's Sprint, which puts a space between two values that are no texts, or as Sprintln.
std::string allPrinted(const Call &call, bool isSpaced = false)
{
    std::string text;
    for (std::size_t i = 0; i < call.values.size(); ++i) {
        if (i > 0 && (isSpaced || (!call.at(i - 1).as<std::string>() && !call.at(i).as<std::string>())))
            text += ' ';
        text += call.text(i);
    }
    return text;
}

Value printedByFormat(const Call &call)
{
    const std::string format = call.text(0);
    const auto uses = 1 + static_cast<std::size_t>(std::ranges::count(format, '[')); // %[1]s takes a value again
    for (const Value &value : call.values.subspan(1))
        call.run.spendBytes(uses * value.weight());
    return {formatted(format, call.values.subspan(1), call.run.options().printing)};
}

std::string escapedQuery(std::string_view text)
{
    std::string escaped = percentEncode(text, " ");
    std::ranges::replace(escaped, ' ', '+');
    return escaped;
}

Value unescapedQuery(const Call &call)
{
    return {QByteArray::fromPercentEncoding(QByteArray::fromStdString(call.text(0)).replace('+', ' ')).toStdString()};
}

Value escapedScript(const Call &call)
{
    std::string out;
    for (const char c : allPrinted(call)) {
        if (c == '\\' || c == '\'' || c == '"')
            out += {'\\', c};
        else if (static_cast<unsigned char>(c) < ' ' || c == '<' || c == '>' || c == '&' || c == '=')
            out += "\\u00" + QByteArray(1, c).toHex().toUpper().toStdString();
        else
            out += c;
    }
    return {out};
}

Value titled(const Call &call)
{
    QString text = fromUtf8(call.text(0));
    bool isInWord = false;
    for (QChar &c : text) {
        if (!std::exchange(isInWord, c.isLetterOrNumber() || c == u'_'))
            c = c.toTitleCase();
    }
    return {text.toStdString()};
}

/// Where the colon before the port is; the size of @p address if it has none.
std::size_t portPlace(std::string_view address)
{
    const std::size_t colon = address.rfind(':');
    if (colon == std::string_view::npos)
        return address.size();
    const bool isPort = address.starts_with('[') ? address[colon - 1] == ']' : address.find(':') == colon;
    return isPort ? colon : address.size();
}

Value withoutPort(const Call &call)
{
    const std::string address = call.text(0);
    const std::size_t port = portPlace(address);
    return {port == address.size() ? address : std::string(trimmed(std::string_view(address).substr(0, port), "[]"))};
}

Value withoutDomain(const Call &call)
{
    const std::string address = call.text(0), host = address.substr(0, portPlace(address));
    const bool isNumeric = host.find(':') != std::string::npos || host.find_first_not_of("0123456789.") == std::string::npos;
    return {isNumeric ? address : host.substr(0, host.find('.')) + address.substr(host.size())};
}

/// Of an expression as Prometheus links it, or of `{"expr": …, "datasource": …}` as Grafana does.
Value queryLink(const Call &call)
{
    const bool isTable = call.name == "tableLink";
    const std::string query = call.text(0);
    const auto document = JsonDocument::parse(query);
    if (!document || !document->root().isObject())
        return {"/graph?g0.expr=" + escapedQuery(query) + (isTable ? "&g0.tab=1" : "&g0.tab=0")};
    const std::string_view source = document->root()["datasource"].string();
    std::string state;
    JsonWriter json(state);
    json.beginObject().member("datasource", source).key("queries").beginArray().beginObject().member("datasource", source);
    json.member("expr", document->root()["expr"].string()).member("instant", isTable).member("range", !isTable).member("refId", "A");
    json.endObject().endArray().rawMember("range", R"({"from":"now-1h","to":"now"})").endObject();
    return {"/explore?left=" + escapedQuery(state)};
}

constexpr Function textTable[] = {
    {"print", 0, Function::any, [](const Call &call) { return Value{allPrinted(call)}; }},
    {"println", 0, Function::any, [](const Call &call) { return Value{allPrinted(call, true) + '\n'}; }},
    {"printf", 1, Function::any, printedByFormat},
    {"html", 0, Function::any,
     [](const Call &call) {
         return Value{escapedHtml(allPrinted(call)), true};
     }},
    {"js", 0, Function::any, escapedScript},
    {"urlquery", 0, Function::any, [](const Call &call) { return Value{escapedQuery(allPrinted(call))}; }},
    {"urlQueryEscape", 1, 1, [](const Call &call) { return Value{escapedQuery(call.text(0))}; }},
    {"urlUnescape", 1, 1, unescapedQuery},
    {"safeHtml", 1, 1,
     [](const Call &call) {
         return Value{call.text(0), true};
     }},
    {"safeUrl", 1, 1, [](const Call &call) { return Value{call.text(0)}; }},
    {"toUpper", 1, 1, [](const Call &call) { return Value{fromUtf8(call.text(0)).toUpper().toStdString()}; }},
    {"toLower", 1, 1, [](const Call &call) { return Value{fromUtf8(call.text(0)).toLower().toStdString()}; }},
    {"title", 1, 1, titled},
    {"trimSpace", 1, 1, [](const Call &call) { return Value{fromUtf8(call.text(0)).trimmed().toStdString()}; }},
    {"match", 2, 2, [](const Call &call) { return Value{Pattern(call, 0).matches(call.text(1))}; }},
    {"reReplaceAll", 3, 3, [](const Call &call) { return Value{Pattern(call, 0).replaced(call.text(2), call.text(1))}; }},
    {"stripPort", 1, 1, withoutPort},
    {"stripDomain", 1, 1, withoutDomain},
    {"graphLink", 1, 1, queryLink},
    {"tableLink", 1, 1, queryLink},
    {"externalURL", 0, 0, [](const Call &call) { return Value{std::string(call.run.options().rootUrl)}; }},
    {"pathPrefix", 0, 0, [](const Call &call) { return Value{QUrl(fromUtf8(call.run.options().rootUrl)).path().toStdString()}; }},
};

} // namespace

std::string escapedHtml(std::string_view text)
{
    std::string out;
    for (const char c : text) {
        switch (c) {
        case '<': out += "&lt;"; break;
        case '>': out += "&gt;"; break;
        case '&': out += "&amp;"; break;
        case '"': out += "&#34;"; break;
        case '\'': out += "&#39;"; break;
        default: out += c;
        }
    }
    return out;
}

std::span<const Function> textFunctions()
{
    return textTable;
}

} // namespace mdash::tmpl
