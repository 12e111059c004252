#include "features/alerting/evaluation/remotewrite.h"

#include "api/codec/bodyreader.h"
#include "base/json.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/states/alertinstance.h"
#include "panels/sourcetypes/sourcetype.h"

#include <bit>
#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>
#include <snappy.h>

#include <QUrl>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// `1: Label{1: name, 2: value}` for each label, sorted and none empty.
std::string remoteWriteLabels(const Labels &labels)
{
    std::string bytes;
    protozero::pbf_writer series(bytes);
    for (const auto &[name, value] : labels) {
        if (value.empty() || (name.starts_with("__") && name != "__name__"))
            continue;
        protozero::pbf_writer label(series, 1);
        label.add_string(1, name);
        label.add_string(2, value);
    }
    return bytes;
}

/// `WriteRequest{1: TimeSeries{labels, 2: Sample{1: value, 2: time} or 4: Histogram{…, 15: time}}}`.
std::string remoteWriteBody(const std::vector<AlertOutcome::Series> &samples, const std::vector<std::string> &ended, TimePoint time)
{
    constexpr std::uint64_t staleMarker = 0x7ff0000000000002; // the NaN that marks a series as stale in Prometheus
    std::string bytes, compressed;
    const auto add = [&](std::string series, std::uint64_t valueBits, const std::string &histogram) {
        std::string sample = histogram;
        protozero::pbf_writer fields(sample);
        if (histogram.empty())
            fields.add_fixed64(1, valueBits);
        fields.add_int64(histogram.empty() ? 2 : 15, epochMillisOf(time));
        protozero::pbf_writer(series).add_message(histogram.empty() ? 2 : 4, sample);
        protozero::pbf_writer(bytes).add_message(1, series);
    };
    for (const AlertOutcome::Series &each : samples) {
        if (each.value)
            add(remoteWriteLabels(each.labels), std::bit_cast<std::uint64_t>(*each.value), each.histogram);
    }
    for (const std::string &labels : ended)
        add(labels, staleMarker, {});
    snappy::Compress(bytes.data(), bytes.size(), &compressed);
    return compressed;
}

/// The contents of the fields with the number 1 in @p message.
std::vector<std::string> firstFieldsOf(const std::string &message)
{
    std::vector<std::string> fields;
    for (protozero::pbf_reader reader(message); reader.next(1);)
        fields.push_back(reader.get_bytes());
    return fields;
}

std::vector<std::string> seriesOfWrite(const EgressRequest &request)
{
    std::string bytes;
    snappy::Uncompress(request.body.data(), request.body.size(), &bytes);
    return firstFieldsOf(bytes);
}

} // namespace

std::vector<EgressRequest> halvesOfWrite(const EgressRequest &request)
{
    const std::vector<std::string> series = seriesOfWrite(request);
    if (series.size() < 2)
        return {};
    std::vector<EgressRequest> halves(2, request);
    std::array<std::string, 2> bytes;
    for (std::size_t i = 0; i < series.size(); ++i)
        protozero::pbf_writer(bytes[2 * i / series.size()]).add_message(1, series[i]);
    for (std::size_t i = 0; i < halves.size(); ++i)
        snappy::Compress(bytes[i].data(), bytes[i].size(), &halves[i].body);
    return halves;
}

std::string firstSeriesOfWrite(const EgressRequest &request)
{
    const std::vector<std::string> series = seriesOfWrite(request);
    Labels labels;
    for (const std::string &label : firstFieldsOf(series.empty() ? std::string() : series.front())) {
        protozero::pbf_reader reader(label);
        const std::string name = reader.next(1) ? reader.get_string() : std::string();
        labels[name] = reader.next(2) ? reader.get_string() : std::string();
    }
    return writeLabels(labels);
}

bool isRefusalOfSamples(const Result<EgressResponse> &response)
{
    return response && (response->status == 400 || response->status == 409);
}

WrittenSeries writtenSeriesOf(const std::string &targetUid, const AlertOutcome &outcome)
{
    WrittenSeries written{targetUid, {}, outcome.tick};
    for (const AlertOutcome::Series &each : outcome.series) {
        if (each.value)
            written.labels.insert(remoteWriteLabels(each.labels));
    }
    return written;
}

Result<EgressRequest> remoteWriteRequest(const DataSourceSettings &target, const std::vector<AlertOutcome::Series> &samples,
                                         const std::vector<std::string> &ended, TimePoint time)
{
    const auto document = JsonDocument::parse(target.jsonData);
    const JsonValue options = document ? document->root() : JsonValue();
    if (!sourceTypeOf(target.type).has(SourceCapability::RemoteWrite))
        return fail(ErrorCode::InvalidInput,
                    userText("evaluation.targetNotPrometheus",
                             u"target_datasource_uid refers to a data source of type %1, expected prometheus"_s, target.type));
    if (!asBoolean(options["allowAsRecordingRulesTarget"]).value_or(true))
        return fail(ErrorCode::InvalidInput,
                    userText("evaluation.targetNotAllowed", u"allowAsRecordingRulesTarget is disabled for the data source"_s));
    const std::string_view kind = options["prometheusType"].string();
    const char *path = kind == "Mimir" || kind == "Cortex" ? "api/v1/push" : "api/v1/write";
    const bool isAmazonWorkspace = target.url.find("/workspaces/ws-") != std::string::npos;
    auto request = TRY(requestTo(target, isAmazonWorkspace ? "api/v1/remote_write" : path));
    // for these backends, the write path is a sibling of the read path
    if (constexpr std::string_view below = "/prometheus/api/v1/push"; request.url.ends_with(below))
        request.url.replace(request.url.size() - below.size(), below.size(), "/api/v1/push");
    request.method = "POST";
    request.headers.insert(
        request.headers.end(),
        {{"Content-Type", "application/x-protobuf"}, {"Content-Encoding", "snappy"}, {"X-Prometheus-Remote-Write-Version", "0.1.0"}});
    request.body = remoteWriteBody(samples, ended, time);
    return request;
}

std::string alternativeWriteUrl(const DataSourceSettings &target, const EgressRequest &request)
{
    const auto options = JsonDocument::parse(target.jsonData);
    if ((options && options->root()["prometheusType"].string() == "Prometheus") || request.url.ends_with("/remote_write"))
        return {};
    if (constexpr std::string_view usual = "/write";
        options && options->root()["prometheusType"].string() == "Thanos" && request.url.ends_with(usual))
        return request.url.substr(0, request.url.size() - usual.size()) + "/receive";
    QString path = QUrl(fromUtf8(target.url)).adjusted(QUrl::StripTrailingSlash).path(QUrl::FullyEncoded);
    if (path.endsWith("/api/prom"_L1))
        path += "/push"_L1;
    else
        path = (path.endsWith("/prometheus"_L1) ? path.section(u'/', 0, -2) : QString()) + "/api/v1/push"_L1;
    const QUrl first(fromUtf8(request.url));
    QUrl url = first;
    url.setPath(path, QUrl::TolerantMode);
    return url == first ? std::string() : url.toEncoded().toStdString();
}

Result<void> remoteWriteResult(const Result<EgressResponse> &response)
{
    if (!response)
        return tl::unexpected(response.error());
    if (response->status / 100 == 2)
        return {};
    return fail(ErrorCode::BadGateway, userText("evaluation.targetError", u"the data source returned %1: %2"_s, response->status,
                                                fromUtf8(response->body.substr(0, 400)).remove(QChar(0)).simplified()));
}

} // namespace mdash
