#include "features/datasources/queries/traces/jaeger/jaegerframes.h"

#include "base/try.h"
#include "features/datasources/queries/protocolbackend.h"
#include "features/datasources/queries/querymodel.h"
#include "frames/numbertext.h"

#include <cmath>
#include <set>

namespace mdash {

namespace {

void readJaegerSpan(SpanRecord &record, const JsonValue &span)
{
    record.traceId = span["traceID"].string();
    record.spanId = span["spanID"].string();
    record.name = span["operationName"].string();
    record.start = span["startTime"].number() / 1'000;
    record.duration = span["duration"].number() / 1'000;
    record.tags = span["tags"].json();
    record.warnings = span["warnings"].json();
    record.stackTraces = span["stackTraces"].json();
    JsonWriter logs(record.logs.erase()), references(record.references.erase());
    logs.beginArray();
    for (const JsonValue &log : span["logs"].elements())
        logs.beginObject().member("timestamp", log["timestamp"].number() / 1'000).rawMember("fields", log["fields"].json()).endObject();
    logs.endArray();
    references.beginArray();
    for (const JsonValue &reference : span["references"].elements()) {
        if (record.parentId.empty() && reference["refType"].string() == "CHILD_OF")
            record.parentId = reference["spanID"].string();
        else
            references.raw(reference.json());
    }
    references.endArray();
    for (const JsonValue &reference : span["references"].elements()) { // as in Jaeger's UI, FOLLOWS_FROM stands in for a parent
        if (record.parentId.empty() && reference["traceID"].string() == span["traceID"].string())
            record.parentId = reference["spanID"].string();
    }
}

} // namespace

Result<SpanRecords> readJaegerSpans(const JsonValue &traces, const MemoryCharge &memory)
{
    SpanRecords spans;
    for (const JsonValue &trace : traces.elements()) {
        std::map<std::string_view, SpanRecord> processes;
        for (const auto &[id, process] : trace["processes"].members())
            processes[id] = {.service = std::string(process["serviceName"].string()), .serviceTags = process["tags"].json()};
        for (const JsonValue &span : trace["spans"].elements()) {
            readJaegerSpan(spans.emplace_back(processes[span["processID"].string()]), span);
            TRY(memory.add(sizeof(SpanRecord) + spans.back().service.size() + spans.back().serviceTags.size()));
        }
    }
    return spans;
}

Frame jaegerSearchTable(const SpanRecords &spans, const std::string &sourceUid)
{
    std::map<std::string_view, const SpanRecord *> earliest;
    for (const SpanRecord &span : spans) {
        if (const SpanRecord *&first = earliest[span.traceId];
            !first || std::pair(span.start, -span.duration) < std::pair(first->start, -first->duration))
            first = &span;
    }
    std::multimap<double, const SpanRecord *, std::greater<>> byStart;
    for (const auto &[id, span] : earliest)
        byStart.emplace(std::clamp(span->start, 0.0, 8e15), span);
    using enum FieldType;
    Frame frame{.name = "traces",
                .meta = {.preferredVisualisationType = "table"},
                .fields = {{"traceID", {}, Column(String), {.displayName = "Trace ID", .extraJson = traceLinkConfig(sourceUid)}},
                           {"traceName", {}, Column(String), {.displayName = "Trace name"}},
                           {"startTime", {}, Column(Time), {.displayName = "Start time"}},
                           {"duration", {}, Column(Number), {.displayName = "Duration", .unit = "µs"}}}};
    for (const auto &[start, span] : byStart)
        appendRow(frame, span->traceId, span->service + ": " + span->name, static_cast<std::int64_t>(start),
                  std::round(span->duration * 1'000));
    return frame;
}

Frames jaegerDependencyGraph(const JsonValue &dependencies, const std::string &refId)
{
    using enum FieldType;
    Frame nodes = emptyTable({{"id", String}, {"title", String}}),
          edges = emptyTable({{"id", String}, {"source", String}, {"target", String}, {"mainstat", Number}});
    std::set<std::string> services;
    for (const JsonValue &dependency : dependencies.elements()) {
        const std::string parent(dependency["parent"].string()), child(dependency["child"].string());
        services.insert({parent, child});
        appendRow(edges, parent + "--" + child, parent, child, dependency["callCount"].number());
    }
    for (const std::string &service : services)
        appendRow(nodes, service, service);
    nodes.name = refId + "_nodes";
    edges.name = refId + "_edges";
    edges.fields.back().config.displayName = "Call count";
    nodes.meta.preferredVisualisationType = edges.meta.preferredVisualisationType = "nodeGraph";
    return {std::move(nodes), std::move(edges)};
}

} // namespace mdash
