#include "features/datasources/queries/sql/mysqltimes.h"

#include "base/try.h"

#include <algorithm>
#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using WallMinute = std::int64_t; // since 1970, on the session's clock
using ServerAnswers = std::map<WallMinute, std::int64_t>;

constexpr WallMinute wallDay = 24 * 60;

WallMinute wallMinuteOf(std::int64_t millis)
{
    return std::chrono::floor<std::chrono::minutes>(Millis(millis)).count();
}

/// The start of the day before. If its offset is that of dayAfter(), the clocks did not change in between.
WallMinute dayBefore(WallMinute minute)
{
    return (std::chrono::floor<std::chrono::days>(std::chrono::minutes(minute)).count() - 1) * wallDay;
}

/// The end of the day after.
WallMinute dayAfter(WallMinute minute)
{
    return dayBefore(minute) + 3 * wallDay;
}

/// The value of an SQL @p expression for each of @p minutes. NULL is 0.
Result<ServerAnswers> askForMinutes(SqlConnection &connection, const std::set<WallMinute> &minutes,
                                    const std::function<QString(WallMinute)> &expression)
{
    constexpr qsizetype mostColumns = 1'000;
    ServerAnswers answers;
    for (auto next = minutes.begin(); next != minutes.end();) {
        auto asked = next;
        QStringList columns;
        while (next != minutes.end() && columns.size() < mostColumns)
            columns << expression(*next++) + u" AS n"_s;
        SqlRows rows(1, false);
        TRY(connection.run("SELECT " + columns.join(u',').toStdString(), rows));
        const Frame row = rows.takeTable();
        for (std::size_t i = 0; asked != next; ++asked, ++i)
            answers[*asked] = i < row.fields.size() ? std::llround(row.fields[i].values.asNumber(0).value_or(0)) : 0;
    }
    return answers;
}

/// Seconds ahead of UTC. Beyond the years that the server can convert, it is the offset of January 1970 or 2038.
QString offsetExpression(WallMinute minute)
{
    const auto offset = [](WallMinute at) {
        return u"%1 - NULLIF(UNIX_TIMESTAMP('1970-01-01' + INTERVAL %2 MINUTE), 0) * 1.0"_s.arg(at * 60).arg(at);
    };
    constexpr WallMinute first = 2 * wallDay, last = INT32_MAX / 60 - 2 * wallDay, end = 2'932'896 * wallDay; // the last day of 9999
    const WallMinute known = std::clamp(minute, first, last);
    return minute <= last ? offset(known) : u"COALESCE(%1, %2)"_s.arg(offset(std::min(minute, end)), offset(known));
}

} // namespace

Result<void> placeMySqlTimes(Frame &table, SqlConnection &connection)
{
    std::vector<WallMinute> minutes;
    for (const Field &field : table.fields) {
        if (field.type() == FieldType::Time)
            std::ranges::transform(field.values.times(), std::back_inserter(minutes), wallMinuteOf);
    }
    std::set<WallMinute> edges, nearChange;
    for (const WallMinute minute : minutes)
        edges.insert({dayBefore(minute), dayAfter(minute)});
    const ServerAnswers daily = TRY(askForMinutes(connection, edges, offsetExpression));
    const auto isNearChange = [&](WallMinute minute) { return daily.at(dayBefore(minute)) != daily.at(dayAfter(minute)); };
    std::ranges::copy_if(minutes, std::inserter(nearChange, nearChange.end()), isNearChange);
    const ServerAnswers exact = TRY(askForMinutes(connection, nearChange, offsetExpression));
    const auto placed = [&](std::int64_t wallClock) {
        const WallMinute minute = wallMinuteOf(wallClock);
        return wallClock - 1'000 * (exact.contains(minute) ? exact.at(minute) : daily.at(dayBefore(minute)));
    };
    for (Field &field : table.fields) {
        if (field.type() != FieldType::Time)
            continue;
        Column moments(FieldType::Time);
        for (std::size_t row = 0; row < field.values.size(); ++row)
            field.values.isNull(row) ? moments.appendNull() : moments.append(placed(field.values.times()[row]));
        field.values = std::move(moments);
    }

    const auto occursTwice = [&](WallMinute at) {
        return u"FROM_UNIXTIME(%1) = FROM_UNIXTIME(%2)"_s.arg(at * 60 - daily.at(dayBefore(at))).arg(at * 60 - daily.at(dayAfter(at)));
    };
    const ServerAnswers repeated = TRY(askForMinutes(connection, nearChange, occursTwice));
    if (std::ranges::any_of(repeated, [](const auto &answer) { return answer.second == 1; }))
        table.meta.notices.push_back(
            {"info", userText("sql.repeatedHour", u"Some times occur twice because the clocks went back, and may be an hour off. "
                                                  "To place a TIMESTAMP exactly, select $__time(column)."_s)});
    return {};
}

} // namespace mdash
