#include "features/alerting/templates/templatemembers.h"

#include "base/gotimelayout.h"
#include "base/timezone.h"
#include "features/alerting/templates/templatefunctions.h"

#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

using Member = std::optional<Value>;

/// Rounds or truncates @p count to a multiple of @p unit.
qint64 inMultiples(const Call &call, qint64 count, qint64 unit)
{
    if (unit <= 0)
        return count;
    const qint64 rest = count % unit;
    const bool goesAway = call.name == "Round" && std::abs(rest) >= unit - std::abs(rest);
    constexpr qint64 largest = 4'600'000'000'000'000'000; // bounds both values, so that their sum does not overflow
    return std::clamp(count - rest + (goesAway ? (count < 0 ? -unit : unit) : 0), -largest, largest);
}

Member calendarPart(const Time &time, std::string_view name)
{
    const QDateTime wall = time.wallClock();
    const QDate date = wall.date();
    const QTime clock = wall.time();
    if (name == "Month")
        return Value{.content = qint64{date.month()}, .name = monthName(date.month())};
    if (name == "Weekday")
        return Value{.content = qint64{date.dayOfWeek() % 7}, .name = weekdayName(date.dayOfWeek() % 7)};
    const std::pair<std::string_view, int> numbers[] = {
        {"Year", std::max(date.year(), 0)}, {"Day", date.day()},        {"YearDay", date.dayOfYear()},           {"Hour", clock.hour()},
        {"Minute", clock.minute()},         {"Second", clock.second()}, {"Nanosecond", clock.msec() * 1'000'000}};
    for (const auto &[known, number] : numbers) {
        if (known == name)
            return Value{qint64{number}};
    }
    return std::nullopt;
}

Member comparedTimes(const Time &time, const Call &call)
{
    const std::string_view name = call.name;
    if (name != "Sub" && name != "Before" && name != "After" && name != "Equal" && name != "Compare")
        return std::nullopt;
    const qint64 later = time.millis - call.time(0).millis;
    if (name == "Sub")
        return Value{durationOfMillis(later)};
    if (name == "Compare")
        return Value{std::clamp<qint64>(later, -1, 1)};
    return Value{name == "Before" ? later < 0 : name == "After" ? later > 0 : later == 0};
}

Member movedTime(const Time &time, const Call &call)
{
    const std::string_view name = call.name;
    if (name == "UTC" || name == "Local")
        return Value{inZone(time, std::string(name)).value_or(time)};
    if (name == "In")
        return Value{call.inZone(0, time)};
    if (name == "Add")
        return Value{time.at(time.millis + integerOf(call.number(0) / 1e6))};
    if (name == "AddDate")
        return Value{time.plusDate(integerOf(call.number(0)), integerOf(call.number(1)), integerOf(call.number(2)))};
    if (name == "Round" || name == "Truncate") // counted from the year 1, so weeks start on Monday
        return Value{time.at(Time::unset + inMultiples(call, time.millis - Time::unset, integerOf(call.number(0) / 1e6)))};
    return std::nullopt;
}

Member methodOfTime(const Time &time, const Call &call)
{
    const std::string_view name = call.name;
    if (name == "Format")
        return call.formatted(time);
    if (name == "Unix" || name == "UnixMilli")
        return Value{name == "Unix" ? time.millis / 1'000 - (time.millis % 1'000 < 0 ? 1 : 0) : time.millis};
    if (name == "UnixMicro" || name == "UnixNano") // wraps around as in Go
        return Value{static_cast<qint64>(static_cast<quint64>(time.millis) * (name == "UnixNano" ? 1'000'000 : 1'000))};
    if (name == "IsZero")
        return Value{time.millis == Time::unset};
    if (name == "Location")
        return Value{time.location};
    if (name == "IsDST") {
        const auto zone = parseTimeZone(time.location);
        return Value{zone && zone->isDaylightTime(QDateTime::fromMSecsSinceEpoch(time.millis, Qt::UTC))};
    }
    if (Member moved = movedTime(time, call))
        return moved;
    if (Member compared = comparedTimes(time, call))
        return compared;
    return calendarPart(time, name);
}

Member methodOfDuration(Duration duration, const Call &call)
{
    const std::string_view name = call.name;
    if (name == "Hours" || name == "Minutes" || name == "Seconds")
        return Value{static_cast<double>(duration.nanos) / (name == "Hours" ? 3.6e12 : name == "Minutes" ? 6e10 : 1e9)};
    if (name == "Milliseconds" || name == "Microseconds" || name == "Nanoseconds")
        return Value{duration.nanos / (name == "Milliseconds" ? 1'000'000 : name == "Microseconds" ? 1'000 : 1)};
    if (name == "Round" || name == "Truncate")
        return Value{Duration{inMultiples(call, duration.nanos, integerOf(call.number(0)))}};
    return name == "Abs" ? Member(Value{Duration{std::abs(duration.nanos)}}) : std::nullopt;
}

Member methodOfPairs(const std::vector<Value> &pairs, const Call &call)
{
    if (call.name != "Names" && call.name != "Values")
        return std::nullopt;
    std::vector<Value> items;
    for (const Value &each : pairs) {
        call.run.spendBytes(each.weight());
        if (const Collection *pair = each.collection())
            items.push_back(call.name == "Names" ? pair->items.front() : pair->items.back());
    }
    return listOf(std::move(items));
}

Member methodOfLabels(const Collection &labels, const Call &call)
{
    if (call.name != "Remove" && call.name != "SortedPairs" && call.name != "Names" && call.name != "Values")
        return std::nullopt;
    call.run.spendBytes(labels.weight);
    if (call.name == "Remove") {
        std::set<std::string> names;
        for (const Value &name : call.collection(0).items)
            names.insert(call.textOf(name));
        return entriesWhere(labels, [&](const std::string &key) { return !names.contains(key); });
    }
    std::vector<Value> pairs = sortedPairs(labels);
    return call.name == "SortedPairs" ? listOf(std::move(pairs), Collection::Kind::Pairs) : methodOfPairs(pairs, call);
}

Member methodOfAlerts(const Collection &alerts, const Call &call)
{
    const bool wantsFiring = call.name == "Firing";
    if (!wantsFiring && call.name != "Resolved")
        return std::nullopt;
    if (!alerts.firing.isMissing())
        return wantsFiring ? alerts.firing : alerts.resolved;
    const std::string status[] = {"Status"};
    std::vector<Value> items;
    std::ranges::copy_if(alerts.items, std::back_inserter(items), [&](const Value &alert) {
        return (call.textOf(memberAt(call.run, alert, status, {})) == "firing") == wantsFiring;
    });
    return listOf(std::move(items), Collection::Kind::Alerts);
}

Member memberOfCollection(const Collection &all, const Call &call)
{
    using enum Collection::Kind;
    if (all.kind == List && call.name == "Join")
        return call.joined(all);
    if (all.isList())
        return all.kind == Alerts ? methodOfAlerts(all, call) : all.kind == Pairs ? methodOfPairs(all.items, call) : std::nullopt;
    const Value *found = all.find(call.name);
    if (Member result =
            !found && (all.kind == Texts || all.kind == AlertLabels || all.kind == RuleLabels) ? methodOfLabels(all, call) : std::nullopt)
        return result;
    if (!call.values.empty())
        call.reject(userText("expected.noArguments", u"no arguments"_s), QString::number(call.values.size()));
    if (found)
        return *found;
    if (all.isRecord())
        return std::nullopt;
    return all.zero();
}

Value memberOf(const Value &value, const Call &call)
{
    Member member;
    if (const Collection *all = value.collection())
        member = memberOfCollection(*all, call);
    else if (const auto *time = value.as<Time>())
        member = methodOfTime(*time, call);
    else if (const auto *duration = value.as<Duration>())
        member = methodOfDuration(*duration, call);
    if (member)
        return *std::move(member);
    if (call.name == "String")
        return {call.textOf(value)};
    throw Failure{userText("templates.unknownField", u"cannot evaluate the field .%1 in %2"_s, std::string(call.name), value.kindName())};
}

/// The label `service.name` for the path service, name; null if there is none.
const Value *labelWithDots(const Value &value, std::span<const std::string> path)
{
    constexpr std::size_t maxParts = 16;
    const Collection *labels = value.collection();
    if (path.size() < 2 || path.size() > maxParts || !labels || labels->kind != Collection::Kind::RuleLabels)
        return nullptr;
    std::string name = path.front();
    for (const std::string &part : path.subspan(1))
        name += '.' + part;
    return labels->find(name);
}

} // namespace

Value memberAt(Run &run, Value value, std::span<const std::string> path, std::span<const Value> arguments)
{
    for (; !path.empty() && !value.isMissing(); path = path.subspan(1)) {
        run.spend(1);
        if (const Value *label = labelWithDots(value, path))
            return *label;
        value = memberOf(value, {run, path.front(), path.size() == 1 ? arguments : std::span<const Value>()});
    }
    return value;
}

Value entriesWhere(const Collection &all, const std::function<bool(const std::string &)> &isWanted)
{
    Collection kept{all.isMap() ? all.kind : Collection::Kind::Map};
    for (std::size_t i = 0; all.isMap() && i < all.keys.size(); ++i) {
        if (isWanted(all.keys[i])) {
            kept.keys.push_back(all.keys[i]);
            kept.items.push_back(all.items[i]);
        }
    }
    return valueOf(std::move(kept));
}

} // namespace mdash::tmpl
