#include "features/datasources/queries/infinity/infinity.h"

#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/infinity/chosenrequest.h"
#include "features/datasources/queries/infinity/csvrows.h"
#include "features/datasources/queries/infinity/infinityframes.h"
#include "features/datasources/queries/infinity/measuredread.h"
#include "features/datasources/queries/infinity/pagination.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/queryzone.h"
#include "features/datasources/queries/responselimits.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

JsonColumn readInfinityColumn(const JsonValue &given, bool isJson, ModelReader &reader)
{
    JsonColumn column{.name = reader.text("columns.text", given["text"]),
                      .selector = reader.text("columns.selector", given["selector"]),
                      .type = reader.choice("columns.type", given["type"],
                                            {"string", "number", "boolean", "timestamp", "timestamp_epoch", "timestamp_epoch_s"}),
                      .timeLayout = reader.text("columns.timestampFormat", given["timestampFormat"])};
    if (column.selector != "$$key" && column.selector != "$$value")
        column.path = isJson && !column.selector.empty() ? readPlainPath(reader, "columns.selector", given["selector"])
                                                         : PlainPath::ofName(column.selector);
    if (column.path.hasWildcard())
        reader.reject("columns.selector", given["selector"],
                      userText("expected.plainPath", u"a path of names and indexes, without filters or functions"_s));
    if (column.name.empty())
        column.name = column.selector;
    return column;
}

InfinityShape readInfinityShape(const JsonValue &model, bool isJson, bool isOfPanel, ModelReader &reader)
{
    InfinityShape shape{.rootSelector = std::string(trimmed(isJson ? model["root_selector"].string() : ""))};
    const std::string_view parser = reader.choice("parser", model["parser"], {"backend", "simple"});
    const bool isOldPanelQuery =
        isOfPanel && !model["parser"].exists() && (model["source"].string() == "inline" || !model["url"].string().empty());
    shape.isSimple = parser.empty() ? !shape.rootSelector.empty() || model["columns"].size() > 0 || isOldPanelQuery : parser == "simple";
    if (shape.isSimple)
        reader.refuseIfSet(model, {"filters"});
    else
        reader.refuseIfSet(model, {"computed_columns", "filterExpression", "summarizeExpression"});
    if (isJson)
        shape.root = readPlainPath(reader, "root_selector", model["root_selector"]);
    shape.format = reader.choice("format", model["format"],
                                 {"table", "timeseries", "dataframe", "logs", "trace", "node-graph-nodes", "node-graph-edges"});
    shape.hasRowsInObject = shape.isSimple && isJson && isSettingOn(model["json_options"]["root_is_not_array"]);
    shape.isColumnar = shape.isSimple && isJson && isSettingOn(model["json_options"]["columnar"]);
    for (const JsonValue &column : model["columns"].elements())
        shape.columns.push_back(readInfinityColumn(column, isJson, reader));
    return shape;
}

ChosenRequest readInfinityRequest(const JsonValue &model, std::string_view type, ModelReader &reader)
{
    const JsonValue options = model["url_options"];
    ChosenRequest chosen{.url = reader.text("url", model["url"]),
                         .parameters = options["params"],
                         .headers = options["headers"],
                         .isPost = readIsPost(model, reader),
                         .accept = type == "csv"   ? "text/csv; charset=utf-8"
                                   : type == "tsv" ? ""
                                                   : "application/json;q=0.9,text/plain"};
    if (!chosen.isPost)
        return chosen;
    const std::string_view bodyType =
        reader.choice("url_options.body_type", options["body_type"], {"raw", "none", "x-www-form-urlencoded"});
    chosen.body = reader.text("url_options.data", options["data"]);
    chosen.contentType = bodyType == "none"                              ? "application/json"
                         : options["body_content_type"].string().empty() ? "text/plain"
                                                                         : options["body_content_type"].string();
    if (bodyType == "x-www-form-urlencoded") {
        FormText form;
        for (const JsonValue &pair : options["body_form"].elements())
            form.add(pair["key"].string(), textSetting(pair["value"]));
        chosen.body = form.text();
        chosen.contentType = "application/x-www-form-urlencoded";
    }
    return chosen;
}

/// Owns all that the request for a later page needs.
struct InfinityRun
{
    DataSourceSettings source;
    DataQuery query;
    JsonDocument settings, model;
    std::function<Frames(Frames)> finish;
    char separator = 0; // 0 for JSON
    InfinityShape shape{};
    ChosenRequest request{};
    Pagination pagination{};
    std::string executed{};
    std::vector<JsonDocument> pages{};
    std::vector<Notice> notices{};
};

Result<QueryStep> requestInfinityPage(const std::shared_ptr<InfinityRun> &run);

Result<QueryStep> finishInfinityRun(const InfinityRun &run, bool hasMore)
{
    Frames frames = TRY(measuredRead(run.query.memory, [&] { return infinityFrames(run.pages, run.shape, run.query); }));
    if (!frames.empty())
        std::ranges::copy(run.notices, std::back_inserter(frames.front().meta.notices));
    if (hasMore)
        addWarning(frames,
                   missingDataNotice(userText("infinity.morePages", u"there may be more pages than pagination_max_pages allows"_s)));
    if (run.pagination.hasGaps())
        addWarning(frames,
                   missingDataNotice(userText("infinity.shortPages",
                                              u"the server's pages are smaller than pagination_param_size_value, so rows were skipped"_s)));
    signFrames(frames, run.query.refId, run.executed);
    return QueryStep(run.finish(std::move(frames)));
}

Result<JsonDocument> infinityDocument(InfinityRun &run, const std::string &text)
{
    if (run.separator == 0)
        return jsonOfText(text, run.query.memory);
    QStringList selectors;
    for (const JsonColumn &column : run.shape.columns)
        selectors.append(fromUtf8(column.selector));
    const JsonValue options = run.model.root()["csv_options"];
    const CsvDocument table = TRY(measuredRead(run.query.memory, [&] { return readCsvTable(text, options, run.separator, selectors); }));
    run.shape.formats.separator = table.separator;
    run.shape.formats.mayHaveCommas = table.mayHaveDecimalCommas;
    run.notices = table.notices;
    return jsonOfText(table.rows, run.query.memory, {.bytes = table.rows.size()});
}

Result<QueryStep> readInfinityPage(const std::shared_ptr<InfinityRun> &run, const std::string &text)
{
    const JsonDocument page = TRY(infinityDocument(*run, text));
    run->pages.push_back(page);
    const std::size_t rows = TRY(measuredRead(run->query.memory, [&] { return infinityRowCount(page.root(), run->shape); }));
    const bool hasMore = run->pagination.advance(page.root(), rows);
    if (hasMore && !run->pagination.isAtLimit())
        return requestInfinityPage(run);
    if (hasMore && run->pagination.isNumbered())
        run->pages.pop_back();
    return finishInfinityRun(*run, hasMore);
}

Result<QueryStep> requestInfinityPage(const std::shared_ptr<InfinityRun> &run)
{
    EgressRequest request =
        TRY(checkedRequest({.source = run->source, .query = run->query, .settings = run->settings.root(), .model = run->model.root()},
                           run->pagination.applyTo(run->request)));
    return QueryStep(std::move(request), [run](const EgressResponse &response) {
        if (run->pagination.isPastTheEnd(response.status))
            return finishInfinityRun(*run, false);
        return textOfResponse(response, run->model.root()["encoding"].string()).and_then([&run](const std::string &text) {
            return readInfinityPage(run, text);
        });
    });
}

Result<QueryStep> runInfinity(const SourceQuery &asked, const JsonValue &written, bool isOfPanel,
                              const std::function<Frames(Frames)> &finish)
{
    const JsonDocument document = TRY(withTimeMacros(written, asked.query));
    const JsonValue model = document.root();
    ModelReader reader(asked.query.refId);
    const std::string_view type = reader.choice("type", model["type"], {"json", "csv", "tsv"});
    const bool isJson = type.empty() || type == "json", isInline = reader.choice("source", model["source"], {"url", "inline"}) == "inline";
    const auto run =
        std::make_shared<InfinityRun>(InfinityRun{asked.source, asked.query, jsonOrEmpty(asked.settings.json()), document, finish});
    run->separator = isJson ? '\0' : type == "tsv" ? '\t' : ',';
    run->shape = readInfinityShape(model, isJson, isOfPanel, reader);
    run->shape.formats = TRY(CellFormats::of(model, run->shape.isSimple, reader));
    if (isInline) {
        TRY(reader.done());
        const std::string text = TRY(decodeText(textSetting(model["data"])));
        return readInfinityPage(run, isJson && text.empty() ? "[]" : text);
    }
    run->request = readInfinityRequest(model, type, reader);
    run->executed = (run->request.isPost ? "POST " : "GET ") + run->request.url;
    if (isJson && !run->shape.isSimple)
        run->pagination = Pagination(model, reader);
    TRY(reader.done());
    return requestInfinityPage(run);
}

Result<QueryStep> infinityQuery(const SourceQuery &asked)
{
    return runInfinity(asked, asked.model, asked.query.appliesFormat, std::identity());
}

/// Of two columns without special names, the first has the texts and the second the values. Of more, the first has both.
Frames asInfinityOptions(Frames frames)
{
    for (Frame &table : frames) {
        const auto column = [&table](const char *name) { return std::ranges::find(table.fields, name, &Field::name); };
        const auto text = column("__text"), value = column("__value"), none = table.fields.end(), first = table.fields.begin();
        if (table.fields.size() < 2)
            continue;
        const auto values = value != none ? value : text != none ? text : first + int{table.fields.size() == 2};
        table.fields.insert(none, {plainField("__text", (text != none    ? text
                                                         : value != none ? value
                                                                         : first)
                                                            ->values),
                                   plainField("__value", values->values)});
    }
    return frames;
}

Result<QueryStep> infinityVariable(const SourceQuery &asked)
{
    if (const std::string_view type = asked.model["queryType"].string();
        !asked.model["infinityQuery"].isObject() || (!type.empty() && type != "infinity"))
        return fail(ErrorCode::InvalidInput, userText("queries.unsupportedMember", u"Query %1: %2 is not supported"_s, asked.query.refId,
                                                      "queryType " + std::string(type.empty() ? "legacy" : type)));
    const JsonValue zone = asked.model[viewerZoneMember];
    const JsonDocument query =
        jsonOrEmpty(withMembersOfObject(asked.model["infinityQuery"].json(), {{viewerZoneMember, zone.exists() ? zone.json() : "null"}}));
    return runInfinity(asked, query.root(), true, asInfinityOptions);
}

} // namespace

SourceProtocol infinityProtocol()
{
    return {infinityQuery, checkChosenServer, infinityVariable};
}

} // namespace mdash
