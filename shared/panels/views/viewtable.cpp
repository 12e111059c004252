#include "panels/views/viewtable.h"

#include "base/computation.h"
#include "base/utf8.h"
#include "frames/transformcontext.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewjoin.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/combinedframe.h"
#include "panels/views/datarows.h"
#include "panels/views/tablecolumn.h"
#include "panels/views/tablefooter.h"
#include "panels/views/viewhtml.h"

#include "frames/fieldnames.h"
#include "frames/reducers.h"
#include "frames/textorder.h"

#include <algorithm>
#include <cmath>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostTableRows = 10'000;
constexpr std::size_t mostTableColumns = 500;
constexpr std::size_t mostTableCells = 500'000; // wide tables have fewer rows

/// A column with what its cells need.
struct Shown
{
    const PanelField *field;
    ValueDisplay display;
    std::string cell;
    bool wholeRow; // its background is that of the row
    bool hasPills, isMarkdown;
    const PanelField *tipField = nullptr;
    std::optional<ValueDisplay> tipDisplay{};
};

std::string typeName(FieldType type)
{
    return type == FieldType::Time ? "time" : type == FieldType::Number ? "number" : type == FieldType::Boolean ? "boolean" : "string";
}

std::vector<Shown> columnsOf(const PanelFrame &frame, const ViewContext &context)
{
    std::vector<Shown> columns;
    for (const PanelField &field : frame.fields) {
        const CustomOptions &custom = field.options.custom;
        if (isHiddenInTable(field) || columns.size() == mostTableColumns)
            continue;
        columns.push_back({&field, ValueDisplay(field, context), cellKind(custom), custom["cellOptions.applyToRow"].boolean(),
                           custom["cellOptions.type"].string() == "pill", custom["cellOptions.type"].string() == "markdown"});
        const std::string_view tipName = custom["tooltip.field"].string();
        if (const PanelField *tip = tipName.empty() ? nullptr : frame.named(tipName)) {
            columns.back().tipField = tip;
            columns.back().tipDisplay.emplace(*tip, context);
        }
    }
    return columns;
}

/// Numbers whose order is that of the values. NaN for a missing one.
std::vector<double> tableSortKeys(const Column &column)
{
    std::vector<double> keys =
        column.type() == FieldType::String ? alphabeticalRanks(column.strings(), Digits::AsNumbers) : sortKeysOf(column);
    for (std::size_t row = 0; row < keys.size(); ++row) {
        if (column.isNull(row))
            keys[row] = std::nan("");
    }
    return keys;
}

/// The rows in the order that `sortBy` asks for.
std::vector<std::size_t> sortedRows(const std::vector<Shown> &columns, std::size_t rows, const ViewInput &input, view::TableBody &body)
{
    std::vector<std::size_t> order(rows);
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::vector<std::pair<std::vector<double>, bool>> keys;
    for (const JsonValue &json : input.options()["sortBy"].elements()) {
        const std::string name = input.context.replaced(json["displayName"].string());
        const bool desc = json["desc"].boolean();
        const auto found = std::ranges::find_if(columns, [&](const Shown &one) { return one.field->name == name; });
        if (found == columns.end())
            continue;
        if (keys.empty())
            body.sort = view::TableSort{static_cast<std::size_t>(found - columns.begin()), desc};
        keys.emplace_back(tableSortKeys(found->field->field.values), desc);
    }
    if (!keys.empty()) {
        std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) {
            checkpoint();
            for (const auto &[key, desc] : keys) {
                if (std::isnan(key[a]) != std::isnan(key[b])) // last in both directions, as in the browser
                    return std::isnan(key[b]);
                if (key[a] < key[b] || key[a] > key[b])
                    return desc ? key[a] > key[b] : key[a] < key[b];
            }
            return false;
        });
    }
    return order;
}

/// Any other nested frame is a table.
bool isSparkline(const Frame &nested)
{
    return nested.meta.type != "table" && nested.fields.size() == 2 && nested.fields[0].type() == FieldType::Time &&
           nested.fields[1].type() == FieldType::Number;
}

view::Numbers cellSparkline(const Frame &series)
{
    constexpr std::size_t stretches = 50;
    JoinedSeries line = joinOnTime({{series.fields.at(0).values, series.fields.at(1).values, std::nullopt, false}});
    reduceToColumns(line, stretches);
    return std::move(line.values.at(0));
}

/// @p text is a JSON array, or is separated by commas.
std::vector<view::Pill> pillsOf(const Shown &column, const std::string &text)
{
    const FieldOptions &options = column.field->options;
    std::vector<view::Pill> pills;
    const auto add = [&](const std::string &part) {
        const ShownValue shown = column.display.show(part);
        pills.push_back(
            {shown.joined(), options.mappings.isEmpty() && options.colour.id != "fixed" ? seriesColourByName(part) : shown.colour});
    };
    if (const auto mapped = options.mappings.find(text); mapped && mapped->text) { // it may mask the parts
        add(text);
    } else if (const auto list = JsonDocument::parse(text); list && list->root().isArray()) {
        for (const JsonValue &each : list->root().elements())
            add(each.isString() ? std::string(each.string()) : each.json());
    } else {
        const QString all = fromUtf8(text);
        for (const QStringView part : all.tokenize(u',', Qt::SkipEmptyParts))
            add(part.trimmed().toUtf8().toStdString());
    }
    return pills;
}

view::Cell cellOf(const Shown &column, const PanelFrame &frame, std::size_t row, const ViewContext &context)
{
    const Column &values = column.field->field.values;
    const ShownValue shown = column.display.show(valueAt(values, row));
    view::Cell cell;
    cell.text = shown.joined();
    if (values.type() == FieldType::Number && !shown.digits.empty())
        cell.value = shown.digits;
    else if (values.type() != FieldType::String && shown.number)
        cell.value = *shown.number;
    const bool isGauge = column.cell.starts_with("gauge");
    if (column.cell == "color-text" || isGauge)
        cell.colour = shown.colour;
    else if (column.cell.starts_with("color-background") && shown.colour != "transparent")
        cell.background = shown.colour;
    if (isGauge && shown.number)
        cell.ratio = shown.ratio;
    if (const Frame *series = values.nested(row); series && isSparkline(*series) && (column.cell == "auto" || column.cell == "sparkline")) {
        cell.spark = cellSparkline(*series);
        cell.colour = shown.colour;
        if (column.field->options.custom["cellOptions.hideValue"].boolean())
            cell.text.clear();
    }
    if (column.hasPills && !values.isNull(row))
        cell.pills =
            values.type() == FieldType::String ? pillsOf(column, values.strings()[row]) : std::vector{view::Pill{cell.text, shown.colour}};
    if (column.isMarkdown)
        cell.markup = formattedMarkdown(cell.text);
    if (column.tipDisplay)
        cell.tip = column.tipDisplay->show(valueAt(column.tipField->field.values, row)).joined();
    cell.links = linksFor({frame, *column.field, row, std::nullopt}, context);
    return cell;
}

void colourRow(std::vector<view::Cell> &row, const std::vector<Shown> &columns)
{
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (!columns[i].wholeRow || row.at(i).background.empty())
            continue;
        for (view::Cell &cell : row) {
            if (cell.background.empty())
                cell.background = row.at(i).background;
        }
        return;
    }
}

std::vector<view::Cell> tableRowOf(const std::vector<Shown> &columns, const PanelFrame &frame, std::size_t row, const ViewContext &context)
{
    std::vector<view::Cell> cells;
    cells.reserve(columns.size());
    for (const Shown &column : columns)
        cells.push_back(cellOf(column, frame, row, context));
    colourRow(cells, columns);
    return cells;
}

/// Appends the tables behind @p cells to @p frames.
void linkNestedTables(const std::vector<Shown> &columns, std::size_t row, TableRow &cells, Frames &frames)
{
    for (std::size_t i = 0; i < columns.size() && frames.size() < mostTableRows; ++i) {
        if (const Frame *frame = columns[i].field->field.values.nested(row); frame && !isSparkline(*frame) && frame->rows() > 0) {
            cells.at(i).nested = frames.size();
            const std::vector<std::size_t> &rows = columns[i].field->field.values.nestedRows(row);
            frames.push_back(rows.empty() ? *frame : withRows(*frame, rows));
        }
    }
}

/// Together they have as many cells as one table may have.
void addNestedTables(Frames frames, const ViewInput &input, view::TableBody &body)
{
    if (frames.empty())
        return;
    const std::size_t cellsOfEach = mostTableCells / frames.size();
    std::vector<Notice> saidBefore;
    for (const PanelFrame &frame :
         resolveFieldOptions(std::move(frames), input.panel.fieldConfig, {.nested = true}, input.context, saidBefore)) {
        view::TableBody &table = body.nested.emplace_back();
        const std::vector<Shown> columns = columnsOf(frame, input.context);
        for (const Shown &column : columns)
            table.columns.push_back(styledTableColumn(*column.field));
        table.total = frame.rows();
        for (std::size_t row = 0; row < std::min({table.total, mostTableRows, cellsOfEach / frame.fields.size()}); ++row)
            table.rows.push_back(tableRowOf(columns, frame, row, input.context));
    }
}

void readOptions(const ViewInput &input, view::TableBody &body)
{
    const JsonValue options = input.options();
    body.showHeader = options["showHeader"].boolean(true);
    body.cellHeight = oneOf(options["cellHeight"].string(), {"sm", "md", "lg"}, "");
    body.pagination = options["footer"]["enablePagination"].boolean() || options["enablePagination"].boolean();
    body.frozenColumns = static_cast<std::size_t>(numberWithin(options["frozenColumns"]["left"], 0, mostTableColumns).value_or(0));
    body.maxRowHeight = numberWithin(options["maxRowHeight"], 22, 10'000);
    if (input.frames.size() > 1) {
        for (const PanelFrame &frame : input.frames)
            body.frames.push_back(tableFrameName(frame));
    }
}

} // namespace

std::string tableFrameName(const PanelFrame &frame)
{
    checkpoint();
    if (!frame.name.empty())
        return frame.name;
    std::size_t numbers = 0;
    const PanelField *last = nullptr;
    for (const PanelField &field : frame.fields) {
        if (field.isNumber()) {
            ++numbers;
            last = &field;
        }
    }
    if (numbers == 1 && (last->field.labels || !last->field.config.displayNameFromDS.empty()))
        return last->name;
    return frame.refId.empty() ? "Series" : "Series (" + frame.refId + ")";
}

std::size_t chosenTableFrame(const ViewInput &input)
{
    const double asked = input.context.frame ? *input.context.frame : input.options()["frameIndex"].number(0);
    return asked >= 0 && asked < static_cast<double>(input.frames.size()) ? static_cast<std::size_t>(asked) : 0;
}

bool showsAllFrames(const JsonValue &options)
{
    return options["frameIndex"].number(0) == -1;
}

view::TableColumn plainTableColumn(const PanelField &field)
{
    checkpoint();
    view::TableColumn column;
    column.name = field.name;
    column.type = typeName(field.field.type());
    column.align = field.isNumber() ? "right" : "left";
    return column;
}

bool isHiddenInTable(const PanelField &field)
{
    checkpoint();
    if (const std::string &ofSource = field.field.config.extraJson; !ofSource.empty()) {
        if (const auto config = JsonDocument::parse(ofSource); config && config->root()["custom"]["hideFrom"]["viz"].boolean())
            return true;
    }
    return field.options.custom["hidden"].boolean() || field.options.custom["hideFrom.viz"].boolean();
}

void addTableRows(const std::function<TableRow(std::size_t)> &rowAt, RowSink *sink, view::TableBody &body, PanelView &view)
{
    constexpr std::size_t cellsPerBatch = 2'000;
    const std::size_t width = std::max<std::size_t>(body.columns.size(), 1);
    std::size_t count = 0;
    const auto nextRows = [&](std::size_t most) {
        std::vector<TableRow> rows;
        for (std::size_t i = count; i < std::min(count + most, body.total); ++i)
            rows.push_back(rowAt(i));
        return rows;
    };
    if (sink) {
        const std::size_t batch = cellsPerBatch / width + 1;
        while (count < body.total && sink->take(nextRows(batch)))
            count = std::min(count + batch, body.total);
    } else {
        body.rows = nextRows(std::min(mostTableRows, mostTableCells / width));
        count = body.rows.size();
    }
    view.count = count;
    if (count < body.total)
        view.notices.push_back({"warning", userText("panels.rowsLimited", u"The first %1 of %2 rows are shown."_s, count, body.total)});
}

void buildTable(const ViewInput &input, PanelView &view)
{
    const auto hasRows = [](const PanelFrame &frame) { return frame.rows() > 0; };
    if (std::ranges::none_of(input.frames, hasRows)) {
        view.state = view::PanelState::NoData;
        return;
    }
    view::TableBody body;
    readOptions(input, body);
    const MemoryCharge memory{MemoryBudget(MemoryBudget::Owner::Request)};
    const std::size_t count = input.frames.size();
    const auto all = count > 1 && showsAllFrames(input.options()) ? combinedTable(input.frames, memory) : std::nullopt;
    body.combined = all.has_value();
    if (all)
        body.frames.push_back(tableFrameName(*all));
    const bool showsAll = all && (!input.context.frame || std::cmp_greater_equal(*input.context.frame, count));
    body.frame = showsAll ? count : chosenTableFrame(input);
    const PanelFrame &frame = showsAll ? *all : input.frames[body.frame];
    const std::vector<Shown> columns = columnsOf(frame, input.context);
    for (const Shown &column : columns)
        body.columns.push_back(styledTableColumn(*column.field));
    const std::vector<std::size_t> order = sortedRows(columns, frame.rows(), input, body);
    body.total = order.size();
    Frames nested;
    const auto rowAt = [&](std::size_t index) {
        TableRow cells = tableRowOf(columns, frame, order[index], input.context);
        linkNestedTables(columns, order[index], cells, nested);
        return cells;
    };
    addTableRows(rowAt, input.context.allRows, body, view);
    addNestedTables(std::move(nested), input, body);
    if (columns.size() == mostTableColumns && frame.fields.size() > mostTableColumns)
        view.notices.push_back({"warning", userText("panels.columnsLimited", u"The first %1 of %2 columns are shown."_s, mostTableColumns,
                                                    frame.fields.size())});
    std::vector<const PanelField *> fields;
    std::ranges::transform(columns, std::back_inserter(fields), &Shown::field);
    addTableFooter(fields, input, body);
    if (body.total == 0 && body.frames.empty()) // else another frame has rows
        view.state = view::PanelState::NoData;
    view.body = std::move(body);
}

void showUnfitAsTable(const ViewInput &input, const UserText &reason, PanelView &view)
{
    buildTable(input, view);
    if (view.state == view::PanelState::NoData)
        return;
    view.state = view::PanelState::Unsupported;
    view.error =
        view::PanelError{"panel.unfitData", userText("panels.shownAsTable", u"%1; the data is shown as a table."_s, reason), {}, {}};
}

} // namespace mdash
