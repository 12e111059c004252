#include "features/datasources/queries/clickhouse/clickhouse.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/clickhouse/clickhouseclient.h"
#include "features/datasources/queries/clickhouse/clickhousesql.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlframes.h"

#include <QRegularExpression>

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

/// Spans have their tags as a list of `key` and `value`, and ClickHouse keeps them as a Map.
Column clickHouseSpanTags(const Column &maps)
{
    std::vector<std::string> lists;
    for (const std::string &text : maps.strings()) {
        const JsonDocument tags = jsonOrEmpty(text);
        JsonWriter json(lists.emplace_back());
        if (tags.root().isArray()) {
            json.raw(text);
            continue;
        }
        json.beginArray();
        for (const auto &[name, value] : tags.root().members())
            json.beginObject().member("key", name).rawMember("value", value.json()).endObject();
        json.endArray();
    }
    return Column::jsonTexts(std::move(lists));
}

Result<Frames> clickHouseFrames(Frame table, ClickHouseFormat format, const DataQuery &query)
{
    using enum ClickHouseFormat;
    if (needsCompleteResponse(query) && !table.meta.notices.empty())
        return fail(ErrorCode::TooLarge, table.meta.notices.front().text);
    if (table.rows() == 0 && (format == Series || needsCompleteResponse(query)))
        return Frames();
    for (Field &field : table.fields) {
        if (format == Trace && field.type() == FieldType::String && (field.name == "tags" || field.name == "serviceTags"))
            field.values = clickHouseSpanTags(field.values);
    }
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
    static const QRegularExpression breaks(uR"(overflow_mode\W+(value\W+)?break)"_s);
    const bool mayBeCut = fromUtf8(sql + asked.settings["customSettings"].json()).contains(breaks); // which the server does not report
    return askClickHouse(asked, sql, false, [format, sql, mayBeCut, query = asked.query](Frame table) -> Result<Frames> {
        Frames frames = TRY(clickHouseFrames(std::move(table), format, query));
        if (mayBeCut && !frames.empty())
            addWarning(frames, userText("clickhouse.mayBeCut", u"The result may be cut short, because an overflow mode is break."_s));
        static const QRegularExpression totals(uR"(\bwith\s+totals\b)"_s, QRegularExpression::CaseInsensitiveOption);
        if (!frames.empty() && fromUtf8(sql).contains(totals))
            frames.front().meta.notices.push_back(
                {"info", userText("clickhouse.totals", u"The row of WITH TOTALS is not shown. Use WITH ROLLUP to get it as a row."_s)});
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
    const std::string text = withoutSearchFilter(model.string(model["rawSql"].string(model["query"].string())), "%");
    const std::string sql = TRY(clickHouseStatement(text, asked.query.range, asked.query.interval));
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
