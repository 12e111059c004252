#include "features/datasources/queries/influx/influxtarget.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/utf8.h"
#include "features/datasources/queries/influx/influxbuilder.h"
#include "features/datasources/queries/querymodel.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

MacroValues intervalMacros(Millis interval)
{
    MacroValues macros{{"$interval", formatInterval(interval)}};
    addBuiltInMacro(macros, "interval", formatInterval(interval));
    addBuiltInMacro(macros, "interval_ms", std::to_string(interval.count()));
    return macros;
}

std::string isoTime(TimePoint time)
{
    return QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count(), Qt::UTC).toString(Qt::ISODateWithMs).toStdString();
}

std::string influxQlOf(const JsonValue &model, ModelReader &reader)
{
    const std::string_view raw = model["query"].string();
    const bool isRaw = reader.flag("rawQuery", model["rawQuery"]) && !trimmed(raw).empty();
    const bool hasParts = model["select"].size() > 0 && !textSetting(model["measurement"]).empty();
    return !isRaw && hasParts ? buildInfluxQuery(model, reader) : std::string(raw);
}

} // namespace

Result<InfluxOptions> readInfluxOptions(const DataSourceSettings &source)
{
    const JsonDocument document = jsonOrEmpty(source.jsonData);
    const JsonValue json = document.root();
    const std::string language = lowered(json["version"].string());
    if (language == "sql")
        return fail(ErrorCode::NotImplemented,
                    userText("influxdb.sqlUnsupported",
                             u"Data source \"%1\": the query language SQL is not supported: expected InfluxQL or Flux"_s, source.name));
    InfluxOptions options;
    options.usesFlux = language == "flux";
    options.usesPost = lowered(json["httpMode"].string()) == "post";
    options.allowsWrites = isSettingOn(json["allowWrites"]);
    options.database = textSetting(json["dbName"]).empty() ? source.database : textSetting(json["dbName"]);
    options.organization = textSetting(json["organization"]);
    options.defaultBucket = textSetting(json["defaultBucket"]);
    return options;
}

bool isFluxText(std::string_view text)
{
    const std::string first = lowered(trimmed(text).substr(0, 7));
    if (first.starts_with("select ") || first.starts_with("show "))
        return false;
    return text.find("|>") != std::string_view::npos || text.find("buckets()") != std::string_view::npos;
}

std::string replaceInfluxMacros(std::string_view text, const TimeRange &range, Millis interval)
{
    const auto millis = [](TimePoint time) { return std::to_string(time.time_since_epoch().count()) + "ms"; };
    const std::string filter = "time >= " + millis(range.from) + " and time <= " + millis(range.to);
    MacroValues macros = intervalMacros(interval);
    macros.insert(macros.end(), {{"$__timeFilter", filter}, {"${timeFilter}", filter}, {"$timeFilter", filter}});
    return withMacros(text, macros);
}

std::string replaceFluxMacros(std::string_view text, const TimeRange &range, Millis interval, const InfluxOptions &options)
{
    MacroValues macros = intervalMacros(interval);
    macros.insert(macros.end(), {{"v.timeRangeStart", isoTime(range.from)}, {"v.timeRangeStop", isoTime(range.to)},
                                 {"v.windowPeriod", std::to_string(interval.count()) + "ms"}, {"v.defaultBucket", '"' + options.defaultBucket + '"'},
                                 {"v.bucket", '"' + options.defaultBucket + '"'}, {"v.organization", '"' + options.organization + '"'}});
    return withMacros(text, macros);
}

Result<InfluxTarget> readInfluxTarget(const DataQuery &query, const InfluxOptions &options)
{
    const auto document = JsonDocument::parse(query.model);
    if (!document)
        return tl::unexpected(document.error());
    const JsonValue model = document->root();
    ModelReader reader(query.refId);
    InfluxTarget target;
    target.refId = query.refId;
    target.mostSeries = query.mostSeries;
    target.isFlux = options.usesFlux || isFluxText(model["query"].string());
    target.lacksFilters = model["labelFilters"].size() > 0;
    if (target.isFlux) {
        target.text = replaceFluxMacros(model["query"].string(), query.range, query.interval, options);
    } else {
        const std::string_view format = reader.choice("resultFormat", model["resultFormat"], {"time_series", "table", "logs"});
        target.isTable = format == "table" || format == "logs";
        target.alias = reader.text("alias", model["alias"]);
        target.text = replaceInfluxMacros(influxQlOf(model, reader), query.range, query.interval);
        if (auto filtered = target.lacksFilters ? withInfluxFilters(target.text, model["labelFilters"], reader) : std::nullopt) {
            target.text = std::move(*filtered);
            target.lacksFilters = false;
        }
    }
    if (trimmed(target.text).empty())
        return fail(
            ErrorCode::InvalidInput,
            userText("influxdb.queryEmpty", u"Query %1: expected query text, or a measurement and fields to select"_s, query.refId));
    return reader.done().map([&] { return std::move(target); });
}

} // namespace mdash
