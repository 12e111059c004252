#include "features/datasources/queries/traces/spanframes.h"

#include "panels/upgrade/jsontree.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

template<class T>
std::vector<T> takeSpanValues(SpanRecords &spans, T SpanRecord::*member)
{
    std::vector<T> values;
    values.reserve(spans.size());
    for (SpanRecord &span : spans)
        values.push_back(std::move(span.*member));
    return values;
}

} // namespace

Result<Frames> traceFrames(SpanRecords spans, TraceFormat format, const std::string &sourceUid, const std::string &traceId)
{
    using Span = SpanRecord;
    if (spans.empty())
        return fail(ErrorCode::NotFound,
                    userText("traces.notFound",
                             u"Trace %1 was not found. It may not have arrived yet, not have been sampled, or have expired."_s, traceId));
    const auto text = [&spans](const char *name, std::string Span::*member) {
        return plainField(name, Column::strings(takeSpanValues(spans, member)));
    };
    const auto json = [&spans](const char *name, std::string Span::*member) {
        return plainField(name, Column::jsonTexts(takeSpanValues(spans, member)));
    };
    const auto number = [&spans](const char *name, double Span::*member) {
        return plainField(name, Column::numbers(takeSpanValues(spans, member)));
    };
    std::vector<Field> fields{text("traceID", &Span::traceId), text("spanID", &Span::spanId), text("parentSpanID", &Span::parentId),
                              text("operationName", &Span::name), text("serviceName", &Span::service)};
    if (format == TraceFormat::Otlp)
        fields.insert(fields.end(), {text("serviceNamespace", &Span::serviceNamespace), text("kind", &Span::kind),
                                     number("statusCode", &Span::statusCode), text("statusMessage", &Span::statusMessage),
                                     text("instrumentationLibraryName", &Span::library),
                                     text("instrumentationLibraryVersion", &Span::libraryVersion), text("traceState", &Span::traceState)});
    fields.insert(fields.end(),
                  {json("serviceTags", &Span::serviceTags), number("startTime", &Span::start), number("duration", &Span::duration),
                   json("logs", &Span::logs), json("references", &Span::references), json("tags", &Span::tags)});
    if (format == TraceFormat::Jaeger) {
        fields.insert(fields.end(), {json("warnings", &Span::warnings), json("stackTraces", &Span::stackTraces)});
        Column &parents = std::ranges::find(fields, "parentSpanID", &Field::name)->values;
        for (std::size_t row = 0; row < parents.size(); ++row) {
            if (parents.strings()[row].empty())
                parents.setNull(row);
        }
    }
    const FrameMeta meta{.executedQueryString = traceId,
                         .preferredVisualisationType = "trace",
                         .customJson = JsonTree::object({{"datasourceUid", sourceUid}}).json()};
    return Frames{Frame{"Trace", {}, meta, std::move(fields)}};
}

bool isTraceId(std::string_view text)
{
    return !text.empty() && text.size() <= 32 && text.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
}

UserText expectedTraceId()
{
    return userText("expected.traceId", u"a trace ID of up to 32 hexadecimal digits"_s);
}

std::string traceLinkConfig(const std::string &sourceUid, const std::string &traceField)
{
    const std::string value = "${__value.raw}";
    JsonTree link = JsonTree::object({{"title", (traceField.empty() ? "Trace: " : "Span: ") + value}, {"url", ""}});
    JsonTree &target = link.at("internal");
    target.set("datasourceUid", sourceUid);
    target.at("query").set("query", traceField.empty() ? value : "${__data.fields." + traceField + '}');
    if (!traceField.empty())
        target.at("panelsState").at("trace").set("spanId", value);
    return JsonTree::object({{"links", JsonTree::array({link})}}).json();
}

} // namespace mdash
