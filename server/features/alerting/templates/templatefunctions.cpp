#include "features/alerting/templates/templatefunctions.h"

#include "features/alerting/templates/templateparser.h"

#include <compare>

namespace mdash::tmpl {

namespace {

/// Numbers of all kinds compare with each other, and what is missing is like an empty text.
std::partial_ordering orderOf(const Call &call, const Value &a, const Value &b)
{
    if (a.isMissing() || b.isMissing()) {
        const Value &other = a.isMissing() ? b : a;
        return other.isMissing() || (other.as<std::string>() && !other.isTrue()) ? std::partial_ordering::equivalent
                                                                                 : std::partial_ordering::unordered;
    }
    if (const auto *left = a.as<std::string>(), *right = b.as<std::string>(); left && right)
        return *left <=> *right;
    if ((!a.name.empty() && b.as<std::string>()) || (a.as<std::string>() && !b.name.empty()))
        return call.textOf(a) <=> call.textOf(b);
    if (const auto *left = a.as<qint64>(), *right = b.as<qint64>(); left && right)
        return *left <=> *right;
    if (const auto *left = a.as<Time>(), *right = b.as<Time>(); left && right)
        return left->millis <=> right->millis;
    if (a.as<bool>() && b.as<bool>())
        return a.isTrue() <=> b.isTrue();
    if (const auto left = a.number(), right = b.number(); left && right)
        return *left <=> *right;
    call.refuse("two texts or two numbers", a.kindName() + " and " + b.kindName());
}

template<bool (*holds)(std::partial_ordering)>
Value compared(const Call &call)
{
    return {std::ranges::any_of(call.values.subspan(1), [&](const Value &other) { return holds(orderOf(call, call.at(0), other)); })};
}

std::size_t lengthOf(const Call &call, const Value &value)
{
    if (const auto *text = value.as<std::string>())
        return text->size();
    if (const Collection *all = value.collection(); all && !all->isRecord())
        return all->items.size();
    if (!value.isMissing())
        call.refuse("a text, a list or a map", value.kindName());
    return 0;
}

/// The argument at @p place, from @p least to below @p end.
std::size_t positionOf(const Call &call, std::size_t place, std::size_t least, std::size_t end)
{
    const qint64 position = wholeOf(call.number(place));
    if (std::cmp_less(position, least) || std::cmp_greater_equal(position, end))
        call.refuse("a position from " + std::to_string(least) + " to below " + std::to_string(end), std::to_string(position));
    return static_cast<std::size_t>(position);
}

Value indexed(const Call &call)
{
    Value value = call.at(0);
    for (std::size_t i = 1; i < call.values.size() && !value.isMissing(); ++i) {
        const Collection *all = value.collection();
        if (all && all->isMap()) {
            const Value *found = all->find(call.text(i));
            value = found ? *found : all->kind == Collection::Kind::RuleLabels ? Value{std::string()} : all->zero();
        } else {
            const std::size_t position = positionOf(call, i, 0, lengthOf(call, value));
            value = all ? all->items[position] : Value{qint64{static_cast<unsigned char>(call.textOf(value)[position])}};
        }
    }
    return value;
}

Value sliced(const Call &call)
{
    const std::size_t length = lengthOf(call, call.at(0));
    const std::size_t from = call.values.size() > 1 ? positionOf(call, 1, 0, length + 1) : 0;
    const std::size_t to = call.values.size() > 2 ? positionOf(call, 2, from, length + 1) : length;
    if (call.values.size() > 3) // the capacity
        static_cast<void>(positionOf(call, 3, to, length + 1));
    if (!call.at(0).collection())
        return {call.text(0).substr(from, to - from)};
    const Collection &all = call.collection(0);
    if (!all.isList())
        call.refuse("a text or a list", "a map");
    const auto part = std::span(all.items).subspan(from, to - from);
    return listOf({part.begin(), part.end()}, all.kind);
}

Value inlined(const Call &call)
{
    const std::string text = call.text(0);
    call.run.spend(text.size());
    const auto read = parse(text);
    if (!read)
        throw Failure(read.error());
    return {call.run.textOf(read->main, call.values.size() > 1 ? call.at(1) : Value()), true};
}

Value executed(const Call &call)
{
    return {call.run.textOf(call.run.definition(call.text(0)), call.values.size() > 1 ? call.at(1) : Value()), true};
}

constexpr Function languageTable[] = {
    {"and", 1, Function::any},
    {"or", 1, Function::any},
    {"not", 1, 1, [](const Call &call) { return Value{!call.at(0).isTrue()}; }},
    {"eq", 2, Function::any, compared<std::is_eq>},
    {"ne", 2, 2, compared<std::is_neq>},
    {"lt", 2, 2, compared<std::is_lt>},
    {"le", 2, 2, compared<std::is_lteq>},
    {"gt", 2, 2, compared<std::is_gt>},
    {"ge", 2, 2, compared<std::is_gteq>},
    {"len", 1, 1, [](const Call &call) { return Value{static_cast<qint64>(lengthOf(call, call.at(0)))}; }},
    {"index", 1, Function::any, indexed},
    {"slice", 1, 4, sliced},
    {"call", 1, Function::any, [](const Call &call) -> Value { call.refuse("a function", call.at(0).kindName()); }},
    {"tmpl", 2, 2, executed},
    {"tmpl.Exec", 1, 2, executed},
    {"tmpl.Inline", 1, 2, inlined},
};

} // namespace

void Call::refuse(const std::string &expected, const std::string &got) const
{
    throw Failure{std::string(name) + ": expected " + expected + ", got " + got};
}

const Value &Call::at(std::size_t place) const
{
    if (place >= values.size())
        refuse(std::to_string(place + 1) + " arguments", std::to_string(values.size()));
    return values[place];
}

std::string Call::textOf(const Value &value) const
{
    run.spendBytes(value.weight());
    return printed(value, run.options().printing);
}

double Call::number(std::size_t place) const
{
    const auto found = at(place).numberInText();
    if (!found)
        refuse("a number", at(place).kindName());
    return *found;
}

const Time &Call::time(std::size_t place) const
{
    const auto *found = at(place).as<Time>();
    if (!found)
        refuse("a time", at(place).kindName());
    return *found;
}

Time Call::inZone(std::size_t place, const Time &time) const
{
    const auto moved = tmpl::inZone(time, text(place));
    if (!moved)
        refuse("a time zone such as Europe/Berlin", '"' + text(place) + '"');
    return *moved;
}

std::string Call::joined(const Collection &list, const std::string &separator) const
{
    std::string all;
    for (std::size_t i = 0; i < list.items.size(); ++i)
        checkLength(all.append(i > 0 ? separator : std::string()).append(textOf(list.items[i])));
    return all;
}

const Collection &Call::collection(std::size_t place) const
{
    static const Collection none;
    if (at(place).isMissing())
        return none;
    const Collection *found = at(place).collection();
    if (!found)
        refuse("a list or a map", at(place).kindName());
    std::size_t bytes = 0;
    for (const Value &item : found->items)
        bytes += item.collection() ? sizeof(Value) : item.weight();
    run.spendBytes(found->isList() ? bytes : found->weight);
    return *found;
}

const Function *findFunction(std::string_view name)
{
    for (const auto table :
         {std::span<const Function>(languageTable), textFunctions(), urlFunctions(), numberFunctions(), collectionFunctions()}) {
        if (const auto found = std::ranges::find(table, name, &Function::name); found != table.end())
            return &*found;
    }
    return nullptr;
}

} // namespace mdash::tmpl
