#include "features/datasources/queries/traces/tempo/tempo.h"

#include "base/duration.h"
#include "base/percentencoding.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/prometheus/promtarget.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/traces/otlp.h"
#include "features/datasources/queries/traces/tempo/servicegraph.h"
#include "features/datasources/queries/traces/tempo/tempoframes.h"
#include "features/datasources/queries/traces/tempo/traceprotobuf.h"
#include "features/datasources/queries/traces/tempo/traceqlbuilder.h"

#include <QRegularExpression>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto tempoName = "Tempo"_L1;

FormText tempoRange(const TimeRange &range)
{
    return FormText().add("start", epochSecondsText(range.from)).add("end", epochSecondsText(range.to));
}

void notePartialTempoResult(Frames &frames, const JsonValue &root)
{
    if (root["status"].integer() != 0 || root["status"].string() == "PARTIAL")
        addWarning(frames, missingDataNotice(root["message"].text(u"PARTIAL"_s).left(500)));
}

Result<QueryStep> askTempo(const DataSourceSettings &source, const std::string &path, const FormText &form,
                           std::function<Frames(const JsonValue &)> read)
{
    EgressRequest request = TRY(requestTo(source, path, form.text()));
    request.headers.emplace_back("Accept", "application/json");
    return QueryStep(std::move(request), [read = std::move(read)](const EgressResponse &response) -> Result<Frames> {
        const JsonDocument body = TRY(jsonOfResponse(tempoName, response));
        if (!body.root().isObject() || body.root()["error"].exists()) // from a gateway
            return responseFailure(tempoName, response);
        Frames frames = read(body.root());
        notePartialTempoResult(frames, body.root());
        return frames;
    });
}

Result<Frames> tempoTraceFrames(EgressResponse response, bool isWrapped, const std::string &sourceUid, const std::string &id)
{
    if (response.status == 404)
        return traceFrames({}, TraceFormat::Otlp, sourceUid, id);
    if (response.status / 100 == 2 && !response.body.starts_with('{'))
        response.body = traceProtobufAsJson(response.body, isWrapped).value_or("");
    TRY(response.memory.add(response.body.size()));
    const JsonDocument body = TRY(jsonOfResponse(tempoName, response));
    SpanRecords spans = TRY(readOtlpSpans(isWrapped ? body.root()["trace"] : body.root(), response.memory));
    Frames frames = TRY(traceFrames(std::move(spans), TraceFormat::Otlp, sourceUid, id));
    notePartialTempoResult(frames, body.root());
    if (response.status == 206)
        addWarning(frames, missingDataNotice(u"HTTP 206"_s));
    if (FrameMeta &meta = frames.front().meta; !meta.notices.empty())
        meta.customJson = withMembersOfObject(meta.customJson, {{"partial", "true"}, {"message", body.root()["message"].json()}});
    return frames;
}

Result<QueryStep> tempoTrace(const SourceQuery &asked, const std::string &id)
{
    FormText form; // a range can cut off spans, so there is none by default
    if (const JsonValue shifts = asked.settings["traceQuery"]; isSettingOn(shifts["timeShiftEnabled"])) {
        const auto shift = [&shifts](const char *name) {
            return parseDuration(shifts[name].string().empty() ? "30m" : trimmed(shifts[name].string(), "-"));
        };
        const Millis before = TRY(shift("spanStartTimeShift"));
        const Millis after = TRY(shift("spanEndTimeShift"));
        form = tempoRange({asked.query.range.from - before, asked.query.range.to + after});
    }
    EgressRequest wrapped = TRY(requestTo(asked.source, "api/v2/traces/" + id, form.text()));
    EgressRequest bare = TRY(requestTo(asked.source, "api/traces/" + id, form.text()));
    for (EgressRequest *request : {&wrapped, &bare})
        request->headers.emplace_back("Accept", "application/protobuf");
    return QueryStep(std::move(wrapped), [bare, id, uid = asked.source.uid](EgressResponse response) -> Result<QueryStep> {
        if (response.status != 404)
            return QueryStep::from(tempoTraceFrames(std::move(response), true, uid, id));
        return QueryStep(bare, [id, uid](EgressResponse ofOlder) { return tempoTraceFrames(std::move(ofOlder), false, uid, id); });
    });
}

void noteOmittedSpans(Frame &frame, const JsonValue &traces, qint64 spansPerSet)
{
    const auto isCut = [](const JsonValue &set) { return std::cmp_greater(set["matched"].integer(), set["spans"].size()); };
    for (const JsonValue &trace : traces.elements()) {
        if (isCut(trace["spanSet"]) || std::ranges::any_of(trace["spanSets"].elements(), isCut))
            return noteLimitReached(frame, frame.rows(), "spss", spansPerSet);
    }
}

Result<QueryStep> tempoSearch(const SourceQuery &asked, const std::string &traceQl, ModelReader &reader)
{
    const qint64 limit = reader.count("limit", asked.model["limit"], 20), spansPerSet = reader.count("spss", asked.model["spss"], 3);
    const std::string_view table = reader.choice("tableType", asked.model["tableType"], {"traces", "spans", "raw"});
    TRY(reader.done());
    const FormText form =
        tempoRange(asked.query.range).add("q", traceQl).add("limit", std::to_string(limit)).add("spss", std::to_string(spansPerSet));
    return askTempo(
        asked.source, "api/search", form, [=, uid = asked.source.uid, isForPanel = asked.query.appliesFormat](const JsonValue &root) {
            Frame frame = table == "raw" ? Frame{.name = "Raw response", .fields = {plainField("response", Column::strings({root.json()}))}}
                          : table == "spans" ? tempoSpansTable(root["traces"], uid)
                                             : tempoTracesTable(root["traces"], uid, isForPanel);
            frame.meta.executedQueryString = traceQl;
            noteLimitReached(frame, root["traces"].size(), "limit", limit);
            if (table == "spans")
                noteOmittedSpans(frame, root["traces"], spansPerSet);
            return Frames{std::move(frame)};
        });
}

bool hasTempoExemplars(const JsonValue &series)
{
    return series["exemplars"].size() > 0;
}

Result<QueryStep> tempoMetrics(const SourceQuery &asked, const std::string &traceQl, ModelReader &reader)
{
    const auto &[source, query, settings, model] = asked;
    const bool isInstant = reader.choice("metricsQueryType", model["metricsQueryType"], {"range", "instant"}) == "instant";
    FormText form = tempoRange(query.range).add("q", traceQl).addIfSet("exemplars", reader.text("exemplars", model["exemplars"]));
    form.addIfSet("step", replacePromMacros(reader.text("step", model["step"]), query.range, query.interval, query.interval));
    TRY(reader.done());
    return askTempo(source, isInstant ? "api/metrics/query" : "api/metrics/query_range", form,
                    [isInstant, traceQl, own = query](const JsonValue &root) {
                        Frames frames = tempoSeries(root["series"], own, isInstant);
                        if (own.appliesFormat && std::ranges::any_of(root["series"].elements(), hasTempoExemplars))
                            frames.front().meta.notices.push_back(
                                {"info", userText("tempo.exemplars", u"Tempo has returned exemplars, which are not drawn."_s)});
                        signFrames(frames, own.refId, traceQl);
                        return frames;
                    });
}

Result<QueryStep> tempoQuery(const SourceQuery &asked)
{
    static const QRegularExpression metrics(
        uR"("(?:[^"\\]|\\.)*+"(*SKIP)(*FAIL)|\|\s*(rate|compare|(count|avg|sum|min|max|quantile|histogram)_over_time)\s*\()"_s);
    const JsonValue &model = asked.model;
    ModelReader reader(asked.query.refId);
    const std::string_view type =
        isLeftoverQueryType(model["queryType"].string())
            ? ""
            : reader.choice("queryType", model["queryType"], {"traceql", "traceId", "traceqlSearch", "nativeSearch", "serviceMap"});
    if (type == "serviceMap")
        return askServiceGraph(asked);
    if (type == "traceqlSearch" &&
        std::ranges::any_of(model["groupBy"].elements(), [](const JsonValue &each) { return each["tag"].exists(); }))
        reader.refuseIfSet(model, {"groupBy"});
    if (type.ends_with("Search"))
        return tempoSearch(
            asked, type == "nativeSearch" ? traceQlOfNativeSearch(model, reader) : traceQlOfFilters(model["filters"], reader), reader);
    const std::string text(trimmed(reader.text("query", model["query"])));
    if (type == "traceId" && !text.empty() && !isTraceId(text))
        reader.reject("query", model["query"], expectedTraceId());
    TRY(reader.done());
    if (text.empty())
        return Frames();
    return isTraceId(text)                    ? tempoTrace(asked, text)
           : fromUtf8(text).contains(metrics) ? tempoMetrics(asked, text, reader)
                                              : tempoSearch(asked, text, reader);
}

Result<QueryStep> tempoHealth(const SourceQuery &asked)
{
    EgressRequest request = TRY(requestTo(asked.source, "api/echo"));
    return QueryStep(std::move(request), [](const EgressResponse &response) {
        return response.status == 200 && trimmed(response.body).find_first_of("<{") != 0 ? Result<Frames>()
                                                                                         : responseFailure(tempoName, response);
    });
}

/// With `scoped`, which editors set, names come as TraceQL has them.
Frames tempoTagNames(bool isScoped, const JsonValue &root)
{
    std::set<std::string> names;
    for (const JsonValue &scope : root["scopes"].elements()) {
        for (const std::string &tag : textsIn(scope["tags"].elements(), {})) {
            if (isScoped || scope["name"].string() != "intrinsic")
                names.insert(isScoped ? scopedTraceQlTag(scope["name"].string(), tag) : tag);
        }
    }
    return optionsFrame({names.begin(), names.end()});
}

Result<QueryStep> tempoVariable(const SourceQuery &asked)
{
    static const QRegularExpression scoped(uR"(^(event|instrumentation|link|resource|span|)\.)"_s);
    const qint64 type = integerSetting(asked.model["type"], -1);
    const std::string label(asked.model["label"].string());
    constexpr qint64 recentSeconds = 1'800; // what Tempo searches without a range
    const std::chrono::seconds length(std::min<qint64>(integerSetting(asked.settings["timeRangeForTags"]), 1'000'000'000));
    FormText range;
    if (length.count() > 0 && length.count() != recentSeconds) {
        const TimeRange &shown = asked.query.range;
        range.add("start", epochSecondsText(std::max<TimePoint>(shown.from, shown.to - length))).add("end", epochSecondsText(shown.to));
    }
    if (type == 0)
        return askTempo(asked.source, "api/v2/search/tags", range, std::bind_front(tempoTagNames, asked.model["scoped"].boolean()));
    if (type != 1 || trimmed(label, ".").empty())
        return fail(ErrorCode::InvalidInput,
                    userText("loki.invalidVariableType", u"Variable query: expected type 0 (label names), or type 1 with a label"_s));
    const std::string tag = fromUtf8(label).contains(scoped) ? label : scopedTraceQlTag({}, label);
    return askTempo(asked.source, "api/v2/search/tag/" + percentEncode(tag) + "/values", range,
                    [](const JsonValue &root) { return optionsFrame(textsIn(root["tagValues"].elements(), "value")); });
}

} // namespace

SourceProtocol tempoProtocol()
{
    return {tempoQuery, tempoHealth, tempoVariable};
}

} // namespace mdash
