#include "features/datasources/queries/sql/sqlframes.h"

#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "frames/reducers.h"

#include <cmath>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxWideCells = 2'000'000;
constexpr std::size_t maxSqlSeries = 10'000;

using SqlTimes = std::vector<std::int64_t>;
using RowsByLabels = std::map<std::vector<std::string>, std::vector<std::size_t>>;

bool namesSqlTime(const Field &field)
{
    return lowered(field.name) == "time" || field.name == "time_sec";
}

/// Detects seconds, milliseconds, microseconds or nanoseconds by magnitude.
std::optional<std::int64_t> millisOfEpoch(double epoch)
{
    const double size = std::abs(epoch);
    const double millis = size >= 1e17 ? epoch / 1e6 : size >= 1e14 ? epoch / 1e3 : size >= 1e7 && size < 1e10 ? epoch * 1e3 : epoch;
    return std::abs(millis) < 1e14 ? std::optional<std::int64_t>(std::llround(millis)) : std::nullopt;
}

/// Returns @p column unchanged if it contains anything other than times.
Column asSqlTimes(const Column &column)
{
    if (column.type() == FieldType::Time || column.type() == FieldType::Boolean)
        return column;
    Column times(FieldType::Time);
    for (std::size_t row = 0; row < column.size(); ++row) {
        const auto time = column.type() == FieldType::Number ? millisOfEpoch(column.numbers()[row]) : parseSqlTime(column.strings()[row]);
        if (column.isNull(row))
            times.appendNull();
        else if (time)
            times.append(*time);
        else
            return column;
    }
    return times;
}

/// A table's columns, grouped by their role in a time series.
struct SqlColumns
{
    const Column &time;
    std::vector<const Field *> labels{}, values{};
    std::string timeName = "Time";
    bool namesByMetric = true; // a single label `metric` becomes the name of its series

    [[nodiscard]] std::vector<std::string> labelsAt(std::size_t row) const
    {
        std::vector<std::string> texts;
        for (const Field *label : labels) {
            const Column &column = label->values;
            const bool isTruth = column.type() == FieldType::Boolean && !column.isNull(row);
            texts.push_back(isTruth ? std::to_string(column.booleans()[row]) : textOfValue(valueAt(column, row)));
        }
        return texts;
    }

    /// The rows of each series, sorted by time. Drops series beyond @p limit and then sets @p isCut.
    [[nodiscard]] RowsByLabels grouped(std::size_t limit, bool &isCut) const
    {
        RowsByLabels groups;
        for (std::size_t row = 0; row < time.size(); ++row) {
            std::vector<std::string> key = labelsAt(row);
            if ((groups.size() + 1) * values.size() > limit && !groups.contains(key))
                isCut = true;
            else if (!time.isNull(row))
                groups[std::move(key)].push_back(row);
        }
        for (auto &[key, rows] : groups)
            std::ranges::stable_sort(rows, {}, [&times = time.times()](std::size_t row) { return times[row]; });
        return groups;
    }

    [[nodiscard]] Field emptySeries(const Field &value, const std::vector<std::string> &key, bool needsLabels) const
    {
        const bool isNamedByMetric = namesByMetric && labels.size() == 1 && values.size() == 1 && labels.front()->name == "metric";
        Field field = plainField(isNamedByMetric ? key.front() : value.name, Column(FieldType::Number));
        if (isNamedByMetric && needsLabels)
            field.config.displayNameFromDS = field.name;
        if (isNamedByMetric ? needsLabels : !labels.empty()) {
            field.labels.emplace();
            for (std::size_t i = 0; i < labels.size(); ++i)
                field.labels->emplace(labels[i]->name, key[i]);
        }
        return field;
    }

    /// If a time occurs once in @p times and several times in @p rows, the last row wins.
    void fillSeries(Column &series, const Column &value, const std::vector<std::size_t> &rows, const SqlTimes &times,
                    const SqlFill &fill) const
    {
        std::optional<double> number;
        std::string_view digits;
        auto row = rows.begin();
        for (std::size_t i = 0; i < times.size(); ++i) {
            if (!fill.repeatsPrevious) {
                number = fill.value;
                digits = {};
            }
            while (row != rows.end() && time.times()[*row] == times[i]) {
                digits = value.digits(*row);
                number = value.asNumber(*row++);
                if (i + 1 < times.size() && times[i + 1] == times[i])
                    break;
            }
            series.appendNumber(number, digits);
        }
    }
};

/// The times of all series, plus the steps to be filled. Empty if there are more than @p limit.
SqlTimes sharedSqlTimes(const Column &time, const RowsByLabels &groups, qint64 step, const TimeRange &range, std::size_t limit)
{
    SqlTimes times;
    for (const auto &[key, rows] : groups)
        std::ranges::transform(rows, std::back_inserter(times), [&](std::size_t row) { return time.times()[row]; });
    if (step > 0 && std::cmp_greater(range.length().count() / step, limit))
        return {};
    if (step > 0) { // align with the rows: TimescaleDB's weeks do not start at the epoch
        const qint64 from = epochMillisOf(range.from), origin = times.empty() ? 0 : times.front();
        for (qint64 at = from - ((from - origin) % step + step) % step; at <= epochMillisOf(range.to); at += step)
            times.push_back(at);
    }
    if (groups.size() > 1 || step > 0) {
        std::ranges::sort(times);
        times.erase(std::unique(times.begin(), times.end()), times.end());
    }
    return times.size() > limit ? SqlTimes() : times;
}

Frames framesOfSqlSeries(const SqlColumns &columns, const RowsByLabels &groups, const SqlTimes &shared, const SqlFill &fill,
                         bool needsLabels)
{
    Frames frames;
    for (const Field *value : columns.values) {
        for (const auto &[key, rows] : groups) {
            if (frames.empty() || shared.empty()) {
                frames.emplace_back().meta.type = shared.empty() ? "timeseries-multi" : "timeseries-wide";
                frames.back().fields.push_back(
                    plainField(columns.timeName, shared.empty() ? columns.time.selected(rows) : Column::times(shared)));
            }
            Field series = columns.emptySeries(*value, key, needsLabels);
            columns.fillSeries(series.values, value->values, rows, frames.back().fields.front().values.times(), fill);
            frames.back().fields.push_back(std::move(series));
        }
    }
    return frames;
}

Result<Frames> seriesOfSqlColumns(const SqlColumns &columns, const std::vector<Notice> &notices, const SqlFill &fill,
                                  const DataQuery &query)
{
    bool isCut = false;
    RowsByLabels groups = columns.grouped(needsCompleteResponse(query) ? query.mostSeries : maxSqlSeries, isCut);
    if (isCut && needsCompleteResponse(query))
        return tooManySeries(query.mostSeries);
    if (fill.value && columns.labels.empty()) // the series are known even without rows
        groups.try_emplace({});
    if (groups.empty())
        return Frames();
    const qint64 step = notices.empty() ? fill.step.count() : 0; // truncated rows are not gaps
    const SqlTimes shared = sharedSqlTimes(columns.time, groups, step, query.range, maxWideCells / (groups.size() * columns.values.size()));
    Frames frames = framesOfSqlSeries(columns, groups, shared, fill, needsCompleteResponse(query) || query.feedsExpression);
    for (const Notice &notice : notices)
        addWarning(frames, notice.text);
    if (isCut)
        addWarning(frames,
                   userText("sql.seriesTruncated",
                            u"Only the first 10,000 series are shown. Each combination of values in the string columns is one series."_s));
    if (step > 0 && shared.empty())
        addWarning(frames,
                   userText("sql.gapsNotFilled",
                            u"Gaps are not filled, because that would result in more than 2,000,000 points: choose a longer interval."_s));
    return frames;
}

} // namespace

Frame sqlTable(Frame table)
{
    for (Field &field : table.fields) {
        if (field.type() == FieldType::Number && (field.name == "time" || field.name == "time_sec" || lowered(field.name) == "timeend"))
            field.values = asSqlTimes(field.values);
    }
    return table;
}

bool hasSqlSeries(const Frame &table)
{
    const auto isValue = [](const Field &field) { return field.type() == FieldType::Number && !namesSqlTime(field); };
    return std::ranges::any_of(table.fields, namesSqlTime) && std::ranges::any_of(table.fields, isValue);
}

void readWallClockTexts(Frame &table)
{
    const auto time = std::ranges::find_if(table.fields, namesSqlTime);
    const auto hasOffset = [](const std::string &text) { return text.find_first_of("Z+-", std::size("2024-05-15")) != std::string::npos; };
    if (hasSqlSeries(table) && time->type() == FieldType::String && std::ranges::none_of(time->values.strings(), hasOffset))
        time->values = asSqlTimes(time->values);
}

Result<Frames> sqlSeries(Frame table, const SqlFill &fill, const DataQuery &query)
{
    auto time = std::ranges::find_if(table.fields, namesSqlTime);
    if (time == table.fields.end())
        time = std::ranges::find(table.fields, FieldType::Time, &Field::type);
    else
        time->values = asSqlTimes(time->values);
    if (time == table.fields.end() || time->type() != FieldType::Time)
        return fail(ErrorCode::InvalidInput,
                    userText("sql.timeColumnMissing",
                             u"db has no time column: no time column found; add a column named time, or use the table format"_s));

    SqlColumns columns{time->values};
    for (const Field &field : table.fields) {
        if (field.type() != FieldType::Time)
            (field.type() == FieldType::String || (field.name == "metric" && table.fields.size() > 2) ? columns.labels : columns.values)
                .push_back(&field);
    }
    if (columns.values.empty()) { // states over time
        time->name = std::string("Time");
        return table.rows() == 0 ? Frames() : Frames{std::move(table)};
    }
    return seriesOfSqlColumns(columns, table.meta.notices, fill, query);
}

Result<Frames> seriesOfLongTable(Frame table, const DataQuery &query)
{
    const auto time = std::ranges::find(table.fields, FieldType::Time, &Field::type);
    if (time == table.fields.end())
        return Frames{std::move(table)};
    SqlColumns columns{.time = time->values, .timeName = time->name, .namesByMetric = false};
    for (const Field &field : table.fields) {
        if (field.type() != FieldType::Time)
            (field.type() == FieldType::Number ? columns.values : columns.labels).push_back(&field);
    }
    if (columns.values.empty() || columns.labels.empty())
        return Frames{std::move(table)};
    std::ranges::stable_sort(columns.values, {}, &Field::name);
    return seriesOfSqlColumns(columns, table.meta.notices, {}, query);
}

} // namespace mdash
