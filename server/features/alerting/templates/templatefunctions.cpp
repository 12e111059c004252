#include "features/alerting/templates/templatefunctions.h"

#include "base/commontexts.h"
#include "base/gotimelayout.h"
#include "features/alerting/templates/templateparser.h"

#include <compare>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

/// Numbers of all types are comparable, and a missing value compares like an empty string.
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
    call.reject(userText("expected.twoStringsOrNumbers", u"two strings or two numbers"_s),
                userText("text.and", u"%1 and %2"_s, a.kindName(), b.kindName()));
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
        call.reject(userText("expected.stringListOrMap", u"a string, a list or a map"_s), value.kindName());
    return 0;
}

/// The argument at the given index, which must be at least the minimum and below @p end.
std::size_t positionOf(const Call &call, std::size_t index, std::size_t minimum, std::size_t end)
{
    const qint64 position = integerOf(call.number(index));
    if (std::cmp_less(position, minimum) || std::cmp_greater_equal(position, end))
        call.reject(userText("expected.indexRange", u"an index of at least %1 and less than %2"_s, minimum, end),
                    QString::number(position));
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
    if (!call.at(0).collection()) {
        MarkedText part;
        part.append(call.markedText(0), from, to - from);
        return part.value();
    }
    const Collection &all = call.collection(0);
    if (!all.isList())
        call.reject(userText("expected.stringOrList", u"a string or a list"_s), userText("expected.map", u"a map"_s));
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
    return call.run.textOf(read->main, call.values.size() > 1 ? call.at(1) : Value());
}

Value executed(const Call &call)
{
    return call.run.textOf(call.run.definition(call.text(0)), call.values.size() > 1 ? call.at(1) : Value());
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
    {"call", 1, Function::any,
     [](const Call &call) -> Value { call.reject(userText("expected.function", u"a function"_s), call.at(0).kindName()); }},
    {"tmpl", 2, 2, executed},
    {"tmpl.Exec", 1, 2, executed},
    {"tmpl.Inline", 1, 2, inlined},
};

} // namespace

void Call::reject(const UserText &expected, const UserText &got) const
{
    throw Failure{withLabel(name, userText("validation.expectedGot", u"expected %1, got %2"_s, expected, got))};
}

const Value &Call::at(std::size_t position) const
{
    if (position >= values.size())
        reject(userText("expected.argumentCount", u"%1 arguments"_s, position + 1), QString::number(values.size()));
    return values[position];
}

std::string Call::textOf(const Value &value) const
{
    run.spendBytes(value.weight());
    return printed(value, run.options().printing);
}

double Call::number(std::size_t position) const
{
    const auto found = at(position).numberInText();
    if (!found)
        reject(userText("expected.number", u"a number"_s), at(position).kindName());
    return *found;
}

const Time &Call::time(std::size_t position) const
{
    const auto *found = at(position).as<Time>();
    if (!found)
        reject(userText("expected.time", u"a time"_s), at(position).kindName());
    return *found;
}

Time Call::inZone(std::size_t position, const Time &time) const
{
    const auto moved = tmpl::inZone(time, text(position));
    if (!moved)
        reject(userText("expected.timeZone", u"a time zone such as Europe/Berlin"_s), u'"' + UserText::from(text(position)) + u'"');
    return *moved;
}

Value Call::formatted(const Time &time) const
{
    const bool isByAuthor = at(0).origins == originsOf(Origin::Author);
    return marked({formatTime(time, text(0))}, isByAuthor ? Origin::Author : Origin::Data);
}

Value Call::joined(const Collection &list) const
{
    const MarkedText separator = markedText(0);
    MarkedText all;
    for (std::size_t i = 0; i < list.items.size(); ++i) {
        if (i > 0)
            all.append(separator);
        all.append(textOf(list.items[i]), list.items[i].origins);
        checkLength(all.bytes());
    }
    return all.value();
}

const Collection &Call::collection(std::size_t position) const
{
    static const Collection none;
    if (at(position).isMissing())
        return none;
    const Collection *found = at(position).collection();
    if (!found)
        reject(userText("expected.listOrMap", u"a list or a map"_s), at(position).kindName());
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
