#include "features/datasources/queries/infinity/infinityframes.h"

#include "base/computation.h"
#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/protocolbackend.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlframes.h"
#include "panels/queries/variablesite.h"

#include <set>
#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxInfinitySeries = 10'000;

using JsonRows = std::vector<JsonMember>; // the key is that in an object of rows

Result<JsonRows> infinityRows(const JsonValue &document, const InfinityShape &shape)
{
    std::vector<JsonValue> roots = shape.root.select(document, !shape.isSimple);
    if (roots.empty() && shape.root.isMissingIn(document, !shape.isSimple))
        return fail(ErrorCode::InvalidInput,
                    u"root_selector: "_s +
                        userText("infinity.noMatch", u"The selector \"%1\" matches nothing in the response."_s, shape.rootSelector));
    if (shape.isSimple && !shape.isColumnar && !shape.rootSelector.starts_with('$') && roots.size() == 1 && roots.front().isObject()) {
        const JsonRows members = roots.front().members();
        if (shape.hasRowsInObject)
            return members;
        const auto list = std::ranges::find_if(members, [](const JsonMember &member) {
            const std::vector<JsonValue> elements = member.value.elements();
            return member.value.isArray() && (elements.empty() || !(elements.front().isString() || elements.front().isNumber()));
        });
        if (list != members.end())
            roots = {list->value};
    }
    JsonRows rows;
    for (const JsonValue &root : roots) {
        for (const JsonValue &row : root.isArray() || root.isNull() ? root.elements() : std::vector{root})
            rows.push_back({{}, row});
    }
    return rows;
}

std::vector<JsonColumn> columnsOfJsonRows(const JsonRows &rows, bool isSimple, const std::string &refId)
{
    std::vector<JsonColumn> columns;
    std::set<std::string_view> names;
    for (const JsonMember &row : std::span(rows).first(isSimple ? std::min<std::size_t>(rows.size(), 1) : rows.size())) {
        for (const auto &[name, value] : row.value.members()) {
            checkpoint();
            if (names.insert(name).second)
                columns.push_back({std::string(name), std::string(name), PlainPath::ofName(name), {}});
        }
    }
    if (!rows.empty() && !rows.front().value.isObject())
        columns.push_back({isSimple ? "value" : refId, {}, {}, {}});
    return columns;
}

JsonValue infinityCell(const JsonValue &row, const JsonColumn &column, bool isSimple)
{
    if (row[column.selector].exists())
        return row[column.selector];
    if (isSimple && column.selector == "value" && !row.isObject())
        return row;
    const std::vector<JsonValue> matches = column.path.select(row);
    return matches.empty() ? JsonValue() : matches.front();
}

std::vector<JsonValue> infinityCells(const JsonRows &rows, const JsonColumn &column, const InfinityShape &shape)
{
    std::vector<JsonValue> cells;
    cells.reserve(rows.size());
    for (const JsonMember &row : rows) {
        checkpoint();
        cells.push_back(infinityCell(row.value, column, shape.isSimple));
    }
    return shape.isColumnar && !cells.empty() ? cells.front().elements() : cells;
}

Frame infinityTable(const JsonRows &rows, const InfinityShape &shape, const DataQuery &query)
{
    std::vector<JsonColumn> columns = shape.columns.empty() ? columnsOfJsonRows(rows, shape.isSimple, query.refId) : shape.columns;
    if (!shape.isSimple)
        std::ranges::stable_sort(columns, {}, &JsonColumn::name);
    CellFormats formats = shape.formats;
    for (const JsonColumn &column : columns) {
        if (column.type == "number")
            formats.noteDecimalMark(textsOfCells(infinityCells(rows, column, shape)));
    }
    Frame frame{.name = query.refId};
    for (const JsonColumn &column : columns) {
        std::vector<JsonValue> cells = infinityCells(rows, column, shape);
        cells.resize(frame.fields.empty() ? cells.size() : frame.rows()); // the lists of a columnar document can differ
        if (column.selector == "$$key" && !shape.isColumnar) {
            Column &keys = frame.fields.emplace_back(plainField(column.name, Column(FieldType::String))).values;
            for (const JsonMember &row : rows)
                keys.append(shape.hasRowsInObject ? std::string(row.key) : std::to_string(keys.size()));
        } else {
            addJsonColumn(frame, column, cells, formats);
        }
    }
    return frame;
}

/// The texts of a row name its series. Rules tell series apart by labels, so they get those too.
Frames namedInfinitySeries(const Frame &table, const DataQuery &query)
{
    const auto time = std::ranges::find(table.fields, FieldType::Time, &Field::type);
    const Column times =
        time == table.fields.end() ? Column::times(std::vector<std::int64_t>(table.rows(), epochMillisOf(query.range.to))) : time->values;
    const bool hasSeveralNumbers = std::ranges::count(table.fields, FieldType::Number, &Field::type) > 1;
    Frames frames;
    std::map<std::string, std::size_t> byName;
    for (const Field &number : table.fields) {
        for (std::size_t row = 0; number.type() == FieldType::Number && row < table.rows() && frames.size() <= maxInfinitySeries; ++row) {
            checkpoint();
            std::string name;
            for (const Field &text : table.fields)
                name += text.type() == FieldType::String && !text.values.isNull(row) ? text.values.strings()[row] + ' ' : "";
            name = std::string(trimmed(hasSeveralNumbers || name.empty() ? name + number.name : name));
            const auto [entry, isNew] = byName.try_emplace(name, frames.size());
            if (isNew)
                frames.emplace_back(emptyTable({{"Time", FieldType::Time}, {"Value", FieldType::Number}})).name = name;
            if (isNew && needsCompleteResponse(query))
                frames.back().fields.back().labels = Labels{{"name", name}};
            if (times.isNull(row))
                continue;
            frames[entry->second].fields.front().values.appendFrom(times, row);
            frames[entry->second].fields.back().values.appendFrom(number.values, row);
        }
    }
    for (const Notice &notice : table.meta.notices)
        addWarning(frames, notice.text);
    return frames;
}

/// A column `arc__x_color` is no arc, but the colour of `arc__x`.
void applyArcColours(Frame &nodes)
{
    const auto isColour = [](const Field &field) { return field.name.starts_with("arc__") && field.name.ends_with("_color"); };
    for (Field &arc : nodes.fields) {
        const auto colour = std::ranges::find(nodes.fields, arc.name + "_color", &Field::name);
        if (colour != nodes.fields.end() && isColour(*colour) && colour->type() == FieldType::String && nodes.rows() > 0)
            arc.config.extraJson = R"({"color":{"mode":"fixed","fixedColor":)" + doubleQuoted(colour->values.strings()[0]) + "}}";
    }
    nodes.fields.erase(std::remove_if(nodes.fields.begin(), nodes.fields.end(), isColour), nodes.fields.end());
}

} // namespace

Result<std::size_t> infinityRowCount(const JsonValue &page, const InfinityShape &shape)
{
    return infinityRows(page, shape).map([](const JsonRows &rows) { return rows.size(); });
}

Result<Frames> infinityFrames(const std::vector<JsonDocument> &pages, const InfinityShape &shape, const DataQuery &query)
{
    JsonRows rows;
    for (const JsonDocument &page : pages) {
        const JsonRows more = TRY(infinityRows(page.root(), shape));
        rows.insert(rows.end(), more.begin(), more.end());
    }
    Frame table = infinityTable(rows, shape, query);
    markIncompleteForRule(table, query);
    if (shape.format == "timeseries" && !shape.isSimple)
        return seriesOfLongTable(std::move(table), query);
    if (shape.format == "timeseries") {
        Frames series = namedInfinitySeries(table, query);
        return series.size() > maxInfinitySeries ? tooManySeries(maxInfinitySeries) : Result<Frames>(std::move(series));
    }
    if (shape.format == "node-graph-nodes")
        applyArcColours(table);
    table.meta.preferredVisualisationType = shape.format.starts_with("node-graph")              ? "nodeGraph"
                                            : shape.format == "logs" || shape.format == "trace" ? shape.format
                                                                                                : "";
    return Frames{std::move(table)};
}

} // namespace mdash
