#include "features/datasources/queries/loki/lokitarget.h"

#include "base/duration.h"
#include "base/queryinterval.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// `$__interval` is the query's interval, regardless of its step. `$__auto` is the step, or the whole range in an instant query.
MacroValues lokiMacros(const DataQuery &query, Millis step, bool isInstant)
{
    const qint64 millis = query.range.length().count();
    const std::string seconds = std::to_string((millis + 500) / 1000);
    MacroValues macros;
    addBuiltInMacro(macros, "interval", formatInterval(query.interval));
    addBuiltInMacro(macros, "interval_ms", std::to_string(query.interval.count()));
    addBuiltInMacro(macros, "range", seconds + 's');
    addBuiltInMacro(macros, "range_s", seconds);
    addBuiltInMacro(macros, "range_ms", std::to_string(millis));
    addBuiltInMacro(macros, "auto", isInstant ? seconds + 's' : formatInterval(step));
    addBuiltInMacro(macros, "rate_interval", formatDuration(step));
    addBuiltInMacro(macros, "rate_interval_ms", std::to_string(step.count()));
    return macros;
}

Millis lokiStep(ModelReader &reader, const DataQuery &query, const JsonValue &model)
{
    const auto resolution = static_cast<qint64>(std::clamp(reader.number("resolution", model["resolution"]).value_or(1), 1.0, 100.0));
    const std::string given = withMacros(reader.text("step", model["step"]), lokiMacros(query, query.interval, false));
    const auto step = parseMinInterval(given);
    if (!step && !trimmed(given).empty() && !parseDuration(given))
        reader.reject("step", model["step"], userText("expected.duration1m", u"a duration such as 1m"_s));
    return std::max<Millis>(std::min<Millis>(step.value_or(query.interval), std::chrono::years(100)) * resolution,
                            safeInterval(query.range));
}

/// `queryType` takes precedence. Older queries have `instant` instead.
bool isLokiInstant(ModelReader &reader, const DataQuery &query, const JsonValue &model)
{
    const JsonValue given = model["queryType"];
    const std::string_view type =
        isLeftoverQueryType(given.string()) ? "" : reader.choice("queryType", given, {"range", "instant", "stream"});
    if (type == "instant" || (query.queryType == "instant" && type.empty()))
        return true;
    return reader.flag("instant", model["instant"]) && type.empty();
}

qint64 lokiLines(ModelReader &reader, const JsonValue &model, const DataSourceSettings &source)
{
    if (const double own = reader.number("maxLines", model["maxLines"]).value_or(0); own >= 1)
        return static_cast<qint64>(std::min(own, 1e9));
    const qint64 ofSource = integerSetting(jsonOrEmpty(source.jsonData).root()["maxLines"]);
    return ofSource > 0 ? ofSource : 1'000;
}

} // namespace

Result<LokiTarget> readLokiTarget(const DataQuery &query, const DataSourceSettings &source)
{
    const auto document = TRY(JsonDocument::parse(query.model));
    const JsonValue model = document.root();
    const std::string_view expr = model["expr"].string();
    if (trimmed(expr).empty())
        return fail(ErrorCode::InvalidInput,
                    userText("loki.exprEmpty", u"Query %1: expr is empty: expected a LogQL expression"_s, query.refId));
    ModelReader reader(query.refId);
    LokiTarget target;
    target.step = lokiStep(reader, query, model);
    const bool isOfLines = trimmed(expr, " \t\r\n(").starts_with('{'); // Loki has no instant query for those
    target.isInstant = isLokiInstant(reader, query, model) && !(isOfLines && query.appliesFormat);
    target.isForward = reader.choice("direction", model["direction"], {"backward", "forward", "scan"}) == "forward";
    target.lines = lokiLines(reader, model, source);
    target.legendFormat = reader.text("legendFormat", model["legendFormat"]);
    target.expr = withMacros(expr, lokiMacros(query, target.step, target.isInstant));
    return reader.done().map([&] { return std::move(target); });
}

} // namespace mdash
