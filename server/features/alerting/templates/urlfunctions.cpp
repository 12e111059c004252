#include "features/alerting/templates/templatefunctions.h"

#include "base/json.h"
#include "base/percentencoding.h"
#include "base/utf8.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

std::string escapedQuery(std::string_view text)
{
    std::string escaped = percentEncode(text, " ");
    std::ranges::replace(escaped, ' ', '+');
    return escaped;
}

std::string unescapedQuery(const std::string &text)
{
    return QByteArray::fromPercentEncoding(QByteArray::fromStdString(text).replace('+', ' ')).toStdString();
}

/// The position of the colon before the port, or the length of the string if there is no port.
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

/// Accepts an expression, as in Prometheus, or `{"expr": …, "datasource": …}`, as in Grafana.
Value queryLink(const Call &call)
{
    const bool isTable = call.name == "tableLink";
    const std::string query = call.text(0);
    const auto document = JsonDocument::parse(query);
    if (!document || !document->root().isObject())
        return marked({"/graph?g0.expr=" + escapedQuery(query) + (isTable ? "&g0.tab=1" : "&g0.tab=0")}, Origin::UrlEncoded);
    const std::string_view source = document->root()["datasource"].string();
    std::string state;
    JsonWriter json(state);
    json.beginObject().member("datasource", source).key("queries").beginArray().beginObject().member("datasource", source);
    json.member("expr", document->root()["expr"].string()).member("instant", isTable).member("range", !isTable).member("refId", "A");
    json.endObject().endArray().rawMember("range", R"({"from":"now-1h","to":"now"})").endObject();
    return marked({"/explore?left=" + escapedQuery(state)}, Origin::UrlEncoded);
}

/// The arguments are the root URL, the UID of a Prometheus data source, from, to and an expression.
Value exploreUrl(const Call &call)
{
    std::string state;
    JsonWriter json(state);
    const auto argument = [&](std::size_t position) { return repairedUtf8(call.text(position)); };
    json.beginObject().key("range").beginObject().member("from", argument(2)).member("to", argument(3)).endObject();
    json.key("queries").beginArray().beginObject().key("datasource").beginObject().member("type", "prometheus");
    if (!argument(1).empty())
        json.member("uid", argument(1));
    json.endObject().member("expr", argument(4)).member("instant", false).member("range", true).member("refId", "A");
    json.endObject().endArray().endObject();
    return {call.text(0) + "/explore?left=" + escapedQuery(state)};
}

Value queryOfGeneratorUrl(const Call &call)
{
    constexpr std::string_view parameter = "&g0.expr=";
    std::string url = call.text(0);
    const std::size_t mark = url.find('?');
    const std::size_t found = mark == std::string::npos ? mark : url.replace(mark, 1, "&").find(parameter, mark);
    if (found == std::string::npos)
        call.reject(userText("expected.graphUrl", u"a URL with the parameter g0.expr"_s), u'"' + fromUtf8(call.text(0)) + u'"');
    const std::size_t begin = found + parameter.size();
    return {unescapedQuery(url.substr(begin, url.find_first_of("&#", begin) - begin))};
}

Value pathOfRoot(const Call &call)
{
    return marked({QUrl(fromUtf8(call.run.options().rootUrl)).path().toStdString()}, Origin::Author);
}

constexpr Function urlTable[] = {
    {"urlquery", 0, Function::any, [](const Call &call) { return marked({escapedQuery(allPrinted(call).bytes())}, Origin::UrlEncoded); }},
    {"urlQueryEscape", 1, 1, [](const Call &call) { return marked({escapedQuery(call.text(0))}, Origin::UrlEncoded); }},
    {"urlUnescape", 1, 1, [](const Call &call) { return Value{unescapedQuery(call.text(0))}; }},
    {"stripPort", 1, 1, withoutPort},
    {"stripDomain", 1, 1, withoutDomain},
    {"graphLink", 1, 1, queryLink},
    {"tableLink", 1, 1, queryLink},
    {"externalURL", 0, 0, [](const Call &call) { return Value{std::string(call.run.options().rootUrl)}; }},
    {"pathPrefix", 0, 0, pathOfRoot},
    {"grafanaExploreURL", 5, 5, exploreUrl},
    {"queryFromGeneratorURL", 1, 1, queryOfGeneratorUrl},
};

} // namespace

std::span<const Function> urlFunctions()
{
    return urlTable;
}

} // namespace mdash::tmpl
