#include "features/datasources/queries/traces/jaeger/jaeger.h"

#include "base/epochtime.h"
#include "base/percentencoding.h"
#include "base/timeformat.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/traces/jaeger/jaegerframes.h"
#include "features/datasources/queries/traces/otlp.h"
#include "panels/links/linkvariables.h"
#include "panels/upgrade/jsontree.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto jaegerName = "Jaeger"_L1;

struct JaegerCall
{
    std::string path; // below api/, or below api/v3/
    FormText form{};
};

/// Gets the response's JSON, which does not exist if nothing was found.
using JaegerReader = std::function<Result<Frames>(const JsonValue &root, bool isV3)>;

/// A 404 of the API itself has an error in JSON. That of a missing route has none.
bool isJaegerNotFound(const EgressResponse &response)
{
    const JsonDocument body = jsonOrEmpty(response.status == 404 ? response.body : "{}");
    return body.root()["errors"].isArray() || body.root()["error"]["httpCode"].integer() == 404;
}

Result<Frames> jaegerFrames(const EgressResponse &response, const JaegerReader &read, bool isV3)
{
    if (isJaegerNotFound(response))
        return read({}, isV3);
    const JsonDocument body = TRY(jsonOfResponse(jaegerName, response));
    if (!isV3 && !body.root()["data"].exists())
        return responseFailure(jaegerName, response);
    Frames frames = TRY(read(body.root(), isV3));
    if (const std::vector<JsonValue> errors = body.root()["errors"].elements(); !errors.empty())
        addWarning(frames, missingDataNotice(errors.front()["msg"].text().left(500)));
    return frames;
}

Result<QueryStep> askJaeger(const DataSourceSettings &source, const JaegerCall &older, const JaegerCall &v3, const JaegerReader &read)
{
    EgressRequest first = TRY(requestTo(source, "api/" + older.path, older.form.text()));
    const EgressRequest second = TRY(requestTo(source, "api/v3/" + v3.path, v3.form.text()));
    return QueryStep(std::move(first), [second, read, hasV3 = !v3.path.empty()](const EgressResponse &response) -> Result<QueryStep> {
        const bool isUi = response.status == 200 && trimmed(response.body).starts_with('<'); // which Jaeger serves for any unknown path
        if (hasV3 && (isUi || (response.status == 404 && !isJaegerNotFound(response))))
            return QueryStep(second, [read](const EgressResponse &ofV3) { return jaegerFrames(ofV3, read, true); });
        return QueryStep::from(jaegerFrames(response, read, false));
    });
}

Result<SpanRecords> jaegerSpans(const JsonValue &root, bool isV3, const MemoryCharge &memory)
{
    return isV3 ? readOtlpSpans(root["result"], memory) : readJaegerSpans(root["data"], memory);
}

void addJaegerRange(FormText &form, const TimeRange &range)
{
    form.add("start", std::to_string(epochMillisOf(range.from)) + "000").add("end", std::to_string(epochMillisOf(range.to)) + "000");
}

Result<QueryStep> jaegerTrace(const SourceQuery &asked, ModelReader &reader)
{
    const std::string id(trimmed(reader.text("query", asked.model["query"])));
    if (!id.empty() && !isTraceId(id))
        reader.reject("query", asked.model["query"], expectedTraceId());
    TRY(reader.done());
    if (id.empty())
        return Frames();
    JaegerCall older{"traces/" + id}, v3 = older;
    if (const TimeRange &range = asked.query.range; isSettingOn(asked.settings["traceIdTimeParams"]["enabled"])) {
        addJaegerRange(older.form, range);
        v3.form.add("start_time", formatIsoTime(range.from)).add("end_time", formatIsoTime(range.to));
    }
    return askJaeger(asked.source, older, v3,
                     [id, uid = asked.source.uid, memory = asked.query.memory](const JsonValue &root, bool isV3) -> Result<Frames> {
                         SpanRecords spans = TRY(jaegerSpans(root, isV3, memory));
                         return traceFrames(std::move(spans), isV3 ? TraceFormat::Otlp : TraceFormat::Jaeger, uid, id);
                     });
}

Result<QueryStep> jaegerSearch(const SourceQuery &asked, ModelReader &reader)
{
    const auto &[source, query, settings, model] = asked;
    JaegerCall older{"traces"}, v3 = older;
    for (const auto &[name, nameInV3] : Labels{{"service", "service_name"},
                                               {"operation", "operation_name"},
                                               {"minDuration", "duration_min"},
                                               {"maxDuration", "duration_max"}}) {
        if (const std::string text = reader.text(name, model[name]); name != "operation" || text != "All") {
            older.form.addIfSet(name, text);
            v3.form.addIfSet("query." + nameInV3, text);
        }
    }
    Labels tags;
    if (!addLogfmtVariables(reader.text("tags", model["tags"]), tags))
        reader.reject("tags", model["tags"], u"error=true http.route=\"/cart\""_s);
    const qint64 limit = reader.count("limit", model["limit"], 100);
    TRY(reader.done());
    if (textSetting(model["service"]).empty())
        return fail(ErrorCode::InvalidInput, u"service: "_s + userText("validation.valueMissing", u"expected a value, got none"_s));
    const std::string tagsJson = tags.empty() ? "" : JsonTree::object({tags.begin(), tags.end()}).json();
    addJaegerRange(older.form.addIfSet("tags", tagsJson).add("limit", std::to_string(limit)), query.range);
    v3.form.addIfSet("query.attributes", tagsJson).add("query.num_traces", std::to_string(limit));
    v3.form.add("query.start_time_min", formatIsoTime(query.range.from)).add("query.start_time_max", formatIsoTime(query.range.to));
    return askJaeger(source, older, v3,
                     [limit, uid = source.uid, memory = query.memory](const JsonValue &root, bool isV3) -> Result<Frames> {
                         const SpanRecords spans = TRY(jaegerSpans(root, isV3, memory));
                         Frame table = jaegerSearchTable(spans, uid);
                         noteLimitReached(table, table.rows(), "limit", limit);
                         return Frames{std::move(table)};
                     });
}

Result<QueryStep> jaegerQuery(const SourceQuery &asked)
{
    ModelReader reader(asked.query.refId);
    const JsonValue given = asked.model["queryType"];
    const std::string_view type =
        isLeftoverQueryType(given.string()) ? "" : reader.choice("queryType", given, {"search", "dependencyGraph"});
    if (type != "dependencyGraph")
        return type == "search" ? jaegerSearch(asked, reader) : jaegerTrace(asked, reader);
    JaegerCall call{"dependencies"};
    call.form.add("endTs", std::to_string(epochMillisOf(asked.query.range.to)))
        .add("lookback", std::to_string(asked.query.range.length().count()));
    return askJaeger(asked.source, call, {},
                     [refId = asked.query.refId](const JsonValue &root, bool) { return jaegerDependencyGraph(root["data"], refId); });
}

JaegerReader jaegerNames(const char *listInV3)
{
    return [listInV3](const JsonValue &root, bool isV3) {
        const std::vector<std::string> names = textsIn(root[isV3 ? listInV3 : "data"].elements(), "name");
        const std::set<std::string> sorted(names.begin(), names.end());
        return optionsFrame({sorted.begin(), sorted.end()});
    };
}

Result<QueryStep> jaegerServices(const SourceQuery &asked)
{
    return askJaeger(asked.source, {"services"}, {"services"}, jaegerNames("services"));
}

Result<QueryStep> jaegerVariable(const SourceQuery &asked)
{
    const auto [function, service] = TRY(readVariableCall(asked.model, {"services", "operations"}));
    if (function == "services")
        return jaegerServices(asked);
    return askJaeger(asked.source, {"services/" + percentEncode(service) + "/operations"},
                     {"operations", FormText().add("service", service)}, jaegerNames("operations"));
}

} // namespace

SourceProtocol jaegerProtocol()
{
    return {jaegerQuery, jaegerServices, jaegerVariable};
}

} // namespace mdash
