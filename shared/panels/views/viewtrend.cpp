#include "panels/fields/viewjoin.h"
#include "panels/views/viewaxes.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>

namespace mdash {
namespace {

/// The numbers of @p frame beside a time that is the place of @p x among @p all.
PanelFrame rankedAlong(const PanelFrame &frame, const PanelField &x, const view::Numbers &all, bool &repeats)
{
    PanelField ranks;
    ranks.field.values = Column(FieldType::Time);
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        if (const auto number = x.numberAt(row))
            ranks.field.values.append(static_cast<std::int64_t>(std::ranges::lower_bound(all, *number) - all.begin()));
        else
            ranks.field.values.appendNull();
    }
    std::vector<std::int64_t> taken;
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        if (!ranks.field.values.isNull(row))
            taken.push_back(ranks.field.values.times()[row]);
    }
    std::ranges::sort(taken);
    repeats = repeats || std::ranges::adjacent_find(taken) != taken.end();
    PanelFrame ranked{frame.name, frame.refId, {}, {std::move(ranks)}};
    std::ranges::copy_if(frame.fields, std::back_inserter(ranked.fields),
                         [&](const PanelField &field) { return &field != &x && field.isNumber(); });
    return ranked;
}

} // namespace

void buildTrend(const ViewInput &input, PanelView &view)
{
    const std::string asked = input.context.replaced(input.options()["xField"].string());
    std::vector<std::pair<const PanelFrame *, const PanelField *>> sources;
    view::Numbers all;
    for (const PanelFrame &frame : input.frames) {
        const PanelField *x = asked.empty() ? frame.first(FieldType::Number) : frame.named(asked);
        if (!x)
            continue;
        sources.emplace_back(&frame, x);
        for (std::size_t row = 0; row < frame.rows(); ++row) {
            if (const auto number = x->numberAt(row))
                all.push_back(*number);
        }
    }
    std::ranges::sort(all);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    PanelFrames ranked;
    bool repeats = false;
    for (const auto &[frame, x] : sources)
        ranked.push_back(rankedAlong(*frame, *x, all, repeats));
    std::erase_if(ranked, [](const PanelFrame &frame) { return frame.fields.size() < 2; });
    if (all.empty() || ranked.empty())
        return showUnfitAsTable(
            input, "A trend needs numbers in " + (asked.empty() ? "one field" : "the field " + asked) + " for x, and in another for y",
            view);
    if (repeats)
        view.notices.push_back({"warning", "Of rows with the same x the last is shown. An XY chart shows them all."});

    buildTimeSeries({input.panel, ranked, input.context}, view);
    view::TrendBody body{std::get<view::TimeSeriesBody>(std::move(view.body)), {}, horizontalAxis(*sources.front().second, input.context)};
    for (const std::int64_t rank : expandedTimes(body.chart.x))
        body.x.push_back(all[std::min(static_cast<std::size_t>(rank), all.size() - 1)]);
    for (view::Series &series : body.chart.series) {
        if (ranked.size() > 1 && std::holds_alternative<double>(series.spanNulls)) // over the x that only other frames have
            series.spanNulls = true;
    }
    view.body = std::move(body);
}

} // namespace mdash
