#include "panels/views/viewdata.h"

#include "base/regexbudget.h"
#include "frames/transformations.h"
#include "panels/fields/viewlong.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/combinedframe.h"
#include "panels/views/viewlegend.h"
#include "panels/views/viewtable.h"

#include <algorithm>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Leaves the time axis and the series of a time series panel.
void keepDrawnSeries(PanelFrames &frames, const JsonValue &options)
{
    const bool hasLegend = options["legend"]["showLegend"].boolean(true), hasTooltip = options["tooltip"]["mode"].string() != "none";
    std::erase_if(frames, [](const PanelFrame &frame) { return !frame.first(FieldType::Time); });
    for (PanelFrame &frame : frames) {
        PanelFrame drawn;
        drawn.refId = frame.refId;
        drawn.fields.emplace_back(*frame.first(FieldType::Time)).name = "Time";
        for (const PanelField &field : frame.fields) {
            if (!field.isNumber() && field.field.type() != FieldType::Boolean)
                continue;
            const view::Hidden hidden = readHidden(field.options.custom);
            if (hidden.viz && (hidden.tooltip || !hasTooltip) && (hidden.legend || !hasLegend))
                continue;
            drawn.fields.push_back(field);
            if (field.options.custom["transform"].string() == "constant") // the panel shows only the first value
                drawn.fields.back().field.values = field.field.values.selected(std::vector<std::size_t>(frame.rows(), 0));
        }
        frame = std::move(drawn);
    }
    std::erase_if(frames, [](const PanelFrame &frame) { return frame.fields.size() == 1; });
}

PanelFrames dataFramesOf(const PanelModel &panel, Frames frames, const DataChoice &choice, const ViewContext &context,
                         std::vector<Notice> &notices)
{
    addFrameNotices(frames, notices);
    if (choice.stage != DataChoice::Stage::Transformed && !choice.isRestricted)
        return resolveFieldOptions(std::move(frames), choice.isFormatted ? panel.fieldConfig : JsonValue(), {}, context, notices);
    const auto interpolate = [&context](std::string_view text) { return context.withValues(text); };
    frames = transformed(std::move(frames), panel.transformations, interpolate, context.zone, notices);
    PanelFrames fields = resolveFieldOptions(std::move(frames), panel.fieldConfig, {}, context, notices);
    if (panel.type == "table") {
        for (PanelFrame &frame : fields)
            std::erase_if(frame.fields, isHiddenInTable);
    } else if (choice.isRestricted) {
        if (PanelFrames split = splitLongFrames(fields, panel.fieldConfig, context, notices); !split.empty())
            fields = std::move(split);
        keepDrawnSeries(fields, panel.options);
    }
    return fields;
}

view::Cell dataCellOf(const Reduced &value, const ValueDisplay &display, const DataChoice &choice)
{
    view::Cell cell;
    if (const double *number = std::get_if<double>(&value); number && std::isfinite(*number))
        cell.value = *number;
    else if (const LongNumber *exact = std::get_if<LongNumber>(&value))
        cell.value = exact->digits;
    else
        cell.text = textOfValue(value);
    // A value mapping may mask a text.
    if (choice.isFormatted || (choice.isRestricted && std::holds_alternative<std::string>(value)))
        cell.text = display.show(value).joined();
    return cell;
}

/// Names @p frames in @p body, and chooses one. Except for a table of single frames, their combination is appended and is the default.
void chooseDataFrame(const PanelModel &panel, PanelFrames &frames, const ViewContext &context, view::TableBody &body,
                     std::vector<Notice> &notices, const MemoryCharge &memory)
{
    if (frames.size() == 1)
        return;
    if (panel.type != "table" || showsAllFrames(panel.options)) {
        auto all = panel.type == "table" ? combinedTable(frames, memory) : combinedFrame(frames, memory);
        body.combined = all.has_value();
        if (all)
            frames.push_back(*std::move(all));
        else
            notices.push_back({"warning", userText("panels.framesNotCombined",
                                                   u"The %1 frames are too large for one table. Inspect and download them one by one."_s,
                                                   frames.size())});
    }
    std::ranges::transform(frames, std::back_inserter(body.frames), tableFrameName);
    body.frame = body.combined && !context.frame ? frames.size() - 1 : chosenTableFrame({panel, frames, context});
}

PanelView unwatchedDataView(const PanelModel &panel, Frames data, const DataChoice &choice, const ViewContext &context)
{
    PanelView view;
    view.type = panel.type;
    view.title = context.replaced(panel.title);
    PanelFrames frames = dataFramesOf(panel, std::move(data), choice, context, view.notices);
    if (std::ranges::none_of(frames, &PanelFrame::rows)) {
        view.state = view::PanelState::NoData;
        return view;
    }
    view::TableBody body;
    body.data = choice.isRestricted ? "visible" : choice.stage == DataChoice::Stage::Transformed ? "transformed" : "query";
    // A budget of its own, because one that was exceeded would refuse the single frames too.
    const MemoryCharge combined{MemoryBudget(MemoryBudget::Owner::Request)};
    chooseDataFrame(panel, frames, context, body, view.notices, combined);
    const PanelFrame frame = std::move(frames[body.frame]);
    frames.clear(); // makes room for the cells
    body.columns.reserve(frame.fields.size());
    body.total = frame.rows();
    std::vector<ValueDisplay> displays;
    for (const PanelField &field : frame.fields) {
        body.columns.push_back(plainTableColumn(field));
        displays.emplace_back(field, context);
    }
    const auto rowAt = [&](std::size_t row) {
        TableRow cells;
        cells.reserve(displays.size());
        for (std::size_t i = 0; i < displays.size(); ++i)
            cells.push_back(dataCellOf(valueAt(frame.fields[i].field.values, row), displays[i], choice));
        return cells;
    };
    addTableRows(rowAt, context.allRows, body, view);
    if (std::ranges::any_of(frame.fields, [](const PanelField &field) { return field.field.values.nested(0) != nullptr; }))
        view.notices.push_back(
            {"warning", userText("panels.nestedDataOmitted",
                                 u"The rows of nested tables and sparklines are only in the data before the transformations."_s)});
    view.body = std::move(body);
    return view;
}

} // namespace

PanelView buildDataView(const PanelModel &panel, Frames frames, const DataChoice &choice, const ViewContext &context)
{
    if (choice.isRestricted && panel.type != "table" && panel.type != "timeseries")
        return buildPanelView(panel, std::move(frames), context);
    if (const auto equal = checkColumnLengths(frames); !equal)
        return buildErrorView(panel, {"panel.invalidData", equal.error().detail, {}, {}}, context);
    auto view = withRegexBudget([&] { return Result<PanelView>(unwatchedDataView(panel, std::move(frames), choice, context)); });
    return view ? *std::move(view) : buildErrorView(panel, {"regex.limit", view.error().detail, {}, {}}, context);
}

} // namespace mdash
