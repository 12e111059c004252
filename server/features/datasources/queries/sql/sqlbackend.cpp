#include "features/datasources/queries/sql/sqlbackend.h"

#include "base/utf8.h"
#include "features/datasources/queries/answeredqueries.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/prometheus/promtarget.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/resultmemory.h"
#include "features/datasources/queries/sql/sqlframes.h"
#include "features/datasources/queries/sql/sqlstatements.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Texts is a table whose numbers stay as the server wrote them.
enum class SqlResultFormat { Series, Table, Automatic, Texts };

struct SqlRequest
{
    ExpandedSql sql;
    QFuture<Result<Frame>> table;
};

SqlRequest querySql(SqlPool &pool, const Result<SqlSource> &source, std::string_view text, const DataQuery &query, SqlResultFormat format)
{
    const auto failed = [text](const Error &error) {
        return SqlRequest{{std::string(text), {}}, readyFuture(Result<Frame>(tl::unexpected(error)))};
    };
    if (!source)
        return failed(source.error());
    const Millis step = intervalOf(query, source->timeInterval, std::chrono::minutes(1));
    // These macros expand to digits and letters only, so they are safe inside strings too.
    QByteArray plain = QByteArray::fromStdString(replacePromMacros(text, query.range, step, step));
    plain.replace("$__unixEpochFrom()", QByteArray::number(epochMillisOf(query.range.from) / 1000));
    plain.replace("$__unixEpochTo()", QByteArray::number(epochMillisOf(query.range.to) / 1000));
    auto sql = expandSqlMacros(plain.toStdString(), {source->dialect, query.range, source->isTimescale});
    if (!sql)
        return failed(sql.error());
    auto statements = sqlStatementsOf(sql->text, source->dialect, source->allowsWrites);
    if (!statements)
        return failed(statements.error());
    const bool keepsText = format == SqlResultFormat::Texts, mayBeSeries = !keepsText && format != SqlResultFormat::Table;
    return {std::move(*sql),
            pool.submit({*source, std::move(*statements), keepsText, mayBeSeries, query.isUnwanted, query.memory, query.waits})};
}

QueryResult resultOfSql(Result<Frame> response, const ExpandedSql &sql, const DataQuery &query, SqlResultFormat format)
{
    std::optional<Notice> remark; // any other notice says that rows are missing
    if (response && !response->meta.notices.empty() && response->meta.notices.back().severity == "info") {
        remark = response->meta.notices.back();
        response->meta.notices.pop_back();
    }
    auto frames = std::move(response).and_then([&](Frame table) -> Result<Frames> {
        if (needsCompleteResponse(query) && !table.meta.notices.empty())
            return fail(ErrorCode::TooLarge, table.meta.notices.front().text);
        const bool isFoundTable = format == SqlResultFormat::Automatic && !hasSqlSeries(table);
        if (isFoundTable)
            table.meta.preferredVisualisationType = "table";
        const bool isTable = isFoundTable || format == SqlResultFormat::Table;
        if (table.rows() == 0 && (isTable || !sql.fill.value))
            return Frames();
        return isTable ? Frames{sqlTable(std::move(table))} : sqlSeries(std::move(table), sql.fill, query);
    });
    QueryResult result;
    if (!frames)
        result.error = frames.error();
    result.frames = frames ? std::move(*frames) : Frames(query.appliesFormat ? 0 : 1); // carries the executed query
    if (remark && !result.frames.empty())
        result.frames.front().meta.notices.push_back(*remark);
    signFrames(result.frames, query.refId, sql.text);
    chargeResult(result, query.memory);
    return result;
}

void noteReplacedSqlResults(Frames &frames, const std::string &sql, SqlDialect dialect)
{
    static const QRegularExpression reads(uR"(^(\s|\(|(--|#)\V*|/\*.*?\*/)*+(select|with|values|table|show|explain|desc))"_s,
                                          QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    if (frames.empty() || sql.find(';') == std::string::npos)
        return;
    const auto statements = sqlStatementsOf(sql, dialect, true);
    if (statements && std::ranges::count_if(*statements, [](const std::string &each) { return fromUtf8(each).contains(reads); }) > 1)
        frames.front().meta.notices.push_back(
            {"info", userText("sql.lastResult", u"Only the last statement's result is shown. Use one query for each."_s)});
}

} // namespace

QFuture<QueryResults> SqlBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    const auto database = readSqlSource(source, m_dialect, m_pool.limits());
    const auto started = std::chrono::steady_clock::now();
    std::vector<QFuture<AnsweredQuery>> results;
    for (const DataQuery &query : queries) {
        const JsonDocument model = jsonOrEmpty(query.model);
        ModelReader reader(query.refId);
        const std::string text = reader.text("rawSql", model.root()["rawSql"]);
        if (trimmed(text).empty() && reader.done())
            continue;
        const bool isTable = reader.choice("format", model.root()["format"], {"time_series", "table"}) == "table";
        const SqlResultFormat format = isTable                                ? SqlResultFormat::Table
                                       : model.root()["autoFormat"].boolean() ? SqlResultFormat::Automatic
                                                                              : SqlResultFormat::Series;
        SqlRequest requested = querySql(m_pool, reader.done().and_then([&] { return database; }), text, query, format);
        results.push_back(thenOn(m_executor, requested.table,
                                 [sql = std::move(requested.sql), query, format, started, dialect = m_dialect](Result<Frame> table) {
                                     AnsweredQuery result(query.refId, resultOfSql(std::move(table), sql, query, format));
                                     noteReplacedSqlResults(result.second.frames, sql.text, dialect);
                                     result.second.took = std::chrono::duration_cast<Millis>(std::chrono::steady_clock::now() - started);
                                     return result;
                                 }));
    }
    return gatherAnswers(std::move(results), {});
}

QFuture<Result<UserText>> SqlBackend::checkHealth(const DataSourceSettings &source)
{
    auto database = readSqlSource(source, m_dialect, m_pool.limits());
    if (database)
        database->limits.timeout = std::min(database->limits.timeout, Millis(10'000));
    return thenOn(m_executor, querySql(m_pool, database, "SELECT 1", {}, SqlResultFormat::Texts).table, [](const Result<Frame> &table) {
        return table.map([](const Frame &) { return userText("sql.healthy", u"Database Connection OK"_s); });
    });
}

QFuture<Result<std::vector<std::string>>> SqlBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    constexpr std::size_t maxValues = 100'000;
    const JsonDocument document = jsonOrEmpty(query);
    const JsonValue model = document.root();
    DataQuery requested;
    requested.range = range;
    const auto database = readSqlSource(source, m_dialect, {m_pool.limits().timeout, std::min(m_pool.limits().rows, maxValues)});
    const std::string text = withoutSearchFilter(model.string(model["rawSql"].string(model["query"].string())), "%");
    const SqlRequest asked = querySql(m_pool, database, text, requested, SqlResultFormat::Texts);
    return thenOn(m_executor, asked.table, [document](const Result<Frame> &table) {
        return table.and_then([&](const Frame &rows) { return optionsInTable(rows, document.root()["meta"]); });
    });
}

} // namespace mdash
