#include "panels/views/redranges.h"

#include "frames/choices.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewreduce.h"
#include "panels/views/viewtable.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A hue within 15° of pure red, and not greyish.
bool isRedColour(const view::Colour &colour)
{
    const int rgb = QByteArray::fromStdString(hexOf(colour)).mid(1).toInt(nullptr, 16);
    const int red = rgb >> 16, green = (rgb >> 8) & 0xff, blue = rgb & 0xff, chroma = red - std::min(green, blue);
    return 4 * chroma > red && 4 * std::abs(green - blue) <= chroma;
}

std::vector<RedRange> redRangesOfField(const PanelField &field, const PanelModel &panel)
{
    const auto &[isPercentage, steps] = field.options.thresholds;
    const auto [min, max] = thresholdBoundsOf(field, panel.type);
    std::vector<RedRange> ranges;
    bool wasRed = false;
    for (std::size_t i = 0; i < steps.size() && (i == 0 || std::isfinite(steps[i].from)); ++i) {
        const double from = isPercentage ? min + (max - min) * steps[i].from / 100 : steps[i].from;
        const bool isRed = isRedColour(steps[i].colour);
        if (isRed && !wasRed)
            ranges.push_back(i == 0 ? RedRange() : RedRange{from});
        else if (wasRed && !isRed)
            ranges.back().to = from;
        wasRed = isRed;
    }
    std::erase(ranges, RedRange()); // a colour for all values is no threshold
    return ranges;
}

/// The ranges of a series that no override names, if the data has such a series.
std::vector<RedRange> usualRedRanges(const QueryRedRanges &query, const PanelModel &panel, const ViewContext &context)
{
    std::vector<Notice> repeated;
    const Frames unnamed{{{}, query.refId, {}, {plainField("Value", Column::numbers({}))}}};
    auto usual = redRangesOfField(resolveFieldOptions(unnamed, panel.fieldConfig, {}, context, repeated).at(0).fields.at(0), panel);
    return query.series.empty() || std::ranges::count(query.series, usual, &RedSeries::ranges) > 0 ? usual : query.series.front().ranges;
}

} // namespace

std::vector<RedSeries> QueryRedRanges::overridden() const
{
    std::vector<RedSeries> found;
    std::ranges::copy_if(series, std::back_inserter(found), [this](const RedSeries &each) { return each.ranges != usual; });
    return found;
}

bool showsSingleValues(const PanelModel &panel)
{
    return isListedIn(panel.type, "stat|gauge|bargauge|piechart");
}

std::vector<QueryRedRanges> redRangesOf(const PanelModel &panel, const Frames &data, const std::vector<std::string> &refIds,
                                        const ViewContext &context, std::vector<Notice> &notices)
{
    const PanelFrames frames = resolveFieldOptions(data, panel.fieldConfig, {}, context, notices);
    const auto isShown = showsSingleValues(panel) ? reducedFieldsOf({panel, frames, context}) : std::not_fn(isHiddenInTable);
    std::vector<QueryRedRanges> queries;
    bool followsData = false;
    for (const std::string &refId : refIds) {
        QueryRedRanges &query = queries.emplace_back(QueryRedRanges{refId});
        for (const PanelFrame &frame : frames) {
            for (const PanelField &field : frame.fields) {
                if (frame.refId != refId || !field.isNumber())
                    continue;
                query.isTable |= frame.first(FieldType::String) != nullptr;
                query.series.push_back({field.name, field.field.labels.value_or(Labels()),
                                        isShown(field) ? redRangesOfField(field, panel) : std::vector<RedRange>()});
                followsData |= field.options.thresholds.percentage && !(field.options.min && field.options.max);
            }
        }
        query.usual = usualRedRanges(query, panel, context);
    }
    if (followsData)
        notices.push_back(
            {"warning",
             userText("ruleProposal.percentage",
                      u"The thresholds are percentages, but Min or Max is not set. The rule uses the values that they have now."_s)});
    return queries;
}

} // namespace mdash
