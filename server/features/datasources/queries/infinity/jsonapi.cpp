#include "features/datasources/queries/infinity/jsonapi.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/infinity/chosenrequest.h"
#include "features/datasources/queries/infinity/jsoncolumn.h"
#include "features/datasources/queries/infinity/measuredread.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlrows.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// The plugin has one type for times, and tells texts, seconds and milliseconds apart by the values.
std::string_view jsonApiTypeOf(std::string_view given, const std::vector<JsonValue> &cells)
{
    const auto all = [&cells](const auto &test) {
        return std::ranges::all_of(cells, [&](const JsonValue &cell) { return cell.isNull() || test(cell); });
    };
    const auto isIsoTime = [](const JsonValue &cell) {
        return cell.string().size() >= 10 && cell.string()[4] == '-' && parseSqlTime(cell.string());
    };
    if (given.empty() || given == "auto")
        return std::ranges::any_of(cells, isIsoTime) && all(isIsoTime) ? "timestamp" : "";
    if (given != "time")
        return given;
    if (std::ranges::any_of(cells, &JsonValue::isString))
        return "timestamp";
    return all([](const JsonValue &cell) { return cell.number() < 1e12; }) ? "timestamp_epoch_s" : "timestamp_epoch";
}

using JsonCells = std::vector<JsonValue>;

std::vector<JsonCells> jsonApiCells(const JsonValue &document, const std::vector<JsonColumn> &columns, bool keepsMissing)
{
    std::vector<JsonCells> all;
    for (const JsonColumn &column : columns) {
        checkpoint();
        JsonCells &cells = all.emplace_back();
        for (const JsonValue &match : column.path.select(document, column.isJsonata, keepsMissing))
            std::ranges::copy(column.isJsonata && match.isArray() ? match.elements() : std::vector{match}, std::back_inserter(cells));
    }
    return all;
}

/// An object that lacks a member gets an empty cell, so that the later values stay in their rows. One that lacks all gets no row.
std::vector<JsonCells> alignedJsonApiCells(const JsonValue &document, const std::vector<JsonColumn> &columns)
{
    const std::vector<JsonCells> all = jsonApiCells(document, columns, true);
    if (std::ranges::any_of(all, [&](const JsonCells &cells) { return cells.size() != all.front().size(); }))
        return jsonApiCells(document, columns, false);
    std::vector<JsonCells> kept(all.size());
    for (std::size_t row = 0; row < all.front().size(); ++row) {
        if (std::ranges::none_of(all, [row](const JsonCells &cells) { return cells[row].exists(); }))
            continue;
        for (std::size_t column = 0; column < all.size(); ++column)
            kept[column].push_back(all[column][row]);
    }
    return kept;
}

Result<Frame> jsonApiTable(const JsonValue &document, const std::vector<JsonColumn> &columns, CellFormats formats, const DataQuery &query)
{
    Frame frame{.name = query.refId};
    const std::vector<JsonCells> all = alignedJsonApiCells(document, columns);
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].type == "number")
            formats.noteDecimalMark(textsOfCells(all[i]));
    }
    for (JsonColumn column : columns) {
        const JsonCells &cells = all[frame.fields.size()];
        if (std::ranges::none_of(cells, &JsonValue::exists) && column.path.isMissingIn(document, column.isJsonata))
            return fail(ErrorCode::InvalidInput,
                        userText("infinity.noMatch", u"The selector \"%1\" matches nothing in the response."_s, column.selector));
        if (!frame.fields.empty() && cells.size() != frame.rows())
            return fail(ErrorCode::InvalidInput,
                        withLabel(column.selector,
                                  userText("frames.columnLengthMismatch", u"expected columns of equal length, got %1 and %2 rows"_s,
                                           frame.rows(), cells.size())));
        column.type = jsonApiTypeOf(column.type, cells);
        addJsonColumn(frame, column, cells, formats);
    }
    markIncompleteForRule(frame, query);
    return frame;
}

Result<Frames> groupedJsonApiFrames(Frame table, const JsonValue &model)
{
    constexpr std::size_t maxGroups = 10'000;
    const auto key = std::ranges::find(table.fields, model["experimentalGroupByField"].string(), &Field::name);
    if (key == table.fields.end())
        return Frames{std::move(table)};
    Frames frames;
    std::map<std::string, std::vector<std::size_t>> rows;
    for (std::size_t row = 0; row < table.rows(); ++row) {
        const std::string name = key->values.isNull(row) ? "" : optionTextAt(key->values, row);
        if (!rows.contains(name))
            frames.push_back({.name = name, .meta = table.meta});
        if (frames.size() > maxGroups)
            return tooManySeries(maxGroups);
        rows[name].push_back(row);
    }
    table.fields.erase(key);
    for (Frame &frame : frames) {
        for (const Field &field : table.fields) {
            checkpoint();
            Field &own = frame.fields.emplace_back(plainField(field.name, field.values.selected(rows[frame.name])));
            own.config.displayNameFromDS = field.name == model["experimentalMetricField"].string() ? frame.name : "";
        }
    }
    return frames;
}

Result<Frames> jsonApiOptions(Frame table, const JsonValue &model)
{
    const auto column = [&](const char *setting, const Column &fallback) {
        const auto field = std::ranges::find(table.fields, model[setting].string(), &Field::name);
        return field == table.fields.end() ? fallback : field->values;
    };
    const Column texts = column("experimentalVariableTextField", table.fields.front().values);
    table.fields = {plainField("__text", texts), plainField("__value", column("experimentalVariableValueField", texts))};
    return Frames{std::move(table)};
}

template<Result<Frames> (*finish)(Frame, const JsonValue &)>
Result<QueryStep> runJsonApi(const SourceQuery &asked)
{
    const JsonDocument document = TRY(withTimeMacros(asked.model, asked.query));
    const JsonValue model = document.root();
    ModelReader reader(asked.query.refId);
    std::vector<JsonColumn> columns;
    for (const JsonValue &field : model["fields"].elements()) {
        if (field["jsonPath"].string().empty())
            continue;
        const PlainPath path = readPlainPath(reader, "fields.jsonPath", field["jsonPath"]);
        const std::string name = reader.text("fields.name", field["name"]);
        columns.push_back({.name = name.empty() ? path.lastName() : name,
                           .selector = std::string(field["jsonPath"].string()),
                           .path = path,
                           .type = reader.choice("fields.type", field["type"], {"auto", "string", "number", "boolean", "time"}),
                           .isJsonata = reader.choice("fields.language", field["language"], {"jsonpath", "jsonata"}) == "jsonata"});
        if (name.empty() && columns.back().isJsonata)
            columns.back().name = "result" + (model["fields"].size() > 1 ? std::to_string(columns.size() - 1) : "");
    }
    ChosenRequest chosen{reader.text("urlPath", model["urlPath"]),
                         model["params"],
                         model["headers"],
                         readIsPost(model, reader),
                         reader.text("body", model["body"]),
                         "application/json",
                         "application/json, text/plain, */*"};
    if (!model["params"].isArray()) // of early versions
        reader.refuseIfSet(model, {"queryParams", "jsonPath"});
    const CellFormats formats = TRY(CellFormats::of(model, true, reader));
    TRY(reader.done());
    if (columns.empty())
        return Frames();
    EgressRequest request = TRY(checkedRequest(asked, chosen));
    return QueryStep(std::move(request),
                     [document, columns, formats, query = asked.query](const EgressResponse &response) -> Result<Frames> {
                         const std::string text = TRY(textOfResponse(response, document.root()["encoding"].string()));
                         const JsonDocument data = TRY(jsonOfText(text, query.memory));
                         return measuredRead(query.memory, [&]() -> Result<Frames> {
                             Frame table = TRY(jsonApiTable(data.root(), columns, formats, query));
                             return finish(std::move(table), document.root());
                         });
                     });
}

} // namespace

SourceProtocol jsonApiProtocol()
{
    return {runJsonApi<groupedJsonApiFrames>, checkChosenServer, runJsonApi<jsonApiOptions>};
}

} // namespace mdash
