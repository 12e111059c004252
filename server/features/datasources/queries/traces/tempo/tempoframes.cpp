#include "features/datasources/queries/traces/tempo/tempoframes.h"

#include "api/framejson.h"
#include "base/epochtime.h"
#include "features/datasources/queries/protocolbackend.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sparsetable.h"
#include "features/datasources/queries/traces/otlp.h"
#include "frames/numbertext.h"

#include <cmath>
#include <span>

namespace mdash {

namespace {

std::int64_t tempoStartOf(const JsonValue &owner)
{
    return otlpInteger(owner["startTimeUnixNano"]) / 1'000'000;
}

std::vector<JsonValue> newestTracesFirst(const JsonValue &list)
{
    std::vector<JsonValue> traces = list.elements();
    std::ranges::stable_sort(traces, std::greater(), tempoStartOf);
    return traces;
}

void addTempoSpan(SparseTable &table, const JsonValue &span, const JsonValue &set)
{
    table.setText("spanID", std::string(span["spanID"].string()));
    table.setTime("time", tempoStartOf(span));
    table.setText("name", std::string(span["name"].string()));
    table.set("duration", jsonOrEmpty(std::to_string(otlpInteger(span["durationNanos"]))).root());
    for (const JsonValue &owner : {span, set}) {
        for (const JsonValue &attribute : owner["attributes"].elements())
            table.set(std::string(attribute["key"].string()), jsonOrEmpty(plainOtlpValue(attribute["value"])).root());
    }
    table.endRow();
}

Frame tableOfTempoSpans(std::span<const JsonValue> traces, const std::string &sourceUid, bool namesTraces)
{
    SparseTable table;
    for (const JsonValue &trace : traces) {
        for (const JsonValue &set : trace["spanSets"].size() > 0 ? trace["spanSets"].elements() : std::vector{trace["spanSet"]}) {
            for (const JsonValue &span : set["spans"].elements()) {
                table.setText("traceIdHidden", std::string(trace["traceID"].string()));
                if (namesTraces) {
                    table.setText("traceService", std::string(trace["rootServiceName"].string()));
                    table.setText("traceName", std::string(trace["rootTraceName"].string()));
                }
                addTempoSpan(table, span, set);
            }
        }
    }
    const std::map<std::string, FieldConfig> configs{
        {"traceIdHidden", {.extraJson = R"({"custom":{"hideFrom":{"viz":true}}})"}},
        {"traceService", {.displayNameFromDS = "Trace Service"}},
        {"traceName", {.displayNameFromDS = "Trace Name"}},
        {"spanID", {.displayNameFromDS = "Span ID", .unit = "string", .extraJson = traceLinkConfig(sourceUid, "traceIdHidden")}},
        {"time", {.displayNameFromDS = "Start time"}},
        {"name", {.displayNameFromDS = "Name"}},
        {"duration", {.displayNameFromDS = "Duration", .unit = "ns"}}};
    Frame frame = table.take();
    for (Field &field : frame.fields)
        field.config = configs.contains(field.name) ? configs.at(field.name) : FieldConfig();
    std::ranges::stable_sort(frame.fields, {}, [&configs](const Field &field) {
        return std::pair(field.name == "duration", configs.contains(field.name) ? "" : field.name);
    });
    frame.name = "Spans";
    frame.meta.preferredVisualisationType = "table";
    return frame;
}

/// A value that is left out is 0. NaN and the infinities are strings.
double tempoValueOf(const JsonValue &owner)
{
    return owner["value"].isString() ? numberInText(owner["value"].string()).value_or(NAN) : owner["value"].number();
}

Field emptyTempoSeries(const JsonValue &labels)
{
    Field field{.labels = Labels()};
    for (const JsonValue &label : labels.elements()) {
        const JsonValue text = label["value"]["stringValue"], number = label["value"]["doubleValue"];
        field.name = text.isString()     ? std::string(text.string())
                     : number.isNumber() ? plainText(number.number())
                                         : plainOtlpValue(label["value"]);
        field.labels->emplace(label["key"].string(), text.isString() ? '"' + field.name + '"' : field.name);
    }
    std::string pairs;
    for (const auto &[name, value] : *field.labels)
        pairs += (pairs.empty() ? "{" : ", ") + name + '=' + value;
    field.config.displayName = field.name = field.labels->size() > 1 ? pairs + '}' : field.name;
    return field;
}

} // namespace

Frame tempoSpansTable(const JsonValue &traces, const std::string &sourceUid)
{
    return tableOfTempoSpans(newestTracesFirst(traces), sourceUid, true);
}

Frame tempoTracesTable(const JsonValue &traces, const std::string &sourceUid, bool isForPanel)
{
    using enum FieldType;
    Frame frame{
        .name = "Traces",
        .meta = {.preferredVisualisationType = "table"},
        .fields = {
            {"traceID", {}, Column(String), {.displayNameFromDS = "Trace ID", .extraJson = traceLinkConfig(sourceUid)}},
            {"startTime", {}, Column(Time), {.displayNameFromDS = "Start time"}},
            {"traceService", {}, Column(String), {.displayNameFromDS = "Service"}},
            {"traceName", {}, Column(String), {.displayNameFromDS = "Name"}},
            {"traceDuration", {}, Column(Number), {.displayNameFromDS = "Duration", .unit = "ms", .extraJson = R"({"noValue":"<1 ms"})"}}}};
    Field nested{"nested", {}, Column(Number), {.displayNameFromDS = "Spans"}};
    std::vector<std::string> nestedJson;
    for (const JsonValue &trace : newestTracesFirst(traces)) {
        appendRow(frame, std::string(trace["traceID"].string()), tempoStartOf(trace), std::string(trace["rootServiceName"].string()),
                  std::string(trace["rootTraceName"].string()), trace["durationMs"].number());
        if (trace["durationMs"].number() < 1)
            frame.fields.back().values.setNull(frame.rows() - 1);
        const auto spans = std::make_shared<const Frame>(tableOfTempoSpans({&trace, 1}, sourceUid, false));
        nested.values.setNested(nested.values.size(), spans);
        nested.values.append(static_cast<double>(spans->rows()));
        if (!isForPanel) {
            JsonWriter json(nestedJson.emplace_back());
            writeFrame(json.beginArray(), *spans);
            json.endArray();
        }
    }
    frame.fields.push_back(isForPanel ? std::move(nested) : plainField("nested", Column::jsonTexts(std::move(nestedJson))));
    return frame;
}

Frames tempoSeries(const JsonValue &series, const DataQuery &query, bool isInstant)
{
    Frames frames;
    for (const JsonValue &each : series.elements()) {
        const Field values = emptyTempoSeries(each["labels"]);
        Frame &frame = frames.emplace_back(
            Frame{values.name, {}, {.type = "timeseries-multi"}, {plainField("time", Column(FieldType::Time)), values}});
        std::vector<JsonValue> samples = each["samples"].elements();
        std::ranges::stable_sort(samples, {}, [](const JsonValue &sample) { return otlpInteger(sample["timestampMs"]); });
        for (const JsonValue &sample : samples)
            appendRow(frame, otlpInteger(sample["timestampMs"]), tempoValueOf(sample));
        if (isInstant) {
            appendRow(frame, std::int64_t{epochMillisOf(query.range.to)}, tempoValueOf(each));
            frame.fields.back().name = "value";
            frame.meta = {.preferredVisualisationType = "table"};
        }
    }
    return frames;
}

} // namespace mdash
