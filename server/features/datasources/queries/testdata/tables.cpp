#include "api/framejson.h"
#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/datasources/queries/testdata/csvframe.h"
#include "features/datasources/queries/testdata/scenario.h"

#include <array>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Field field(std::string name, Column values)
{
    return {.name = std::move(name), .labels = {}, .values = std::move(values), .config = {}};
}

QueryResult oneFrame(const ScenarioInput &input, std::string name, std::vector<Field> fields)
{
    QueryResult result;
    result.frames.push_back({.name = std::move(name), .refId = input.query.refId, .meta = {}, .fields = std::move(fields)});
    return result;
}

template<class Bound>
QueryResult heatmap(const ScenarioInput &input, Bound bound)
{
    constexpr int buckets = 10, mostRows = 100, intervalsPerRow = 50;
    std::vector<std::int64_t> times;
    const std::int64_t step = input.interval() * intervalsPerRow;
    for (std::int64_t time = input.from(); time < input.to() && times.size() < mostRows; time += step)
        times.push_back(time);
    std::vector<Field> fields{field("time", Column::times(times))};
    for (int bucket = 0; bucket < buckets; ++bucket) {
        std::vector<double> counts;
        for (std::size_t row = 0; row < times.size(); ++row)
            counts.push_back(std::floor(input.random.fraction() * 100));
        fields.push_back(field(std::to_string(bound(bucket)), Column::numbers(std::move(counts))));
    }
    return oneFrame(input, "data", std::move(fields));
}

} // namespace

QueryResult randomWalkTable(const ScenarioInput &input)
{
    Column time(FieldType::Time), value(FieldType::Number), low(FieldType::Number), high(FieldType::Number), info(FieldType::String);
    const bool withNil = input.model["withNil"].boolean();
    double walker = input.random.fraction() * 100;
    for (std::int64_t at = input.from(), i = 0; at < input.to() && i < mostScenarioPoints; at += input.interval(), ++i) {
        const double deviation = input.random.fraction() * 2;
        const double change = input.random.fraction() - 0.5;
        time.append(at);
        low.append(walker - deviation);
        high.append(walker + deviation);
        info.append(std::string(change > 0 ? "up" : "down"));
        if (withNil && input.random.fraction() > 0.8)
            value.appendNull();
        else
            value.append(walker);
        walker += change;
    }
    return oneFrame(input, "", {field("Time", time), field("Value", value), field("Min", low), field("Max", high), field("Info", info)});
}

QueryResult exponentialHeatmap(const ScenarioInput &input)
{
    return heatmap(input, [](int bucket) { return 1 << bucket; });
}

QueryResult linearHeatmap(const ScenarioInput &input)
{
    return heatmap(input, [](int bucket) { return bucket * 10; });
}

QueryResult tableStatic(const ScenarioInput &input)
{
    constexpr int rows = 10;
    Column time(FieldType::Time), message(FieldType::String), description(FieldType::String), value(FieldType::Number);
    for (int row = 0; row < rows; ++row) {
        time.append(input.from());
        message.append(std::string("This is a message"));
        description.append(std::string("Description"));
        value.append(23.1 + row);
    }
    return oneFrame(input, "", {field("Time", time), field("Message", message), field("Description", description), field("Value", value)});
}

QueryResult logLines(const ScenarioInput &input)
{
    constexpr std::array messages{"GET /api/health 200 in 1 ms", "connection pool grew to 8", "cache refreshed: 120 entries",
                                  "retrying request, attempt 2", "disk usage at 91 %"};
    constexpr std::array levels{"info", "debug", "info", "warning", "critical"};
    constexpr double mostLines = 10'000;
    const auto lines = static_cast<std::int64_t>(std::clamp(input.number("lines").value_or(10), 0.0, mostLines));
    const std::int64_t step = lines > 0 ? std::max<std::int64_t>(1, (input.to() - input.from()) / lines) : 1;
    Column time(FieldType::Time), message(FieldType::String), container(FieldType::String), host(FieldType::String), level(FieldType::String);
    for (std::int64_t line = 0; line < lines; ++line) {
        const auto kind = static_cast<std::size_t>(input.random.next() % messages.size());
        time.append(input.to() - line * step);
        message.append(std::string(messages[kind]));
        container.append("container-" + std::to_string(input.random.next() % 5));
        host.append("host-" + std::to_string(input.random.next() % 3));
        level.append(std::string(levels[kind]));
    }
    std::vector<Field> fields{field("time", time), field("message", message), field("container_id", container), field("hostname", host)};
    if (input.model["levelColumn"].boolean())
        fields.push_back(field("level", level));
    QueryResult result = oneFrame(input, "", std::move(fields));
    result.frames.front().meta.preferredVisualisationType = "logs";
    return result;
}

QueryResult nodeGraph(const ScenarioInput &input)
{
    constexpr double mostNodes = 1'000;
    const auto count = static_cast<std::size_t>(std::clamp(input.model["nodes"]["count"].number(10), 1.0, mostNodes));
    std::vector<std::string> names, calls, callers, called;
    std::vector<double> latencies, successes, failures, rates;
    for (std::size_t node = 0; node < count; ++node) {
        names.push_back("service-" + std::to_string(node));
        latencies.push_back(std::floor(input.random.fraction() * 200));
        failures.push_back(input.random.fraction() / 4);
        successes.push_back(1 - failures.back());
        if (node == 0)
            continue;
        callers.push_back(names[input.random.next() % node]);
        called.push_back(names.back());
        calls.push_back(callers.back() + "--" + called.back());
        rates.push_back(std::floor(input.random.fraction() * 100));
    }
    QueryResult result = oneFrame(input, "nodes",
                                  {field("id", Column::strings(names)), field("title", Column::strings(names)),
                                   field("mainstat", Column::numbers(latencies)), field("arc__success", Column::numbers(successes)),
                                   field("arc__errors", Column::numbers(failures))});
    const QueryResult edges = oneFrame(input, "edges",
                                       {field("id", Column::strings(calls)), field("source", Column::strings(callers)),
                                        field("target", Column::strings(called)), field("mainstat", Column::numbers(rates))});
    result.frames.push_back(edges.frames.front());
    for (Frame &frame : result.frames)
        frame.meta.preferredVisualisationType = "nodeGraph";
    return result;
}

QueryResult csvContent(const ScenarioInput &input)
{
    QueryResult result;
    auto frame = frameFromCsv(input.model["csvContent"].string(), input.query.memory);
    if (!frame) {
        result.error = frame.error();
        return result;
    }
    frame->name = input.model["alias"].string();
    frame->refId = input.query.refId;
    result.frames.push_back(std::move(*frame));
    return result;
}

/// A frame as browsers hold it, `{"name":…,"fields":[{"name":…,"type":…,"values":[…]}]}`, in the shape that servers send.
static std::string asSent(const JsonValue &frame)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().key("schema").beginObject().member("name", frame["name"].string()).key("fields").beginArray();
    for (const JsonValue &field : frame["fields"].elements()) {
        json.beginObject();
        for (const auto &[name, member] : field.members()) {
            if (name != "values")
                json.rawMember(name, member.json());
        }
        if (!field["type"].exists() && lowered(field["name"].string()) == "time")
            json.member("type", "time");
        json.endObject();
    }
    json.endArray().endObject().key("data").beginObject().key("values").beginArray();
    for (const JsonValue &field : frame["fields"].elements())
        json.raw(field["values"].json());
    json.endArray().endObject().endObject();
    return text;
}

static Result<Frame> readRawFrame(const JsonValue &json)
{
    if (!json["fields"].isArray())
        return readFrame(json);
    return JsonDocument::parse(asSent(json)).and_then([](const JsonDocument &sent) { return readFrame(sent.root()); });
}

QueryResult rawFrame(const ScenarioInput &input)
{
    QueryResult result;
    const auto document = JsonDocument::parse(input.model["rawFrameContent"].string());
    if (!document) {
        result.error = document.error();
        return result;
    }
    const JsonValue root = document->root();
    for (const JsonValue &element : root.isArray() ? root.elements() : std::vector{root}) {
        auto frame = readRawFrame(element);
        if (!frame) {
            result.error = frame.error();
            return result;
        }
        frame->refId = input.query.refId;
        if (!input.add(result, *std::move(frame)))
            break;
    }
    return result;
}

} // namespace mdash
