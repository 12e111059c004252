#include "features/datasources/queries/traces/otlp.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/queries/variablesite.h"

#include <charconv>

namespace mdash {

namespace {

std::string otlpId(const JsonValue &id)
{
    return isTraceId(id.string()) ? lowered(id.string())
                                  : QByteArray::fromBase64(QByteArrayView(id.string()).toByteArray()).toHex().toStdString();
}

double otlpMillis(std::int64_t nanoseconds)
{
    const auto [whole, rest] = std::div(nanoseconds, std::int64_t{1'000'000});
    return static_cast<double>(whole) + static_cast<double>(rest) / 1e6;
}

/// The `attributes` of all @p owners. Lists and maps become text.
std::string otlpTags(std::initializer_list<JsonValue> owners)
{
    std::string tags;
    JsonWriter json(tags);
    json.beginArray();
    for (const JsonValue &owner : owners) {
        for (const JsonValue &attribute : owner["attributes"].elements()) {
            const std::string value = plainOtlpValue(attribute["value"]);
            json.beginObject()
                .member("key", attribute["key"].string())
                .rawMember("value", value.find_first_of("[{") == 0 ? doubleQuoted(value) : value)
                .endObject();
        }
    }
    json.endArray();
    return tags;
}

std::string otlpKind(const JsonValue &kind)
{
    constexpr std::array<std::string_view, 6> names{"", "internal", "server", "client", "producer", "consumer"};
    for (qint64 number = 0; const std::string_view name : names) {
        if (kind.integer(-1) == number++ || (kind.isString() && lowered(kind.string()) == "span_kind_" + std::string(name)))
            return std::string(name);
    }
    return {};
}

void readOtlpSpan(SpanRecord &record, const JsonValue &span, const JsonValue &scope)
{
    const std::int64_t start = std::max<std::int64_t>(otlpInteger(span["startTimeUnixNano"]), 0);
    const JsonValue code = span["status"]["code"];
    record.traceId = otlpId(span["traceId"]);
    record.spanId = otlpId(span["spanId"]);
    record.parentId = otlpId(span["parentSpanId"]);
    record.name = span["name"].string();
    record.start = otlpMillis(start);
    record.duration = static_cast<double>(std::max(otlpInteger(span["endTimeUnixNano"]), start) - start) / 1e6;
    record.kind = otlpKind(span["kind"]);
    record.statusCode = code.number(code.string() == "STATUS_CODE_ERROR" ? 2 : int{code.string() == "STATUS_CODE_OK"});
    record.statusMessage = span["status"]["message"].string();
    record.library = scope["name"].string();
    record.libraryVersion = scope["version"].string();
    record.traceState = span["traceState"].string();
    record.tags = otlpTags({span, scope});
    JsonWriter logs(record.logs.erase()), references(record.references.erase());
    logs.beginArray();
    for (const JsonValue &event : span["events"].elements())
        logs.beginObject()
            .member("timestamp", otlpMillis(otlpInteger(event["timeUnixNano"])))
            .member("name", event["name"].string())
            .rawMember("fields", otlpTags({event}))
            .endObject();
    logs.endArray();
    references.beginArray();
    for (const JsonValue &link : span["links"].elements())
        references.beginObject()
            .member("traceID", otlpId(link["traceId"]))
            .member("spanID", otlpId(link["spanId"]))
            .rawMember("tags", otlpTags({link}))
            .endObject();
    references.endArray();
}

} // namespace

std::int64_t otlpInteger(const JsonValue &value)
{
    std::int64_t number = value.integer();
    std::from_chars(value.string().begin(), value.string().end(), number);
    return number;
}

std::string plainOtlpValue(const JsonValue &value)
{
    constexpr std::int64_t largestExact = std::int64_t{1} << 53; // in a browser
    for (const char *kind : {"stringValue", "boolValue", "doubleValue", "bytesValue"}) {
        if (value[kind].exists())
            return value[kind].json();
    }
    if (const std::int64_t number = otlpInteger(value["intValue"]); value["intValue"].exists())
        return number > largestExact || number < -largestExact ? doubleQuoted(std::to_string(number)) : std::to_string(number);
    std::string list;
    for (const JsonValue &element : value["arrayValue"]["values"].elements())
        list += (list.empty() ? "" : ",") + plainOtlpValue(element);
    for (const JsonValue &pair : value["kvlistValue"]["values"].elements())
        list += (list.empty() ? "" : ",") + doubleQuoted(pair["key"].string()) + ':' + plainOtlpValue(pair["value"]);
    return value["arrayValue"].exists() ? '[' + list + ']' : value["kvlistValue"].exists() ? '{' + list + '}' : "null";
}

Result<SpanRecords> readOtlpSpans(const JsonValue &traces, const MemoryCharge &memory)
{
    SpanRecords spans;
    for (const JsonValue &batch : traces[traces["batches"].exists() ? "batches" : "resourceSpans"].elements()) {
        SpanRecord common{.service = "OTLPResourceNoServiceName", .serviceTags = otlpTags({batch["resource"]})};
        for (const JsonValue &attribute : batch["resource"]["attributes"].elements()) {
            if (const std::string_view key = attribute["key"].string(); key == "service.name" || key == "service.namespace")
                (key == "service.name" ? common.service : common.serviceNamespace) = attribute["value"]["stringValue"].string();
        }
        for (const JsonValue &group : batch["scopeSpans"].elements()) {
            TRY(memory.add(group["spans"].size() * (sizeof(SpanRecord) + common.serviceTags.size() + group["scope"].json().size())));
            for (const JsonValue &span : group["spans"].elements())
                readOtlpSpan(spans.emplace_back(common), span, group["scope"]);
        }
    }
    return spans;
}

} // namespace mdash
