#include "features/alerting/evaluation/remotewrite.h"

#include "base/json.h"
#include "base/utf8.h"

#include <protozero/pbf_writer.hpp>
#include <snappy.h>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// `WriteRequest{1: TimeSeries{1: Label{1: name, 2: value}, 2: Sample{1: value, 2: time}}}`, labels sorted and none empty.
std::string remoteWriteBody(const AlertOutcome &outcome)
{
    std::string bytes, compressed;
    protozero::pbf_writer request(bytes);
    for (const AlertOutcome::Series &each : outcome.series) {
        if (!each.value)
            continue;
        protozero::pbf_writer series(request, 1);
        for (const auto &[name, value] : each.labels) {
            if (value.empty() || (name.starts_with("__") && name != "__name__"))
                continue;
            protozero::pbf_writer label(series, 1);
            label.add_string(1, name);
            label.add_string(2, value);
        }
        protozero::pbf_writer sample(series, 2);
        sample.add_double(1, *each.value);
        sample.add_int64(2, outcome.tick);
    }
    snappy::Compress(bytes.data(), bytes.size(), &compressed);
    return compressed;
}

} // namespace

Result<EgressRequest> remoteWriteRequest(const DataSourceSettings &target, const AlertOutcome &outcome)
{
    const auto document = JsonDocument::parse(target.jsonData);
    const JsonValue options = document ? document->root() : JsonValue();
    if (target.type != "prometheus" && target.type != "victoriametrics-metrics-datasource")
        return fail(ErrorCode::InvalidInput,
                    u"target_datasource_uid names one of type %1, expected a Prometheus"_s.arg(fromUtf8(target.type)));
    if (!options["allowAsRecordingRulesTarget"].boolean(true))
        return fail(ErrorCode::InvalidInput, u"the data source has allowAsRecordingRulesTarget switched off"_s);
    const std::string_view kind = options["prometheusType"].string();
    auto request = requestTo(target, kind == "Mimir" || kind == "Cortex" ? "api/v1/push" : "api/v1/write");
    if (!request)
        return request;
    if (constexpr std::string_view below = "/prometheus/api/v1/push"; request->url.ends_with(below)) // these write beside where they read
        request->url.replace(request->url.size() - below.size(), below.size(), "/api/v1/push");
    request->method = "POST";
    request->headers.insert(
        request->headers.end(),
        {{"Content-Type", "application/x-protobuf"}, {"Content-Encoding", "snappy"}, {"X-Prometheus-Remote-Write-Version", "0.1.0"}});
    request->body = remoteWriteBody(outcome);
    return request;
}

Result<void> remoteWriteResult(const Result<EgressResponse> &answer)
{
    if (!answer)
        return tl::unexpected(answer.error());
    if (answer->status / 100 == 2)
        return {};
    return fail(
        ErrorCode::BadGateway,
        u"the data source answered %1: %2"_s.arg(answer->status).arg(fromUtf8(answer->body.substr(0, 200)).remove(QChar(0)).simplified()));
}

} // namespace mdash
