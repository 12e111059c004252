#include "features/alerting/templates/templatevalue.h"

#include "base/usertext.h"

#include <algorithm>
#include <charconv>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

UserText Failure::text() const
{
    if (line <= 0)
        return file.empty() ? message : fromUtf8(file + ", ") + message;
    return file.empty() ? userText("templates.errorAtLine", u"%1line %2: %3"_s, file, line, message)
                        : userText("templates.errorInTemplate", u"%1, line %2: %3"_s, file, line, message);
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

UserText Value::kindName() const
{
    if (const Collection *all = collection())
        return all->isList()  ? userText("expected.list", u"a list"_s)
               : all->isMap() ? userText("expected.map", u"a map"_s)
                              : userText("expected.record", u"a struct"_s);
    const std::array names{userText("expected.noValue", u"no value"_s),       userText("expected.booleanValue", u"a boolean"_s),
                           userText("expected.integer", u"a whole number"_s), userText("expected.number", u"a number"_s),
                           userText("expected.string", u"a string"_s),        userText("expected.time", u"a time"_s),
                           userText("expected.duration", u"a duration"_s)};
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
    Collection created{kind};
    created.keys.reserve(entries.size());
    created.items.reserve(entries.size());
    for (const auto &[key, item] : entries) {
        created.keys.emplace_back(key);
        created.items.push_back(Value{item});
    }
    return valueOf(std::move(created));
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
    constexpr qint64 maxMillis = 4'600'000'000'000;
    return {std::clamp(millis, -maxMillis, maxMillis) * 1'000'000};
}

qint64 integerOf(double number)
{
    constexpr double largest = 4.6e18;
    return std::isnan(number) ? 0 : static_cast<qint64>(std::clamp(number, -largest, largest));
}

} // namespace mdash::tmpl
