#include "features/alerting/templates/templatevalue.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace mdash::tmpl {

std::string Failure::text() const
{
    return (file.empty() ? file : file + ", ") + (line > 0 ? "line " + std::to_string(line) + ": " : std::string()) + sentence;
}

const Collection *Value::collection() const
{
    const auto *held = as<CollectionPtr>();
    return held ? held->get() : nullptr;
}

bool Value::isTrue() const
{
    if (const auto *truth = as<bool>())
        return *truth;
    if (const auto *text = as<std::string>())
        return !text->empty();
    if (const Collection *all = collection())
        return !all->items.empty();
    return !isMissing() && number().value_or(1) != 0;
}

std::optional<double> Value::number() const
{
    if (const auto *real = as<double>())
        return *real;
    if (const auto *whole = as<qint64>())
        return static_cast<double>(*whole);
    if (const auto *duration = as<Duration>())
        return static_cast<double>(duration->nanos);
    const Collection *sample = collection();
    return sample && sample->kind == Collection::Kind::Sample ? sample->items.back().number() : std::nullopt;
}

std::optional<double> Value::numberInText() const
{
    const auto *text = as<std::string>();
    if (!text)
        return number();
    double read = 0;
    const char *const end = text->data() + text->size();
    const auto result = std::from_chars(text->data() + (text->starts_with('+') ? 1 : 0), end, read);
    return result.ec == std::errc() && result.ptr == end ? std::optional(read) : std::nullopt;
}

std::size_t Value::weight() const
{
    constexpr std::size_t ofAnything = 32;
    const auto *text = as<std::string>();
    const Collection *all = collection();
    return ofAnything + (text ? text->size() : 0) + (all ? all->weight : 0);
}

std::string Value::kindName() const
{
    if (const Collection *all = collection())
        return all->isList() ? "a list" : all->isMap() ? "a map" : "a record";
    constexpr std::array names{"no value", "a truth value", "a whole number", "a number", "a text", "a time", "a duration"};
    return names.at(content.index());
}

Value Collection::zero() const
{
    if (kind == Kind::Numbers)
        return {0.0};
    return kind == Kind::Texts || kind == Kind::AlertLabels ? Value{std::string()} : Value();
}

const Value *Collection::find(std::string_view key) const
{
    const auto found = isMap() ? std::lower_bound(keys.begin(), keys.end(), key) : std::find(keys.begin(), keys.end(), key);
    return found != keys.end() && *found == key ? &items[static_cast<std::size_t>(found - keys.begin())] : nullptr;
}

Value valueOf(Collection collection)
{
    for (const std::string &key : collection.keys)
        collection.weight += key.size();
    for (const Value &item : collection.items) {
        collection.weight += item.weight();
        if (const Collection *inner = item.collection())
            collection.depth = std::max(collection.depth, inner->depth + 1);
    }
    return {std::make_shared<const Collection>(std::move(collection))};
}

Value listOf(std::vector<Value> items, Collection::Kind kind)
{
    return valueOf({.kind = kind, .items = std::move(items)});
}

namespace {

template<class Entries>
Value keyedValue(const Entries &entries, Collection::Kind kind)
{
    Collection made{kind};
    made.keys.reserve(entries.size());
    made.items.reserve(entries.size());
    for (const auto &[key, item] : entries) {
        made.keys.emplace_back(key);
        made.items.push_back(Value{item});
    }
    return valueOf(std::move(made));
}

} // namespace

Value mapOf(const std::map<std::string, Value> &entries, Collection::Kind kind)
{
    return keyedValue(entries, kind);
}

Value mapOf(const Labels &labels, Collection::Kind kind)
{
    return keyedValue(labels, kind);
}

Value recordOf(std::initializer_list<std::pair<const char *, Value>> fields, Collection::Kind kind)
{
    return keyedValue(fields, kind);
}

std::vector<Value> sortedPairs(const Collection &labels)
{
    std::vector<Value> pairs;
    for (std::size_t i = 0; i < labels.keys.size(); ++i) {
        pairs.insert(labels.keys[i] == "alertname" ? pairs.begin() : pairs.end(),
                     recordOf({{"Name", {labels.keys[i]}}, {"Value", labels.items[i]}}, Collection::Kind::Pair));
    }
    return pairs;
}

Duration durationOfMillis(qint64 millis)
{
    constexpr qint64 longest = 4'600'000'000'000;
    return {std::clamp(millis, -longest, longest) * 1'000'000};
}

qint64 wholeOf(double number)
{
    constexpr double largest = 4.6e18;
    return std::isnan(number) ? 0 : static_cast<qint64>(std::clamp(number, -largest, largest));
}

} // namespace mdash::tmpl
