#include "features/queries/sql/sqlbackend.h"

#include "base/utf8.h"
#include "features/queries/answeredqueries.h"
#include "features/queries/answerlimits.h"
#include "features/queries/framevalues.h"
#include "features/queries/modelreader.h"
#include "features/queries/prometheus/promtarget.h"
#include "features/queries/querymodel.h"
#include "features/queries/resultmemory.h"
#include "features/queries/sql/sqlframes.h"
#include "features/queries/sql/sqlstatements.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

struct AskedSql
{
    ExpandedSql sql;
    QFuture<Result<Frame>> table;
};

AskedSql askSql(SqlPool &pool, const Result<SqlSource> &source, std::string_view text, const DataQuery &query, bool keepsText)
{
    const auto failed = [text](const Error &error) {
        return AskedSql{{std::string(text), {}}, readyFuture(Result<Frame>(tl::unexpected(error)))};
    };
    if (!source)
        return failed(source.error());
    const Millis step = intervalOf(query, source->timeInterval, std::chrono::minutes(1));
    // These become digits and letters, so they may stand in strings too.
    QByteArray plain = QByteArray::fromStdString(replacePromMacros(text, query.range, step, step));
    plain.replace("$__unixEpochFrom()", QByteArray::number(epochMillisOf(query.range.from) / 1000));
    plain.replace("$__unixEpochTo()", QByteArray::number(epochMillisOf(query.range.to) / 1000));
    auto sql = expandSqlMacros(plain.toStdString(), {source->flavour, query.range, source->isTimescale});
    if (!sql)
        return failed(sql.error());
    auto statements = sqlStatementsOf(sql->text, source->flavour, source->allowsWrites);
    if (!statements)
        return failed(statements.error());
    return {std::move(*sql), pool.ask({*source, std::move(*statements), keepsText, query.isUnwanted, query.memory})};
}

QueryResult resultOfSql(Result<Frame> answer, const ExpandedSql &sql, const DataQuery &query, bool isTable)
{
    auto frames = std::move(answer).and_then([&](Frame table) -> Result<Frames> {
        if (needsWholeAnswer(query) && !table.meta.notices.empty())
            return fail(ErrorCode::TooLarge, fromUtf8(table.meta.notices.front().text));
        if (table.rows() == 0)
            return Frames();
        return isTable ? Frames{sqlTable(std::move(table))} : sqlSeries(std::move(table), sql.fill, query);
    });
    QueryResult result;
    if (!frames)
        result.error = frames.error();
    result.frames = frames ? std::move(*frames) : Frames(query.appliesFormat ? 0 : 1); // clients read in it what was sent
    signFrames(result.frames, query.refId, sql.text);
    chargeResult(result, query.memory);
    return result;
}

} // namespace

QFuture<QueryResults> SqlBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    const auto database = readSqlSource(source, m_flavour, m_pool.limits());
    const auto begun = std::chrono::steady_clock::now();
    std::vector<QFuture<AnsweredQuery>> answers;
    for (const DataQuery &query : queries) {
        const JsonDocument model = jsonOrEmpty(query.model);
        ModelReader reader(query.refId);
        const std::string text = reader.text("rawSql", model.root()["rawSql"]);
        if (trimmed(text).empty() && reader.done())
            continue;
        const bool isTable = reader.choice("format", model.root()["format"], {"time_series", "table"}) == "table";
        AskedSql asked = askSql(m_pool, reader.done().and_then([&] { return database; }), text, query, false);
        answers.push_back(thenOn(m_executor, asked.table, [sql = std::move(asked.sql), query, isTable, begun](Result<Frame> table) {
            AnsweredQuery answer(query.refId, resultOfSql(std::move(table), sql, query, isTable));
            answer.second.took = std::chrono::duration_cast<Millis>(std::chrono::steady_clock::now() - begun);
            return answer;
        }));
    }
    return gatherAnswers(std::move(answers), {});
}

QFuture<Result<std::string>> SqlBackend::checkHealth(const DataSourceSettings &source)
{
    auto database = readSqlSource(source, m_flavour, m_pool.limits());
    if (database)
        database->limits.timeout = std::min(database->limits.timeout, Millis(10'000));
    return thenOn(m_executor, askSql(m_pool, database, "SELECT 1", {}, true).table, [](const Result<Frame> &table) {
        return table.map([](const Frame &) { return std::string("Database Connection OK"); });
    });
}

QFuture<Result<std::vector<std::string>>> SqlBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    constexpr std::size_t mostValues = 100'000;
    const JsonDocument document = jsonOrEmpty(query);
    const JsonValue model = document.root();
    DataQuery asked;
    asked.range = range;
    const auto database = readSqlSource(source, m_flavour, {m_pool.limits().timeout, std::min(m_pool.limits().rows, mostValues)});
    // Pickers search among all values themselves.
    const QString text = fromUtf8(model.string(model["rawSql"].string(model["query"].string()))).replace("$__searchFilter"_L1, "%"_L1);
    return thenOn(m_executor, askSql(m_pool, database, text.toStdString(), asked, true).table, [document](const Result<Frame> &table) {
        return table.and_then([&](const Frame &rows) { return optionsInTable(rows, document.root()["meta"]); });
    });
}

} // namespace mdash
