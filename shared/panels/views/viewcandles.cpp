#include "base/asciitext.h"
#include "base/computation.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewjoin.h"
#include "panels/views/panelchoices.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>
#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int pixelsPerCandle = 3;

/// Finds the series for each part of a candle. One series may be used for several parts.
class CandleParts
{
public:
    CandleParts(std::vector<view::Series> all, const ViewInput &input, std::vector<Notice> &notices)
        : m_all(std::move(all)), m_input(input), m_notices(notices)
    {
        for (const PanelFrame &frame : input.frames) {
            for (const PanelField &field : frame.fields) {
                checkpoint();
                m_ownNames.emplace(field.name, field.field.name);
            }
        }
    }

    /// Returns the series that `options.fields` names, or else one with a default name. The first default name is also the option's name.
    std::optional<view::Series> take(std::initializer_list<std::string_view> defaultValue)
    {
        if (const std::string name = m_input.context.replaced(m_input.options()["fields"][*defaultValue.begin()].string()); !name.empty()) {
            if (auto named = takeIf([&](const std::string &one) { return one == name; }))
                return named;
            if (!m_all.empty())
                warnMissingField(name, m_notices);
        }
        return takeIf([&](const std::string &one) { return std::ranges::count(defaultValue, lowered(one)) > 0; });
    }

    /// Takes the first series whose display name or own name satisfies @p fits.
    template<class Fits>
    std::optional<view::Series> takeIf(Fits fits)
    {
        for (std::size_t i = 0; i < m_all.size(); ++i) {
            if (fits(m_all[i].name) || fits(m_ownNames[m_all[i].name])) {
                m_taken.insert(i);
                return m_all[i];
            }
        }
        return std::nullopt;
    }

    void moveOthersTo(std::vector<view::Series> &series)
    {
        for (std::size_t i = 0; i < m_all.size(); ++i) {
            if (!m_taken.contains(i))
                series.push_back(std::move(m_all[i]));
        }
    }

private:
    std::vector<view::Series> m_all;
    const ViewInput &m_input;
    std::vector<Notice> &m_notices;
    std::unordered_map<std::string, std::string> m_ownNames; // by display name
    std::set<std::size_t> m_taken;
};

template<class Value>
view::Series derivedPrice(view::Series like, std::string name, Value value)
{
    like.name = std::move(name);
    like.hidden.legend = true;
    for (std::size_t row = 0; row < like.values.size(); ++row) {
        checkpoint();
        like.values[row] = value(row);
    }
    return like;
}

/// Returns open, high, low and close, taken from @p parts or derived from each other. Empty if there is no price.
std::vector<view::Series> takePrices(CandleParts &parts)
{
    auto open = parts.take({"open", "o"});
    auto high = parts.take({"high", "h", "max"});
    auto low = parts.take({"low", "l", "min"});
    auto close = parts.take({"close", "c"});
    if (!open && !close) {
        open = parts.takeIf([](const std::string &) { return true; });
        if (!open)
            return {};
    }
    if (!close)
        close = derivedPrice(*open, "Next open", [&](std::size_t row) { return open->values[std::min(row + 1, open->values.size() - 1)]; });
    if (!open)
        open = derivedPrice(*close, "Previous close", [&](std::size_t row) { return close->values[row > 0 ? row - 1 : 0]; });
    if (!high)
        high = derivedPrice(*open, "High", [&](std::size_t row) { return std::fmax(open->values[row], close->values[row]); });
    if (!low)
        low = derivedPrice(*open, "Low", [&](std::size_t row) { return std::fmin(open->values[row], close->values[row]); });
    high->axis = low->axis = close->axis = open->axis;
    return {*std::move(open), *std::move(high), *std::move(low), *std::move(close)};
}

/// Merges the values @p before and @p next of two consecutive periods for series number @p part.
double candleExtended(const view::Candles &candles, std::size_t part, double before, double next)
{
    checkpoint();
    if (std::isnan(before) || std::isnan(next))
        return std::isnan(before) ? next : before;
    if (part == candles.high || part == candles.low)
        return part == candles.high ? std::max(before, next) : std::min(before, next);
    return part == candles.volume ? before + next : part == candles.open ? before : next;
}

void mergeCandles(std::size_t limit, const view::Candles &candles, view::TimeSeriesBody &body, PanelView &view)
{
    const std::vector<std::int64_t> times = expandedTimes(body.x);
    const std::size_t group = (times.size() + limit - 1) / limit;
    if (group < 2)
        return;
    std::vector<std::int64_t> starts;
    for (std::size_t row = 0; row < times.size(); row += group)
        starts.push_back(times[row]);
    for (std::size_t part = 0; part < body.series.size(); ++part) {
        view::Numbers merged(starts.size(), std::nan(""));
        for (std::size_t row = 0; row < times.size(); ++row)
            merged[row / group] = candleExtended(candles, part, merged[row / group], body.series[part].values[row]);
        body.series[part].values = std::move(merged);
    }
    body.x = compactTimes(std::move(starts));
    view.notices.push_back({"info", userText("panels.candlesAggregated", u"Each candle represents %1 rows."_s, group)});
}

/// If candles are also shown, the volume uses only the bottom quarter.
void addVolumeAxis(view::Series &volume, bool isAlone, std::vector<view::Axis> &axes)
{
    view::Axis &axis = axes.emplace_back();
    axis.id = volume.axis = "volume";
    axis.unit = volume.unit;
    axis.side = isAlone ? "left" : "hidden";
    axis.grid = isAlone;
    axis.min = 0;
    for (const double value : volume.values)
        axis.max = std::fmax(axis.max.value_or(0), value * (isAlone ? 1.1 : 4));
    volume.draw = "bars";
}

} // namespace

void buildCandlestick(const ViewInput &input, PanelView &view)
{
    ViewContext unreduced = input.context;
    unreduced.inspect = true;
    PanelView lines = view;
    buildTimeSeries({input.panel, input.frames, unreduced}, lines);
    auto *body = std::get_if<view::TimeSeriesBody>(&lines.body);
    const JsonValue options = input.options();
    CandleParts parts(body ? std::move(body->series) : std::vector<view::Series>(), input, lines.notices);
    std::vector<view::Series> prices = takePrices(parts);
    auto volume = options["mode"].string() == "candles" ? std::nullopt : parts.take({"volume", "vol", "v"});
    if (!body || prices.empty())
        return showUnfitAsTable(input, userText("panels.candlestickFields", u"A candlestick chart needs a time field and a price field"_s),
                                view);

    const bool onlyVolume = volume && options["mode"].string() == "volume";
    view::Candles candles{0,
                          1,
                          2,
                          3,
                          std::nullopt,
                          onlyVolume ? "none" : oneOf(options["candleStyle"].string(), {"ohlcbars"}, "candles"),
                          colourNamed(options["colors"]["up"].string("green")),
                          colourNamed(options["colors"]["down"].string("red")),
                          options["colorStrategy"].string() == "close-close"};
    body->series = std::move(prices);
    for (view::Series &price : body->series) {
        price.hidden.viz = onlyVolume;
        price.hidden.legend |= onlyVolume;
    }
    if (volume) {
        candles.volume = body->series.size();
        body->series.push_back(*std::move(volume));
    }
    if (options["includeAllFields"].boolean())
        parts.moveOthersTo(body->series);
    if (!input.context.inspect)
        mergeCandles(static_cast<std::size_t>(std::max(input.context.width / pixelsPerCandle, 1)), candles, *body, lines);
    if (candles.volume)
        addVolumeAxis(body->series[*candles.volume], onlyVolume, body->axes);
    std::erase_if(body->axes, [&](const view::Axis &axis) {
        return std::ranges::none_of(body->series, [&](const view::Series &series) {
            return series.axis == axis.id && !(series.hidden.viz && series.hidden.legend);
        });
    });
    if (body->tooltip.mode == "single")
        body->tooltip.mode = "multi";
    body->candles = std::move(candles);
    lines.count = body->series.size();
    view = std::move(lines);
}

} // namespace mdash
