#include "features/datasources/queries/traces/tempo/traceqlbuilder.h"

#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/queries/variablesite.h"
#include "panels/variables/interpolateformats.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// A value that is not declared as a string stays as it is, so it must be one token.
std::string traceQlValue(const JsonValue &value, bool isString, ModelReader &reader)
{
    static const QRegularExpression token(
        uR"(^(-?\d[\w.µ]*|true|false|nil|ok|error|unset|unspecified|internal|server|client|producer|consumer|"([^"\\]|\\.)*+")\z)"_s);
    const std::string text = reader.text("filters.value", value);
    return !isString && fromUtf8(text).contains(token) ? text : doubleQuoted(text);
}

std::string traceQlCondition(const JsonValue &filter, bool isOfTraceDuration, ModelReader &reader)
{
    const std::string tag = reader.text("filters.tag", filter["tag"]);
    const std::vector<JsonValue> values = filter["value"].isArray() ? filter["value"].elements() : std::vector{filter["value"]};
    const std::string operation(reader.choice("filters.operator", filter["operator"], {"=", "!=", ">", ">=", "<", "<=", "=~", "!~"}));
    if (tag.empty() || operation.empty() || values.empty() || textSetting(filter["value"]).empty())
        return {}; // as the editor leaves an unused one
    const std::string start =
        scopedTraceQlTag(filter["scope"].string(), tag == "duration" && isOfTraceDuration ? "traceDuration" : tag) + operation;
    const bool isPattern = operation.ends_with('~') && values.size() > 1;
    std::string text;
    for (const JsonValue &value : values) {
        text += text.empty() ? "" : isPattern ? "|" : operation == "!=" ? " && " : " || ";
        text += isPattern ? escaped(textSetting(value), filter["isCustomValue"].boolean() ? "" : "\\^$*+?.()|[]{}", "\\")
                          : start + traceQlValue(value, filter["valueType"].string() == "string", reader);
    }
    return isPattern ? start + doubleQuoted(text) : values.size() > 1 ? '(' + text + ')' : text;
}

std::string traceQlSelector(QStringList conditions)
{
    conditions.removeAll(QString());
    return '{' + conditions.join(" && "_L1).toStdString() + '}';
}

} // namespace

std::string scopedTraceQlTag(std::string_view scope, const std::string &tag)
{
    static const QRegularExpression intrinsic(
        uR"(^(duration|kind|name|rootName|rootServiceName|status|statusMessage|traceDuration|(event|instrumentation|link|span|trace):\w+)$)"_s);
    constexpr std::string_view scopes[] = {"event", "instrumentation", "link", "resource", "span"};
    if (fromUtf8(tag).contains(intrinsic))
        return tag;
    return std::string(std::ranges::count(scopes, scope) > 0 ? scope : "") + '.' + tag;
}

std::string traceQlOfFilters(const JsonValue &filters, ModelReader &reader)
{
    const bool isOfTraceDuration = std::ranges::any_of(filters.elements(), [](const JsonValue &filter) {
        return filter["id"].string() == "duration-type" && filter["value"].string() == "trace";
    });
    QStringList conditions;
    for (const JsonValue &filter : filters.elements())
        conditions.append(fromUtf8(traceQlCondition(filter, isOfTraceDuration, reader)));
    return traceQlSelector(conditions);
}

std::string traceQlOfNativeSearch(const JsonValue &model, ModelReader &reader)
{
    static const QRegularExpression pair(uR"((?:"(?:[^"\\]|\\.)*+"|\S)++)"_s);
    constexpr std::pair<std::string_view, const char *> members[] = {{"spanName", "name="},
                                                                     {"serviceName", "resource.service.name="},
                                                                     {"minDuration", "traceDuration>"},
                                                                     {"maxDuration", "traceDuration<"}};
    QStringList conditions;
    for (const auto &[name, start] : members) {
        if (!textSetting(model[name]).empty())
            conditions.append(fromUtf8(start + traceQlValue(model[name], name.ends_with("Name"), reader)));
    }
    const QString search = fromUtf8(reader.text("search", model["search"]));
    for (const QRegularExpressionMatch &match : pair.globalMatch(search))
        conditions.append(fromUtf8(scopedTraceQlTag({}, match.captured().section(u'=', 0, 0).toStdString())) + u'=' +
                          match.captured().section(u'=', 1));
    return traceQlSelector(conditions);
}

} // namespace mdash
