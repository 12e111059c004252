#include "features/datasources/queries/clickhouse/clickhouse.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/clickhouse/clickhouseclient.h"
#include "features/datasources/queries/clickhouse/clickhousesql.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlframes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

enum class ClickHouseFormat { Series, Table, Logs, Trace };

ClickHouseFormat clickHouseFormatOf(const JsonValue &format, ModelReader &reader)
{
    constexpr int separateSeries = 4;
    if (format.string() == "table" || format.string() == "time_series") // as the other SQL types write it
        return format.string() == "table" ? ClickHouseFormat::Table : ClickHouseFormat::Series;
    const qint64 number = reader.count("format", format, 0);
    if (number > separateSeries)
        reader.reject("format", format, userText("expected.oneOf", u"one of %1"_s, u"0, 1, 2, 3"_s));
    return static_cast<ClickHouseFormat>(number % separateSeries);
}

Result<Frames> clickHouseFrames(Frame table, ClickHouseFormat format, const DataQuery &query)
{
    using enum ClickHouseFormat;
    if (needsCompleteResponse(query) && !table.meta.notices.empty())
        return fail(ErrorCode::TooLarge, table.meta.notices.front().text);
    if (table.rows() == 0 && (format == Series || needsCompleteResponse(query)))
        return Frames();
    table.name = query.appliesFormat ? "" : query.refId;
    table.meta.preferredVisualisationType = format == Logs ? "logs" : format == Trace ? "trace" : format == Table ? "table" : "";
    return format == Series ? seriesOfLongTable(std::move(table), query) : Frames{std::move(table)};
}

Result<QueryStep> clickHouseQuery(const SourceQuery &asked)
{
    ModelReader reader(asked.query.refId);
    const std::string text = reader.text("rawSql", asked.model["rawSql"]);
    const ClickHouseFormat format = clickHouseFormatOf(asked.model["format"], reader);
    if (trimmed(text).empty()) // the builder stores its statement in rawSql too
        reader.refuseIfSet(asked.model, {"builderOptions", "query"});
    TRY(reader.done());
    if (trimmed(text).empty())
        return Frames();
    const std::string sql = TRY(clickHouseStatement(text, asked.query.range, asked.query.interval));
    return askClickHouse(asked, sql, false, [format, sql, query = asked.query](Frame table) -> Result<Frames> {
        Frames frames = TRY(clickHouseFrames(std::move(table), format, query));
        signFrames(frames, query.refId, sql);
        return frames;
    });
}

Result<QueryStep> clickHouseHealth(const SourceQuery &asked)
{
    const qint64 port = TRY(clickHouseHttpPort(asked.settings));
    return askClickHouse(asked, "SELECT 1", true, [port](const Frame &) {
        Frames frames;
        addWarning(frames, userText("clickhouse.healthy", u"Connected over HTTP, on port %1."_s, port));
        return frames;
    });
}

/// Of two columns without special names, the first has the values and the second their texts.
Result<QueryStep> clickHouseVariable(const SourceQuery &asked)
{
    const JsonValue &model = asked.model;
    const QString text = model.text(model["rawSql"].text(model["query"].text())).replace("$__searchFilter"_L1, "%"_L1);
    const std::string sql = TRY(clickHouseStatement(text.toStdString(), asked.query.range, asked.query.interval));
    return askClickHouse(asked, sql, true, [](Frame table) {
        if (table.fields.size() > 1 && std::ranges::count(table.fields, "__value", &Field::name) == 0)
            table.fields.insert(table.fields.end(),
                                {plainField("__value", table.fields[0].values), plainField("__text", table.fields[1].values)});
        return Frames{std::move(table)};
    });
}

} // namespace

SourceProtocol clickHouseProtocol()
{
    return {clickHouseQuery, clickHouseHealth, clickHouseVariable};
}

} // namespace mdash
