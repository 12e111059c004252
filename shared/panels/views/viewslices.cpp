#include "base/computation.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewreduce.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"

#include "frames/numbertext.h"

#include <algorithm>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostSlices = 500;

/// `legend.values` names the columns: value, percent.
view::Legend pieLegend(const JsonValue &json)
{
    view::Legend legend = readLegend(json);
    legend.columns.clear();
    for (const JsonValue &value : json["values"].elements()) {
        if (value.string() == "value")
            legend.columns.push_back({"value", "Value"});
        else if (value.string() == "percent")
            legend.columns.push_back({"percent", "Percent"});
    }
    for (const auto &[id, title] : legend.columns) {
        if (json["sortBy"].string() == title)
            legend.sortBy = id;
    }
    return legend;
}

/// @p decimals gets those of the percentage of each slice.
std::vector<view::Slice> slicesOf(const ViewInput &input, std::vector<view::Slice> &hidden, std::vector<int> &decimals,
                                  std::vector<Notice> &notices)
{
    std::vector<view::Slice> slices;
    for (const SingleValue &single : singleValues(input, notices)) {
        const view::Hidden hiddenFrom = readHidden(single.field->options.custom);
        const bool isHidden = hiddenFrom.viz;
        if (isHidden && (hiddenFrom.legend || hidden.size() == mostSlices))
            continue;
        const ShownValue shown = ValueDisplay(*single.field, input.context).show(single.value);
        if (!shown.number || !std::isfinite(*shown.number))
            continue;
        view::Slice slice;
        slice.name = single.name;
        slice.hidden = hiddenFrom;
        slice.links = linksFor({*single.frame, *single.field, single.row, shown.exact()}, input.context);
        slice.number = *shown.number;
        slice.text = shown.joined();
        slice.colour = single.colour.empty() ? shown.colour : single.colour;
        (isHidden ? hidden : slices).push_back(std::move(slice));
        if (!isHidden)
            decimals.push_back(single.field->options.decimals.value_or(0));
    }
    return slices;
}

void addShares(std::vector<view::Slice> &slices, const view::Legend &legend, const std::vector<int> &decimals)
{
    double total = 0;
    for (const view::Slice &slice : slices)
        total += std::max(slice.number, 0.0);
    for (std::size_t i = 0; i < slices.size(); ++i) {
        checkpoint();
        view::Slice &slice = slices[i];
        slice.ratio = total > 0 ? std::max(slice.number, 0.0) / total : 0;
        for (const auto &[id, title] : legend.columns)
            slice.legend.push_back(id == "percent" ? fixedText(slice.ratio * 100, decimals[i]) + '%' : slice.text);
    }
}

} // namespace

void buildPie(const ViewInput &input, PanelView &view)
{
    const JsonValue options = input.options();
    view::SlicesBody body;
    std::vector<int> decimals;
    body.items = slicesOf(input, body.hiddenItems, decimals, view.notices);
    body.kind = oneOf(options["pieType"].string(), {"pie", "donut"}, "pie");
    body.legend = pieLegend(options["legend"]);
    body.tooltip = readTooltip(options["tooltip"]);
    for (const JsonValue &label : options["displayLabels"].elements()) {
        const std::string known = oneOf(label.string(), {"name", "value", "percent"}, "");
        if (!known.empty())
            body.labels.push_back(known);
    }
    addShares(body.items, body.legend, decimals);
    const std::string_view sort = options["sort"].string("desc");
    if (sort == "desc" || sort == "asc")
        std::ranges::stable_sort(body.items, [&](const view::Slice &a, const view::Slice &b) {
            return sort == "desc" ? a.number > b.number : a.number < b.number;
        });
    if (body.items.size() > mostSlices) {
        view.notices.push_back(
            {"warning", userText("panels.seriesLimited", u"The first %1 of %2 series are shown."_s, mostSlices, body.items.size())});
        body.items.resize(mostSlices);
    }
    if (body.items.empty()) {
        view.state = view::PanelState::NoData;
        return;
    }
    const auto hasNamedRows = [](const PanelFrame &frame) { return frame.rows() > 1 && frame.first(FieldType::String); };
    if (body.items.size() == 1 && !options["reduceOptions"]["values"].boolean() && std::ranges::any_of(input.frames, hasNamedRows))
        view.notices.push_back(
            {"info",
             userText("panels.oneSlice",
                      u"The rows are reduced to one slice. For a slice per row, switch on the value option that shows all rows."_s)});
    view.count = body.items.size();
    view.body = std::move(body);
}

} // namespace mdash
