#include "features/datasources/queries/traces/tempo/traceprotobuf.h"

#include "base/json.h"
#include "base/utf8.h"

#include <map>
#include <protozero/pbf_reader.hpp>

namespace mdash {

namespace {

enum class OtlpType {
    Text,
    Id,
    Integer,
    Flag,
    Time,
    Double,
    Response,
    Trace,
    ResourceSpans,
    Resource,
    ScopeSpans,
    Scope,
    Span,
    Event,
    Link,
    Status,
    Pair,
    Value,
    List,
    Map
};

struct OtlpField
{
    std::uint32_t number;
    const char *name;
    OtlpType type;
    bool isRepeated = false;
};

/// From OpenTelemetry's trace.proto, common.proto and resource.proto.
const std::vector<OtlpField> &otlpFieldsOf(OtlpType message)
{
    using enum OtlpType;
    static const std::map<OtlpType, std::vector<OtlpField>> messages{
        {Response, {{1, "trace", Trace}, {3, "status", Integer}, {4, "message", Text}}},
        {Trace, {{1, "resourceSpans", ResourceSpans, true}}},
        {ResourceSpans, {{1, "resource", Resource}, {2, "scopeSpans", ScopeSpans, true}}},
        {Resource, {{1, "attributes", Pair, true}}},
        {ScopeSpans, {{1, "scope", Scope}, {2, "spans", Span, true}}},
        {Scope, {{1, "name", Text}, {2, "version", Text}, {3, "attributes", Pair, true}}},
        {Span,
         {{1, "traceId", Id},
          {2, "spanId", Id},
          {3, "traceState", Text},
          {4, "parentSpanId", Id},
          {5, "name", Text},
          {6, "kind", Integer},
          {7, "startTimeUnixNano", Time},
          {8, "endTimeUnixNano", Time},
          {9, "attributes", Pair, true},
          {11, "events", Event, true},
          {13, "links", Link, true},
          {15, "status", Status}}},
        {Event, {{1, "timeUnixNano", Time}, {2, "name", Text}, {3, "attributes", Pair, true}}},
        {Link, {{1, "traceId", Id}, {2, "spanId", Id}, {4, "attributes", Pair, true}}},
        {Status, {{2, "message", Text}, {3, "code", Integer}}},
        {Pair, {{1, "key", Text}, {2, "value", Value}}},
        {Value,
         {{1, "stringValue", Text},
          {2, "boolValue", Flag},
          {3, "intValue", Integer},
          {4, "doubleValue", Double},
          {5, "arrayValue", List},
          {6, "kvlistValue", Map},
          {7, "bytesValue", Id}}},
        {List, {{1, "values", Value, true}}},
        {Map, {{1, "values", Pair, true}}},
    };
    return messages.at(message);
}

// Like protozero, these throw if a message is damaged.
void writeOtlpMessage(JsonWriter &json, const protozero::pbf_reader &message, OtlpType type, int depth);

void writeOtlpField(JsonWriter &json, protozero::pbf_reader &reader, OtlpType type, int depth)
{
    using enum OtlpType;
    using enum protozero::pbf_wire_type;
    constexpr int maxDepth = 60;
    if (depth > maxDepth || reader.wire_type() != (type == Integer || type == Flag  ? varint
                                                   : type == Time || type == Double ? fixed64
                                                                                    : length_delimited))
        throw protozero::unknown_pbf_wire_type_exception();
    switch (type) {
    case Text: json.value(repairedUtf8(reader.get_string())); break;
    case Id: json.value(QByteArray::fromStdString(reader.get_bytes()).toHex().toStdString()); break;
    case Integer: json.value(qint64{reader.get_int64()}); break;
    case Flag: json.value(reader.get_uint64() != 0); break;
    case Time: json.value(qint64{reader.get_sfixed64()}); break;
    case Double: json.value(reader.get_double()); break;
    default: writeOtlpMessage(json, reader.get_message(), type, depth + 1);
    }
}

/// The elements of a repeated field need not follow each other, so each such field gets its own pass.
void writeOtlpMessage(JsonWriter &json, const protozero::pbf_reader &message, OtlpType type, int depth)
{
    const std::vector<OtlpField> &fields = otlpFieldsOf(type);
    std::uint32_t written = 0; // a bit for each repeated field
    json.beginObject();
    for (protozero::pbf_reader reader = message; reader.next();) {
        const auto field = std::ranges::find(fields, reader.tag(), &OtlpField::number);
        if (field != fields.end() && !field->isRepeated) {
            writeOtlpField(json.key(field->name), reader, field->type, depth);
            continue;
        }
        reader.skip();
        if (field == fields.end() || (written & 1u << field->number) != 0)
            continue;
        written |= 1u << field->number;
        json.key(field->name).beginArray();
        for (protozero::pbf_reader elements = message; elements.next(field->number);)
            writeOtlpField(json, elements, field->type, depth);
        json.endArray();
    }
    json.endObject();
}

} // namespace

std::optional<std::string> traceProtobufAsJson(std::string_view bytes, bool isWrapped)
try {
    std::string out;
    JsonWriter json(out);
    writeOtlpMessage(json, {bytes.data(), bytes.size()}, isWrapped ? OtlpType::Response : OtlpType::Trace, 0);
    return out;
} catch (const protozero::exception &) {
    return std::nullopt;
}

} // namespace mdash
