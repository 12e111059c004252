#include "panels/views/viewexemplars.h"

#include "base/computation.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewvalue.h"
#include "panels/links/linkrule.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct FoundExemplar
{
    view::Exemplar shown;
    const PanelFrame *frame = nullptr;
    std::size_t row = 0;
    std::vector<std::string_view> refIds; // the quantiles of one histogram all return the same exemplars
};

Labels exemplarLabelsAt(const PanelFrame &frame, std::size_t row)
{
    Labels labels;
    for (const PanelField &each : frame.fields) {
        const Column &values = each.field.values;
        if (values.type() == FieldType::String && !values.isNull(row) && !values.strings()[row].empty())
            labels.emplace(each.field.name, values.strings()[row]);
    }
    return labels;
}

std::vector<FoundExemplar> distinctExemplars(const PanelFrames &frames, const TimeRange &range)
{
    std::vector<FoundExemplar> found;
    std::map<std::tuple<std::int64_t, double, Labels>, std::size_t> indexes;
    for (const PanelFrame &frame : frames) {
        const PanelField *times = frame.first(FieldType::Time), *values = frame.first(FieldType::Number);
        for (std::size_t row = 0; times && values && row < frame.rows(); ++row) {
            const std::int64_t time = times->field.values.times()[row];
            const auto value = values->numberAt(row);
            if (!value || TimePoint(Millis(time)) < range.from || TimePoint(Millis(time)) > range.to)
                continue;
            Labels labels = exemplarLabelsAt(frame, row);
            const auto [known, isNew] = indexes.try_emplace({time, *value, labels}, found.size());
            if (isNew)
                found.push_back({{.time = time, .value = *value, .labels = std::move(labels)}, &frame, row, {}});
            found[known->second].refIds.emplace_back(frame.refId);
        }
    }
    return found;
}

void keepLargestExemplars(std::vector<FoundExemplar> &found, std::vector<Notice> &notices)
{
    constexpr std::size_t maxExemplars = 1'000;
    if (found.size() <= maxExemplars)
        return;
    notices.push_back(
        {"info", userText("panels.exemplarsLimited", u"The largest %1 of %2 exemplars are shown."_s, maxExemplars, found.size())});
    std::ranges::stable_sort(found, std::greater(), [](const FoundExemplar &each) { return each.shown.value; });
    found.resize(maxExemplars);
}

/// A query may add labels and remove others, so only those that both have are compared.
bool isSeriesOfExemplar(const PanelField &field, const Labels &labels)
{
    const auto agrees = [&labels](const auto &label) {
        const auto own = labels.find(label.first);
        return own == labels.end() || own->second == label.second;
    };
    return field.isNumber() && (!field.field.labels || std::ranges::all_of(*field.field.labels, agrees));
}

/// Gives the exemplar the first matching series of each of its queries, and the unit of the first.
void assignExemplarToSeries(FoundExemplar &found, const ViewInput &input)
{
    view::Exemplar &shown = found.shown;
    for (const PanelFrame &frame : input.frames) {
        checkpoint();
        if (std::ranges::count(found.refIds, frame.refId) == 0)
            continue;
        const auto field =
            std::ranges::find_if(frame.fields, [&shown](const PanelField &each) { return isSeriesOfExemplar(each, shown.labels); });
        if (field == frame.fields.end())
            continue;
        if (shown.series.empty())
            shown.text = ValueDisplay(*field, input.context).format(shown.value).joined();
        shown.series.push_back(field->name);
        std::erase(found.refIds, frame.refId);
    }
}

} // namespace

bool drawsExemplars(std::string_view panelType)
{
    return panelType == "timeseries" || panelType == "candlestick" || panelType == "heatmap";
}

bool isExemplarFrame(const Frame &frame)
{
    return frame.meta.resultType == "exemplar";
}

Frames takeExemplarFrames(Frames &frames)
{
    Frames exemplars;
    std::ranges::copy_if(frames, std::back_inserter(exemplars), isExemplarFrame);
    std::erase_if(frames, isExemplarFrame);
    return exemplars;
}

void addExemplars(const Frames &frames, const ViewInput &input, PanelView &view)
{
    auto *graph = std::get_if<view::TimeSeriesBody>(&view.body);
    auto *heatmap = std::get_if<view::HeatmapBody>(&view.body);
    if (frames.empty() || (!graph && !heatmap))
        return;
    const PanelFrames resolved = resolveFieldOptions(frames, {}, {}, input.context, view.notices);
    std::vector<FoundExemplar> found = distinctExemplars(resolved, input.context.range);
    keepLargestExemplars(found, view.notices);
    std::ranges::stable_sort(found, {}, [](const FoundExemplar &each) { return each.shown.time; });
    const JsonValue axis = graph ? input.panel.fieldConfig["defaults"] : input.options()["yAxis"];
    const ValueFormat format(axis["unit"].string("short"), std::nullopt, input.context.format());
    for (FoundExemplar &each : found) {
        each.shown.text = format.format(each.shown.value).joined();
        each.shown.links = linksOfRow(*each.frame, each.row, input.context);
        if (graph)
            assignExemplarToSeries(each, input);
        else
            each.shown.colour = colourNamed(input.options()["exemplars"]["color"].string("rgba(255,0,255,0.7)"));
        (graph ? graph->exemplars : heatmap->exemplars).push_back(std::move(each.shown));
    }
}

} // namespace mdash
