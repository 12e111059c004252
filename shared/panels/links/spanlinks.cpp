#include "panels/links/spanlinks.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "frames/numbertext.h"
#include "panels/links/linkrule.h"
#include "panels/queries/datasourcelist.h"
#include "panels/queries/labelfilters.h"
#include "panels/queries/variablesite.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

using MappedTags = std::vector<std::pair<std::string, std::string>>; // the span's key, and its name in the target

/// Those of the settings that @p span has. Older settings have `mappedTags`, or plain names.
MappedTags mappedTagsOf(const LinkedSpan &span, const JsonValue &settings, QueryLanguage language)
{
    MappedTags tags;
    for (const JsonValue &tag : settings[settings["mapTagNamesEnabled"].boolean() ? "mappedTags" : "tags"].elements()) {
        const std::string_view key = tag.string(tag["key"].string());
        tags.emplace_back(key, tag["value"].string().empty() ? key : tag["value"].string());
    }
    if (tags.empty()) {
        for (const char *key : {"cluster", "hostname", "namespace", "pod", "service.name", "service.namespace"})
            tags.emplace_back(key, language == QueryLanguage::LogsQl ? key : QByteArray(key).replace('.', '_').toStdString());
    }
    std::erase_if(tags, [&span](const auto &tag) { return !span.tags.contains(tag.first); });
    return tags;
}

/// The values stay variables, so that they are escaped with the rest of the query.
std::string tagConditions(const MappedTags &tags, QueryLanguage language)
{
    const bool isSelector = language != QueryLanguage::Lucene && language != QueryLanguage::LogsQl;
    std::string text;
    for (const auto &[key, name] : tags) {
        text += text.empty() ? "" : isSelector ? ", " : " AND ";
        text += isSelector ? labelInQuery(name) + '=' : name + (language == QueryLanguage::LogsQl ? ":=" : ":");
        text += "\"${__span.tags." + key + "}\"";
    }
    return text;
}

/// Empty if it would select all logs, or the language has no standard query.
std::string standardLogQuery(const JsonValue &settings, const std::string &tags, QueryLanguage language)
{
    const bool isLogQl = language == QueryLanguage::LogQl;
    if (isLogQl ? tags.empty() : language != QueryLanguage::Lucene && language != QueryLanguage::LogsQl)
        return {};
    QString query = fromUtf8(isLogQl ? '{' + tags + '}' : tags);
    for (const auto &[setting, kind] : {std::pair{"filterByTraceID", u"trace"_s}, std::pair{"filterBySpanID", u"span"_s}}) {
        if (!settings[setting].boolean())
            continue;
        const QString id = u"\"${__span.%1Id}\""_s.arg(kind);
        if (isLogQl)
            query +=
                uR"( | label_format log_line_contains_%1_id=`{{ contains %2 __line__ }}` | log_line_contains_%1_id="true" or %1_id=%2)"_s
                    .arg(kind, id);
        else
            query += (query.isEmpty() ? QString() : u" AND "_s) +
                     (language == QueryLanguage::LogsQl ? u"(%1_id:=%2 OR %2)"_s.arg(kind, id) : id);
    }
    return query.toStdString();
}

Result<Millis> spanTimeShift(const JsonValue &settings, const char *name, Millis fallback)
{
    const std::string_view text = trimmed(settings[name].string());
    if (text.empty())
        return fallback;
    const auto shift = parseDuration(trimmed(text, "+-"));
    if (!shift)
        return fail(ErrorCode::InvalidInput, withLabel(name, shift.error().detail));
    return text.starts_with('-') ? -*shift : *shift;
}

Scope scopeOfSpan(const LinkedSpan &span, const Scope *outer)
{
    Scope scope(outer);
    const Labels own{{"__trace.traceId", span.traceId},    {"__span.traceId", span.traceId},
                     {"__span.spanId", span.spanId},       {"__span.name", span.name},
                     {"__span.serviceName", span.service}, {"__span.duration", plainText(span.duration * 1'000)}};
    for (const auto &[name, value] : own)
        scope.set(name, ScopeValue::single(value));
    for (const auto &[key, value] : span.tags) {
        for (const std::string &path : {'.' + key, "[\"" + key + "\"]", "['" + key + "']"})
            scope.set("__span.tags" + path, ScopeValue::single(value));
    }
    return scope;
}

/// With an empty @p query, a link to logs uses the standard one. @p margin is the default of both time shifts.
Result<view::Link> spanLink(const LinkedSpan &span, const JsonValue &settings, QString query, Millis margin, ViewContext context)
{
    const std::string uid(settings["datasourceUid"].string());
    const auto target = context.exploreTargets(uid);
    const QueryLanguage language = queryLanguageOf(target.value_or(ExploreTarget()).type);
    const std::string tags = tagConditions(mappedTagsOf(span, settings, language), language);
    query.replace("${__tags}"_L1, "$__tags"_L1).replace("$__tags"_L1, fromUtf8(tags));
    const std::string text = query.isEmpty() ? standardLogQuery(settings, tags, language) : query.toStdString();
    if (target && text.empty())
        return fail(
            ErrorCode::NotFound,
            userText("links.noSpanTags", u"The span has none of the link's tags: set other tags or a custom query in the data source."_s));
    const Scope scope = scopeOfSpan(span, context.scope);
    for (auto reference = nextReference(text, 0); reference; reference = nextReference(text, reference->end)) {
        if ((reference->name == "__span" || reference->name == "__trace") && !scope.find(reference->name, reference->path))
            return fail(ErrorCode::NotFound, userText("links.noSpanValue", u"The span has no value for %1."_s, reference->path));
    }
    const Millis before = TRY(spanTimeShift(settings, "spanStartTimeShift", -margin));
    const Millis after = TRY(spanTimeShift(settings, "spanEndTimeShift", margin));
    const auto timeOf = [](double millis) { return fromEpochMillis(static_cast<qint64>(std::clamp(millis, 0.0, 8e15))); };
    const TimePoint from = timeOf(span.start) + before;
    // Some servers take whole seconds, and would miss the logs of the last one.
    context.range = {from, std::chrono::ceil<std::chrono::seconds>(std::max(timeOf(span.start + span.duration) + after, from) + Millis(1))};
    return linkToExplore(uid, text, scope, context);
}

} // namespace

view::Links linksOfSpan(const LinkedSpan &span, const JsonValue &jsonData, const ViewContext &context)
{
    view::Links links;
    LinkedSpan named = span;
    named.tags.emplace("service.name", span.service);
    const auto add = [&](const char *kind, const JsonValue &settings, const QString &query, Millis margin, std::string_view title) {
        if (settings["datasourceUid"].string().empty())
            return;
        const auto link = spanLink(named, settings, query, margin, context);
        links.emplace_back(link ? *link : view::Link{.problem = link.error().detail}).field = kind;
        if (!title.empty())
            links.back().text = title;
    };
    const JsonValue logs = jsonData[jsonData["tracesToLogsV2"].isObject() ? "tracesToLogsV2" : "tracesToLogs"],
                    metrics = jsonData["tracesToMetrics"];
    add("logs", logs, logs["customQuery"].boolean() ? logs["query"].text() : QString(), Millis(0), {});
    const QString latency =
        uR"(histogram_quantile(0.5, sum(rate(traces_spanmetrics_latency_bucket{service="${__span.serviceName}"}[5m])) by (le)))"_s;
    for (const JsonValue &each : metrics["queries"].size() > 0 ? metrics["queries"].elements() : std::vector{JsonValue()})
        add("metrics", metrics, each["query"].string().empty() ? latency : each["query"].text(), std::chrono::minutes(2),
            each["name"].string());
    return links;
}

} // namespace mdash
