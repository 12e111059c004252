#include "frames/checkedless.h"
#include "panels/fields/viewjoin.h"
#include "panels/fields/viewmacros.h"
#include "panels/views/viewaxes.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Maps each x to its own synthetic time, so that a trend can be joined and downsampled like a time series. The times are spaced like the x
/// values on the axis, so only points within one pixel are merged.
class TrendTimes
{
public:
    TrendTimes(view::Numbers all, bool isLinear) : m_x(std::move(all))
    {
        constexpr double span = 1e12;
        std::ranges::sort(m_x, checkedLess);
        m_x.erase(std::unique(m_x.begin(), m_x.end()), m_x.end());
        const auto bent = [&](double x) { return isLinear ? x : m_x.front() > 0 ? std::log(x) : std::asinh(x); };
        for (const double x : m_x) {
            const double ratio = (bent(x) - bent(m_x.front())) / (bent(m_x.back()) - bent(m_x.front()));
            m_times.push_back(m_times.empty() ? 0 : std::max(m_times.back() + 1, static_cast<std::int64_t>(std::fmin(ratio, 1) * span)));
        }
    }

    [[nodiscard]] std::int64_t timeOf(double x) const { return *(m_times.begin() + (std::ranges::lower_bound(m_x, x) - m_x.begin())); }
    [[nodiscard]] double xAt(std::int64_t time) const
    {
        return *(m_x.begin() + (std::lower_bound(m_times.begin(), m_times.end() - 1, time) - m_times.begin()));
    }

private:
    view::Numbers m_x;
    std::vector<std::int64_t> m_times;
};

bool isTrendValue(const PanelField &field)
{
    return field.isNumber() || field.field.type() == FieldType::Boolean;
}

/// Returns the other fields of @p frame with the synthetic times of @p x.
PanelFrame timedAlong(const PanelFrame &frame, const PanelField &x, const TrendTimes &times, bool &repeats)
{
    PanelField time;
    time.field.values = Column(FieldType::Time);
    std::vector<std::int64_t> taken;
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        if (const auto number = x.numberAt(row))
            time.field.values.append(taken.emplace_back(times.timeOf(*number)));
        else
            time.field.values.appendNull();
    }
    std::ranges::sort(taken, checkedLess);
    repeats = repeats || std::ranges::adjacent_find(taken) != taken.end();
    PanelFrame timed{frame.name, frame.refId, {}, {std::move(time)}};
    std::ranges::copy_if(frame.fields, std::back_inserter(timed.fields),
                         [&](const PanelField &field) { return &field != &x && isTrendValue(field); });
    return timed;
}

using TrendSources = std::vector<std::pair<const PanelFrame *, const PanelField *>>; // each frame with its x field

/// Links refer to the fields of the data, and not to those of timedAlong().
void linkTrendSeries(CheckedVector<view::Series> &all, const TrendSources &sources, const ViewContext &context)
{
    auto series = all.begin();
    for (const auto &[frame, x] : sources) {
        for (const PanelField &field : frame->fields) {
            if (&field != x && isTrendValue(field) && series != all.end())
                (series++)->links = linksFor({.frame = *frame, .field = field, .isOpen = true}, context);
        }
    }
}

} // namespace

void buildTrend(const ViewInput &input, PanelView &view)
{
    const std::string requested = input.context.replaced(input.options()["xField"].string());
    TrendSources sources;
    view::Numbers all;
    for (const PanelFrame &frame : input.frames) {
        const PanelField *x = requested.empty() ? frame.first(FieldType::Number) : frame.named(requested);
        if (!x || std::ranges::none_of(frame.fields, [&](const PanelField &field) { return &field != x && isTrendValue(field); }))
            continue;
        sources.emplace_back(&frame, x);
        for (std::size_t row = 0; row < frame.rows(); ++row) {
            if (const auto number = x->numberAt(row))
                all.push_back(*number);
        }
    }
    if (all.empty())
        return showUnfitAsTable(input,
                                requested.empty()
                                    ? userText("panels.trendFields", u"A trend needs one numeric field for x and another for y"_s)
                                    : userText("panels.trendNamedField",
                                               u"A trend needs numeric values in the field %1 for x, and another numeric field for y"_s,
                                               requested),
                                view);
    noteFramesLeftOut(sources.size(), input.frames, view.notices);
    const view::Axis axis = horizontalAxis(*sources.front().second, input.context);
    const TrendTimes times(std::move(all), axis.scale.kind == "linear");
    PanelFrames timed;
    bool repeats = false;
    for (const auto &[frame, x] : sources)
        timed.push_back(timedAlong(*frame, *x, times, repeats));
    if (repeats)
        view.notices.push_back(
            {"warning",
             userText("panels.duplicateX", u"For rows with the same x value, only the last is shown. An XY chart shows them all."_s)});

    buildTimeSeries({input.panel, timed, input.context}, view);
    view::TrendBody body{std::get<view::TimeSeriesBody>(std::move(view.body)), {}, axis};
    for (const std::int64_t time : expandedTimes(body.chart.x))
        body.x.push_back(times.xAt(time));
    body.chart.x = view::EvenTimes{0, 1, body.x.size()};
    linkTrendSeries(body.chart.series, sources, input.context);
    for (view::Series &series : body.chart.series) {
        if (timed.size() > 1 && std::holds_alternative<double>(series.spanNulls)) // connect across x values that only other frames have
            series.spanNulls = true;
    }
    view.body = std::move(body);
}

} // namespace mdash
