#include "features/datasources/queries/graphite/graphiteresponse.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sparsetable.h"
#include "frames/numbertext.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Graphite writes infinity as 1e9999, which overflows a double.
std::string withoutInfinities(std::string body)
{
    for (const std::string_view infinity : {"[1e9999,", "[-1e9999,"}) {
        const std::string none = "[null," + std::string(infinity.size() - 6, ' ');
        for (auto at = body.find(infinity); at != std::string::npos; at = body.find(infinity, at))
            std::ranges::copy(none, body.data() + at);
    }
    return body;
}

Result<JsonDocument> graphiteList(const EgressResponse &response)
{
    constexpr JsonLimits limits{.bytes = 65u << 20};
    if (response.status >= 300) {
        const std::string_view words = trimmed(response.body);
        return upstreamFailure(u"Graphite"_s, response.status,
                               words.starts_with('<') || response.status < 400 ? "" : words.substr(0, words.find('\n')));
    }
    auto document = JsonDocument::parse(response.body, limits);
    if (!document)
        document = JsonDocument::parse(withoutInfinities(response.body), limits);
    if (!document || !(document->root().isArray() || document->root()["results"].isArray()))
        return upstreamFailure(u"Graphite"_s, response.status);
    return document;
}

std::int64_t graphiteMillis(const JsonValue &seconds)
{
    return static_cast<std::int64_t>(std::clamp(seconds.number(), -1e11, 1e11) * 1000);
}

Frame graphiteFrame(const JsonValue &series)
{
    Field time = plainField("time", Column(FieldType::Time)), value = plainField("value", Column(FieldType::Number));
    for (const JsonValue &point : series["datapoints"].elements()) {
        const std::vector<JsonValue> parts = point.elements();
        if (parts.size() < 2)
            continue;
        time.values.append(graphiteMillis(parts[1]));
        parts[0].isNumber() ? value.values.append(parts[0].number()) : value.values.appendNull();
    }
    Frame frame;
    frame.name = value.config.displayNameFromDS = textSetting(series["target"]);
    frame.meta.type = "timeseries-multi";
    Labels &labels = value.labels.emplace();
    for (const auto &[tag, text] : series["tags"].members())
        labels.emplace(tag, textSetting(text));
    labels.emplace("name", frame.name);
    frame.fields = {std::move(time), std::move(value)};
    return frame;
}

/// The tag `name` is the path before aliasing, and is the same for all series after groupByNode().
void labelByGraphiteTarget(Frames &frames, const DataQuery &query)
{
    if (!needsCompleteResponse(query))
        return;
    for (Frame &frame : frames)
        frame.fields.back().labels->insert_or_assign("name", frame.name);
}

} // namespace

Result<Frames> graphiteSeries(const EgressResponse &response, const DataQuery &query)
{
    constexpr std::size_t maxShown = 100'000;
    const JsonDocument list = TRY(graphiteList(response));
    if (list.root().size() > query.mostSeries)
        return tooManySeries(query.mostSeries);
    Frames frames;
    for (const JsonValue &series : list.root().elements()) {
        if (frames.size() < maxShown)
            frames.push_back(graphiteFrame(series));
    }
    labelByGraphiteTarget(frames, query);
    if (list.root().size() > maxShown)
        addWarning(frames, userText("graphite.seriesTruncated", u"Only the first 100,000 series are shown."_s));
    return frames;
}

Result<Frames> graphiteEvents(const EgressResponse &response)
{
    return graphiteList(response).map([](const JsonDocument &list) {
        SparseTable table;
        for (const JsonValue &event : list.root().elements()) {
            table.setTime("time", graphiteMillis(event["when"]));
            table.set("title", event["what"]);
            table.set("text", event["data"]);
            table.setText("tags", event["tags"].isArray() ? event["tags"].json() : event["tags"].text().replace(u' ', u',').toStdString());
            table.endRow();
        }
        return Frames{table.take()};
    });
}

Result<std::vector<std::string>> graphiteNames(const EgressResponse &response, bool wantsPoints)
{
    return graphiteList(response).map([wantsPoints](const JsonDocument &list) {
        std::vector<std::string> found;
        for (const JsonValue &each : (list.root().isArray() ? list.root() : list.root()["results"]).elements()) {
            if (!wantsPoints) {
                found.emplace_back(each.string(each["text"].string(each["target"].string())));
                continue;
            }
            for (const JsonValue &point : each["datapoints"].elements()) {
                if (const auto parts = point.elements(); !parts.empty() && parts[0].isNumber())
                    found.push_back(plainText(parts[0].number()));
            }
        }
        return found;
    });
}

} // namespace mdash
