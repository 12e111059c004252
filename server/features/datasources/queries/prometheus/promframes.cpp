#include "features/datasources/queries/prometheus/promframes.h"

#include "base/json.h"
#include "base/utf8.h"

#include <cmath>

namespace mdash {
namespace {

constexpr const char *metricNameLabel = "__name__";

std::string quotedLabel(std::string_view text)
{
    std::string result = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\')
            result += '\\';
        if (c == '\n')
            result += "\\n";
        else
            result += c;
    }
    return result + '"';
}

FrameMeta metaOf(const PromTarget &target, std::string type, std::string resultType)
{
    FrameMeta meta;
    meta.type = std::move(type);
    meta.resultType = std::move(resultType);
    meta.executedQueryString = target.executed;
    return meta;
}

Frame seriesFrame(PromSeries series, const PromTarget &target, const std::string &resultType)
{
    const bool isMatrix = resultType == "matrix";
    Frame frame{.name = promSeriesName(series.metric, target), .refId = target.refId, .meta = metaOf(target, isMatrix ? "timeseries-multi" : "numeric-multi", resultType), .fields = {}};
    frame.fields = {plainField("Time", Column::times(std::move(series.times))),
                    plainField("Value", Column::numbers(std::move(series.values)))};
    if (isMatrix)
        frame.fields[0].config.intervalMs = static_cast<double>(target.step.count());
    frame.fields[1].labels = std::move(series.metric);
    frame.fields[1].config.displayNameFromDS = frame.name;
    return frame;
}

Frame histogramFrame(const PromHistogram &histogram, const PromTarget &target, const std::string &resultType)
{
    Frame frame{.name = promSeriesName(histogram.metric, target), .refId = target.refId, .meta = metaOf(target, "heatmap-cells", resultType), .fields = {}};
    Column time(FieldType::Time), low(FieldType::Number), high(FieldType::Number), count(FieldType::Number), layout(FieldType::Number);
    for (const PromBucket &bucket : histogram.buckets) {
        time.append(bucket.time);
        low.append(bucket.low);
        high.append(bucket.high);
        count.append(bucket.count);
        layout.append(0.0);
    }
    frame.fields = {plainField("xMax", time), plainField("yMin", low), plainField("yMax", high), plainField("count", count),
                    plainField("yLayout", layout)};
    frame.fields[0].config.intervalMs = static_cast<double>(target.step.count());
    frame.fields[3].labels = histogram.metric;
    if (target.mostSeries != SIZE_MAX) // for recording rules
        JsonWriter(frame.meta.customJson).beginObject().member("count", histogram.count).member("sum", histogram.sum).endObject();
    return frame;
}

Frame textFrame(const PromAnswer &answer, const PromTarget &target)
{
    Frame frame{.name = {}, .refId = target.refId, .meta = metaOf(target, "", "string"), .fields = {}};
    frame.fields = {plainField("Time", Column::times({answer.textTime})), plainField("Value", Column::strings({answer.text}))};
    return frame;
}

/// Of the exemplars of each step, largest first, those that are two standard deviations apart: enough to see, few to draw.
std::vector<PromAnswer::Exemplar> sampled(std::vector<PromAnswer::Exemplar> exemplars, Millis step)
{
    double sum = 0, squares = 0;
    std::map<std::int64_t, std::vector<PromAnswer::Exemplar>> byStep;
    for (PromAnswer::Exemplar &exemplar : exemplars) {
        sum += exemplar.value;
        squares += exemplar.value * exemplar.value;
        byStep[exemplar.time / std::max<std::int64_t>(1, step.count())].push_back(std::move(exemplar));
    }
    const auto count = static_cast<double>(exemplars.size());
    const double deviation = count > 1 ? std::sqrt(std::max(0.0, (squares - sum * sum / count) / (count - 1))) : 0;
    std::vector<PromAnswer::Exemplar> kept;
    for (auto &[bucket, group] : byStep) {
        std::stable_sort(group.begin(), group.end(), [](const auto &a, const auto &b) { return a.value > b.value; });
        double previous = 0;
        for (std::size_t i = 0; i < group.size(); ++i) {
            if (i > 0 && previous - group[i].value < 2 * deviation)
                continue;
            previous = group[i].value;
            kept.push_back(std::move(group[i]));
        }
    }
    return kept;
}

Frame exemplarFrame(std::vector<PromAnswer::Exemplar> all, const PromTarget &target)
{
    const auto exemplars = sampled(std::move(all), target.step);
    Frame frame{.name = "exemplar", .refId = target.refId, .meta = metaOf(target, "", "exemplar"), .fields = {}};
    Column time(FieldType::Time), value(FieldType::Number);
    std::map<std::string, Column> labels;
    for (const auto &exemplar : exemplars) {
        for (const auto &[name, text] : exemplar.labels)
            labels.emplace(name, Column(FieldType::String));
    }
    for (const auto &exemplar : exemplars) {
        time.append(exemplar.time);
        value.append(exemplar.value);
        for (auto &[name, column] : labels) {
            const auto found = exemplar.labels.find(name);
            column.append(found == exemplar.labels.end() ? std::string() : found->second);
        }
    }
    frame.fields = {plainField("Time", std::move(time)), plainField("Value", std::move(value))};
    for (auto &[name, column] : labels)
        frame.fields.push_back(plainField(name, std::move(column)));
    return frame;
}

} // namespace

std::string withLabelValues(std::string_view text, const Labels &metric)
{
    std::string name;
    for (;;) {
        const auto begin = text.find("{{");
        const auto end = begin == std::string_view::npos ? begin : text.find("}}", begin);
        if (end == std::string_view::npos)
            return name.append(text);
        name.append(text.substr(0, begin));
        const auto label = metric.find(std::string(trimmed(text.substr(begin + 2, end - begin - 2))));
        if (label != metric.end())
            name += label->second;
        text.remove_prefix(end + 2);
    }
}

std::string promMetricText(const Labels &metric)
{
    std::string text;
    const auto name = metric.find(metricNameLabel);
    std::string inner;
    for (const auto &[label, value] : metric) {
        if (label == metricNameLabel)
            continue;
        inner += inner.empty() ? "" : ", ";
        inner += label + '=' + quotedLabel(value);
    }
    if (name != metric.end())
        text = name->second;
    if (text.empty() || !inner.empty())
        text += '{' + inner + '}';
    return text;
}

std::string promSeriesName(const Labels &metric, const PromTarget &target)
{
    std::string name;
    if (target.legendFormat == "__auto")
        name = metric.empty() ? "{}" : "";
    else if (target.legendFormat.empty())
        name = promMetricText(metric);
    else
        name = withLabelValues(target.legendFormat, metric);
    return name == "{}" ? target.expr : name;
}

Frames promFrames(PromAnswer answer, const PromTarget &target)
{
    Frames frames;
    frames.reserve(answer.series.size());
    for (PromSeries &series : answer.series)
        frames.push_back(seriesFrame(std::move(series), target, answer.resultType));
    for (const PromHistogram &histogram : answer.histograms)
        frames.push_back(histogramFrame(histogram, target, answer.resultType));
    if (answer.resultType == "string")
        frames.push_back(textFrame(answer, target));
    if (!answer.exemplars.empty())
        frames.push_back(exemplarFrame(std::move(answer.exemplars), target));
    answer.notices.insert(answer.notices.end(), target.notices.begin(), target.notices.end());
    if (!answer.notices.empty()) {
        if (frames.empty())
            frames.push_back({.name = {}, .refId = target.refId, .meta = metaOf(target, "", answer.resultType), .fields = {}});
        frames.front().meta.notices = std::move(answer.notices);
    }
    return frames;
}

} // namespace mdash
