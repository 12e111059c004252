#include "features/datasources/queries/influx/influxanswer.h"

#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/responselimits.h"
#include "frames/reducers.h"

#include <charconv>
#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostBytes = 65u << 20; // also of one that was cut and closed
constexpr std::size_t influxChunkRows = 10'000;

/// A series of an InfluxQL answer.
struct InfluxSeries
{
    std::string name;
    Labels tags;
    std::vector<std::string> columns;
    std::vector<JsonValue> rows;
    bool isPartial = false; // no later chunk has continued it
    bool wasJoinedByServer = false;
};

InfluxSeries readSeries(const JsonValue &json)
{
    InfluxSeries series;
    series.name = json["name"].string();
    for (const auto &[name, value] : json["tags"].members())
        series.tags.emplace(name, value.string());
    for (const JsonValue &column : json["columns"].elements())
        series.columns.emplace_back(column.string());
    series.rows = json["values"].elements();
    series.isPartial = json["partial"].boolean();
    series.wasJoinedByServer = series.rows.size() > influxChunkRows;
    return series;
}

/// nullopt while all its cells are null.
std::optional<FieldType> influxColumnType(const std::vector<std::vector<JsonValue>> &rows, std::size_t column, const std::string &name)
{
    if (name == "time")
        return FieldType::Time;
    for (const auto &row : rows) {
        if (column >= row.size() || row[column].isNull())
            continue;
        return row[column].isNumber() ? FieldType::Number : row[column].isBool() ? FieldType::Boolean : FieldType::String;
    }
    return std::nullopt;
}

void append(Column &column, const JsonValue &value)
{
    if (value.isNull())
        column.appendNull();
    else if (column.type() == FieldType::Time && value.isNumber() && std::abs(value.number()) < 9e18)
        column.append(static_cast<std::int64_t>(value.integer(static_cast<qint64>(value.number()))));
    else if (column.type() == FieldType::Number && value.isNumber())
        appendNumber(column, exactNumber(value));
    else if (column.type() == FieldType::Boolean && value.isBool())
        column.append(value.boolean());
    else if (column.type() == FieldType::String)
        column.append(value.isString() ? std::string(value.string()) : value.json());
    else
        column.appendNull(); // of another type than the column's first value, or a number that is no time
}

std::vector<std::vector<JsonValue>> cellsOf(const InfluxSeries &series)
{
    std::vector<std::vector<JsonValue>> rows;
    rows.reserve(series.rows.size());
    for (const JsonValue &row : series.rows)
        rows.push_back(row.elements());
    return rows;
}

Column columnOf(const std::vector<std::vector<JsonValue>> &rows, std::size_t index, const std::string &name)
{
    Column column(influxColumnType(rows, index, name).value_or(FieldType::Number));
    column.reserve(rows.size());
    for (const auto &row : rows)
        append(column, index < row.size() ? row[index] : JsonValue());
    return column;
}

std::string defaultName(const InfluxSeries &series, const std::string &column)
{
    std::string tags;
    for (const auto &[tag, value] : series.tags)
        tags += (tags.empty() ? "" : ", ") + tag + ": " + value;
    return series.name + '.' + column + (tags.empty() ? tags : " { " + tags + " }");
}

/// The n-th part of a measurement such as `servers.web.cpu`.
std::optional<std::string> segment(const std::string &name, std::string_view index)
{
    std::size_t wanted = SIZE_MAX, begin = 0;
    std::from_chars(index.data(), index.data() + index.size(), wanted);
    for (; wanted > 0; --wanted) {
        begin = name.find('.', begin) + 1;
        if (begin == 0)
            return std::nullopt;
    }
    return name.substr(begin, name.find('.', begin) - begin);
}

std::optional<std::string> aliasValue(std::string_view pattern, const InfluxSeries &series, const std::string &column)
{
    if (pattern == "m" || pattern == "measurement")
        return series.name;
    if (pattern == "col")
        return column;
    if (pattern.starts_with("tag_")) {
        const auto tag = series.tags.find(std::string(pattern.substr(4)));
        return tag == series.tags.end() ? std::nullopt : std::optional(tag->second);
    }
    if (!pattern.empty() && pattern.find_first_not_of("0123456789") == std::string::npos)
        return segment(series.name, pattern);
    return std::nullopt;
}

/// The value of the pattern that @p text begins with, which is then removed. Tags may have `-` and `@` in their names.
std::optional<std::string> takeAliasPattern(std::string_view &text, const InfluxSeries &series, const std::string &column)
{
    const auto take = [&](std::size_t begin, std::size_t length, std::size_t closing) {
        auto value = aliasValue(text.substr(begin, length), series, column);
        text.remove_prefix(value ? begin + length + closing : 0);
        return value;
    };
    constexpr std::size_t longestPattern = 300;
    if (text.starts_with("[[")) {
        const std::size_t end = text.substr(0, longestPattern).find("]]");
        return end == std::string_view::npos ? std::nullopt : take(2, end - 2, 2);
    }
    if (!text.starts_with('$'))
        return std::nullopt;
    const auto lengthOf = [rest = text.substr(1)](auto isPart) {
        return static_cast<std::size_t>(std::ranges::find_if_not(rest, isPart) - rest.begin());
    };
    const auto value = take(1, lengthOf([](char c) { return isWord(c) || c == '-' || c == '@'; }), 0);
    return value ? value : take(1, lengthOf(isWord), 0);
}

/// Replaces `$tag_host`, `[[tag_host]]`, `$m`, `$measurement`, `$col` and `$0`. What the series does not have stays as it is.
std::string aliasOf(std::string_view alias, const InfluxSeries &series, const std::string &column)
{
    std::string text;
    while (!alias.empty()) {
        const auto value = takeAliasPattern(alias, series, column);
        text += value ? std::string_view(*value) : alias.substr(0, 1);
        alias.remove_prefix(value ? 0 : 1);
    }
    return text;
}

Frame emptyFrame(std::string name, const InfluxTarget &target)
{
    Frame frame{.name = std::move(name), .refId = target.refId, .meta = {}, .fields = {}};
    frame.meta.executedQueryString = target.text;
    return frame;
}

/// A frame for each column beside the time; what has no time, such as SHOW TAG VALUES gives, is one frame.
void appendSeriesFrames(Frames &frames, const InfluxSeries &series, const InfluxTarget &target)
{
    const auto rows = cellsOf(series);
    const auto time = std::find(series.columns.begin(), series.columns.end(), "time");
    if (time == series.columns.end()) {
        frames.push_back(emptyFrame(series.name, target));
        for (std::size_t index = 0; index < series.columns.size(); ++index)
            frames.back().fields.push_back(plainField(series.columns[index], columnOf(rows, index, series.columns[index])));
        return;
    }
    const auto timeIndex = static_cast<std::size_t>(time - series.columns.begin());
    for (std::size_t index = 0; index < series.columns.size(); ++index) {
        const std::string &column = series.columns[index];
        if (index == timeIndex)
            continue;
        Frame frame = emptyFrame(target.alias.empty() ? defaultName(series, column) : aliasOf(target.alias, series, column), target);
        frame.fields = {plainField("Time", columnOf(rows, timeIndex, "time")), plainField("Value", columnOf(rows, index, column))};
        frame.fields[1].labels = series.tags;
        frame.fields[1].config.displayNameFromDS = frame.name;
        frames.push_back(std::move(frame));
    }
}

/// A column of the table of all series.
struct InfluxTableColumn
{
    std::string name;
    bool isTag = false;
    std::optional<FieldType> type{}; // a string if the series differ
};

/// Time, tags, columns. Series of several measurements or statements need not have the same ones.
std::vector<InfluxTableColumn> influxTableColumns(const std::vector<InfluxSeries> &all)
{
    std::vector<InfluxTableColumn> columns;
    std::map<std::pair<std::string, bool>, std::size_t> places;
    const auto add = [&](const std::string &name, bool isTag, std::optional<FieldType> type) {
        const auto [place, isNew] = places.try_emplace({name, isTag}, columns.size());
        InfluxTableColumn &column = isNew ? columns.emplace_back(InfluxTableColumn{name, isTag}) : columns[place->second];
        if (type)
            column.type = column.type.value_or(*type) == *type ? *type : FieldType::String;
    };
    for (const InfluxSeries &series : all) {
        for (const auto &[tag, value] : series.tags)
            add(tag, true, FieldType::String);
        const auto rows = cellsOf(series);
        for (std::size_t index = 0; index < series.columns.size(); ++index)
            add(series.columns[index], false, influxColumnType(rows, index, series.columns[index]));
    }
    std::ranges::stable_sort(columns, {}, [](const InfluxTableColumn &each) {
        return each.type == FieldType::Time ? 0 : each.isTag ? 1 : 2;
    });
    return columns;
}

void appendToInfluxTable(Frame &table, const std::vector<InfluxTableColumn> &columns, const InfluxSeries &series)
{
    const auto rows = cellsOf(series);
    for (std::size_t place = 0; place < columns.size(); ++place) {
        Column &values = table.fields[place].values;
        const auto tag = series.tags.find(columns[place].name);
        const auto index = static_cast<std::size_t>(std::ranges::find(series.columns, columns[place].name) - series.columns.begin());
        for (const auto &row : rows) {
            if (columns[place].isTag)
                values.append(tag == series.tags.end() ? std::string() : tag->second);
            else
                append(values, index < series.columns.size() && index < row.size() ? row[index] : JsonValue());
        }
    }
}

Result<Frames> influxTable(const std::vector<InfluxSeries> &all, const InfluxTarget &target)
{
    constexpr std::size_t mostCells = 20'000'000; // series with columns of their own multiply
    const std::vector<InfluxTableColumn> columns = influxTableColumns(all);
    std::size_t rows = 0;
    for (const InfluxSeries &series : all)
        rows += std::max<std::size_t>(1, series.rows.size());
    if (rows * columns.size() > mostCells)
        return fail(ErrorCode::TooLarge, userText("influxdb.tableTooLarge",
                                                  u"The table would have more than 20,000,000 cells: select fewer series or columns"_s));
    Frame table = emptyFrame({}, target);
    table.meta.preferredVisualisationType = "table";
    for (const InfluxTableColumn &column : columns)
        table.fields.push_back(
            plainField(column.type == FieldType::Time ? "Time" : column.name, Column(column.type.value_or(FieldType::Number))));
    for (const InfluxSeries &series : all)
        appendToInfluxTable(table, columns, series);
    return Frames{std::move(table)};
}

Result<Frames> influxSeriesFrames(const std::vector<InfluxSeries> &all, const InfluxTarget &target)
{
    if (target.isTable && !all.empty())
        return influxTable(all, target);
    Frames frames;
    for (const InfluxSeries &series : all)
        appendSeriesFrames(frames, series, target);
    return frames;
}

/// The first column of strings, else the first that is not a time. SHOW TAG VALUES has the tag's name before them.
const Field *influxOptionField(const Frame &frame)
{
    if (frame.fields.size() == 2 && frame.fields[0].name == "key" && frame.fields[1].name == "value")
        return &frame.fields[1];
    auto found = std::ranges::find(frame.fields, FieldType::String, &Field::type);
    if (found == frame.fields.end())
        found = std::ranges::find_if(frame.fields, [](const Field &field) { return field.type() != FieldType::Time; });
    return found == frame.fields.end() ? nullptr : &*found;
}

tl::unexpected<Error> refusal(std::string_view words, int status)
{
    return fail(status < 500 ? ErrorCode::InvalidInput : ErrorCode::BadGateway, fromUtf8(words), u"query.upstream"_s);
}

tl::unexpected<Error> noAnswer(int status)
{
    if (status == 401 || status == 403)
        return fail(ErrorCode::BadGateway,
                    userText("influxdb.credentialsRejected", u"InfluxDB rejected the credentials (HTTP status %1)"_s, status),
                    u"query.upstream"_s);
    return fail(
        ErrorCode::BadGateway,
        userText("influxdb.unexpectedResponse", u"The data source did not return a valid InfluxDB response (HTTP status %1)"_s, status),
        u"query.upstream"_s);
}

/// The documents of a response: one, or a line for each chunk. Empty if it is not JSON.
std::vector<JsonDocument> influxChunks(std::string_view body)
{
    if (const auto whole = JsonDocument::parse(body, {.bytes = mostBytes}))
        return {*whole};
    std::vector<JsonDocument> chunks;
    while (!body.empty()) {
        const std::size_t end = std::min(body.find('\n'), body.size() - 1) + 1;
        const auto chunk = JsonDocument::parse(body.substr(0, end), {.bytes = mostBytes});
        if (!chunk)
            return {};
        chunks.push_back(*chunk);
        body.remove_prefix(end);
    }
    return chunks;
}

/// The series of all statements, each joined from its chunks.
struct InfluxResults
{
    std::vector<InfluxSeries> all;
    std::set<qint64> unfinishedStatements;

    void add(const JsonValue &result)
    {
        const qint64 statement = result["statement_id"].integer();
        const bool continues = unfinishedStatements.erase(statement) > 0;
        if (result["partial"].boolean())
            unfinishedStatements.insert(statement);
        const auto identity = [](const InfluxSeries &series) { return std::tie(series.name, series.tags, series.columns); };
        for (const JsonValue &json : result["series"].elements()) {
            InfluxSeries series = readSeries(json);
            if (continues && !all.empty() && all.back().isPartial && identity(all.back()) == identity(series)) {
                all.back().rows.insert(all.back().rows.end(), series.rows.begin(), series.rows.end());
                all.back().isPartial = series.isPartial;
            } else {
                all.push_back(std::move(series));
            }
        }
    }
};

} // namespace

Result<Frames> parseInfluxAnswer(const std::string &body, int status, const InfluxTarget &target, bool *isInDoubt)
{
    const std::vector<JsonDocument> chunks = influxChunks(body);
    if (chunks.empty())
        return noAnswer(status);
    InfluxResults results;
    const std::vector<InfluxSeries> &all = results.all;
    for (const JsonDocument &chunk : chunks) {
        const JsonValue root = chunk.root();
        if (root["error"].isString())
            return refusal(root["error"].string(), status);
        if (status >= 300 || !root["results"].isArray())
            return noAnswer(status);
        for (const JsonValue &result : root["results"].elements()) {
            if (result["error"].isString())
                return refusal(result["error"].string(), 400);
            results.add(result);
            if (all.size() > target.mostSeries)
                return tooManySeries(target.mostSeries);
        }
    }
    const auto isCut = [&](const InfluxSeries &series) { return series.isPartial && !(isInDoubt && series.wasJoinedByServer); };
    const bool isPartial = !results.unfinishedStatements.empty() || std::ranges::any_of(all, isCut);
    if (isInDoubt)
        *isInDoubt = !isPartial && !all.empty() && all.back().isPartial; // max-row-limit cuts only the last series
    const UserText cut = userText("influxdb.partialResult", u"InfluxDB returned a partial result because of its max-row-limit."_s);
    auto frames = influxSeriesFrames(all, target);
    if (frames && isPartial)
        addWarning(*frames, missingDataNotice(cut));
    return frames;
}

std::vector<std::string> influxValues(const Frames &frames)
{
    std::vector<std::string> values;
    std::set<std::string> known;
    for (const Frame &frame : frames) {
        const Field *field = influxOptionField(frame);
        for (std::size_t row = 0; field && row < frame.rows(); ++row) {
            if (!field->values.isNull(row) && known.insert(optionTextAt(field->values, row)).second)
                values.push_back(optionTextAt(field->values, row));
        }
    }
    return values;
}

} // namespace mdash
