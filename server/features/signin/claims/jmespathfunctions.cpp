#include "features/signin/claims/jmespathfunctions.h"

#include "base/try.h"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash::jmespath {
namespace {

using Arguments = const Invocation &;

/// Whether @p value fits, and the parameter's type in the notation of the specification.
std::pair<bool, const char *> matchParameter(Parameter parameter, const Data &value)
{
    const auto is = [&](Type type) { return value.type == type; };
    const auto holds = [&](Type type) {
        return is(Type::Array) && std::ranges::all_of(value.items, [&](const Value &item) { return item->type == type; });
    };
    switch (parameter) {
    case Parameter::Number: return {is(Type::Number), "number"};
    case Parameter::String: return {is(Type::String), "string"};
    case Parameter::Array: return {is(Type::Array), "array"};
    case Parameter::Object: return {is(Type::Object), "object"};
    case Parameter::Sequence: return {is(Type::Array) || is(Type::String), "array|string"};
    case Parameter::Sized: return {is(Type::Array) || is(Type::String) || is(Type::Object), "array|string|object"};
    case Parameter::Numbers: return {holds(Type::Number), "array[number]"};
    case Parameter::Strings: return {holds(Type::String), "array[string]"};
    case Parameter::Sortable: return {holds(Type::Number) || holds(Type::String), "array[number]|array[string]"};
    default: return {true, "any"};
    }
}

Result<void> checkArgument(Arguments call, std::size_t index, Parameter parameter, const Value &value)
{
    TRY(call.budget.visit(value));
    const auto [fits, expected] = matchParameter(parameter, *value);
    if (!fits)
        return fail(ErrorCode::InvalidInput, userText("jmespath.type", u"argument %1 of %2(): expected %3, got %4"_s, index + 1, call.name,
                                                      std::string_view(expected), typeNameOf(value)));
    return {};
}

double total(Arguments call)
{
    return std::accumulate(call[0].items.begin(), call[0].items.end(), 0.0,
                           [](double sum, const Value &item) { return sum + item->number; });
}

bool startsCharacter(char byte)
{
    return (byte & 0xc0) != 0x80;
}

Result<Value> applyToEach(Arguments call, const Values &items)
{
    Values results;
    for (const Value &item : items)
        results.emplace_back() = TRY(call.expression(item));
    return call.budget.array(std::move(results));
}

/// The first argument, ordered by the expression if there is one. As in go-jmespath, a single element needs no valid key.
Result<Values> inOrder(Arguments call, bool isDescending)
{
    const Values &items = call[0].items;
    if (items.size() < 2)
        return items;
    Value keys = call.arguments[0];
    if (call.expression) {
        keys = TRY(applyToEach(call, items));
        TRY(checkArgument(call, 1, Parameter::Sortable, keys));
    }
    std::vector<std::size_t> order(items.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, [&](std::size_t left, std::size_t right) {
        const Data &low = *keys->items[isDescending ? right : left], &high = *keys->items[isDescending ? left : right];
        return low.type == Type::String ? low.text < high.text : std::weak_order(low.number, high.number) < 0;
    });
    Values sorted;
    for (const std::size_t index : order)
        sorted.push_back(items[index]);
    return sorted;
}

Result<Value> callSort(Arguments call)
{
    Values sorted = TRY(inOrder(call, false));
    return call.budget.array(std::move(sorted));
}

template<bool isMaximum>
Result<Value> callExtreme(Arguments call)
{
    const Values sorted = TRY(inOrder(call, isMaximum));
    return sorted.empty() ? nullValue() : sorted.front();
}

Result<Value> callContains(Arguments call)
{
    if (call[0].type == Type::Array)
        return booleanValue(std::ranges::any_of(call[0].items, [&](const Value &item) { return areEqual(item, call.arguments[1]); }));
    const std::string &text = call[0].text, &part = call[1].text;
    // Unlike find(), memmem() takes linear time.
    return booleanValue(call[1].type == Type::String && memmem(text.data(), text.size(), part.data(), part.size()));
}

Result<Value> callJoin(Arguments call)
{
    const Values &items = call[1].items;
    TRY(call.budget.allocate(call[0].text.size() * items.size()));
    std::string text;
    for (std::size_t i = 0; i < items.size(); ++i)
        text.append(i > 0 ? call[0].text : std::string_view()).append(items[i]->text);
    return call.budget.string(text);
}

Result<Value> callLength(Arguments call)
{
    const auto length = call[0].type == Type::String ? std::ranges::count_if(call[0].text, startsCharacter) : std::ssize(call[0].items);
    return call.budget.number(static_cast<double>(length));
}

Result<Value> callMerge(Arguments call)
{
    Values keys, items;
    for (const Value &object : call.arguments) {
        TRY(call.budget.allocate(2 * sizeof(Value) * object->items.size()));
        keys.insert(keys.end(), object->keys.begin(), object->keys.end());
        items.insert(items.end(), object->items.begin(), object->items.end());
    }
    return call.budget.object(keys, items);
}

Result<Value> callNotNull(Arguments call)
{
    const auto found = std::ranges::find_if(call.arguments, [](const Value &value) { return value->type != Type::Null; });
    return found == call.arguments.end() ? nullValue() : *found;
}

Result<Value> callReverse(Arguments call)
{
    if (call[0].type == Type::Array)
        return call.budget.array({call[0].items.rbegin(), call[0].items.rend()});
    std::string text = call[0].text;
    for (auto start = text.begin(); start != text.end();) { // the bytes of each character are reversed twice
        const auto end = std::find_if(start + 1, text.end(), startsCharacter);
        std::reverse(std::exchange(start, end), end);
    }
    std::ranges::reverse(text);
    return call.budget.string(text);
}

Result<Value> callToArray(Arguments call)
{
    return call[0].type == Type::Array ? call.arguments[0] : call.budget.array(call.arguments);
}

Result<Value> callToNumber(Arguments call)
{
    if (call[0].type == Type::Number)
        return call.arguments[0];
    const QByteArray text = QByteArray::fromStdString(call[0].text);
    bool isNumber = false;
    const double number = text.toDouble(&isNumber);
    return isNumber && text == text.trimmed() ? call.budget.number(number) : nullValue();
}

Result<Value> callToString(Arguments call)
{
    if (call[0].type == Type::String)
        return call.arguments[0];
    QByteArray json = QByteArray::fromStdString(serialise(call.arguments[0]));
    json.replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026"); // as Go does
    return call.budget.string(json.toStdString());
}

} // namespace

Result<Value> Builtin::invoke(const Invocation &call) const
{
    for (std::size_t i = 0; i < call.arguments.size(); ++i)
        TRY(checkArgument(call, i, parameter(i), call.arguments[i]));
    return body(call);
}

const Builtin *findBuiltin(std::string_view name)
{
    using P = Parameter;
    static const Builtin builtins[] = {
        {"abs", {P::Number}, [](Arguments call) { return call.budget.number(std::abs(call[0].number)); }},
        {"avg", {P::Numbers}, [](Arguments call) { return call.budget.number(total(call) / static_cast<double>(call[0].items.size())); }},
        {"ceil", {P::Number}, [](Arguments call) { return call.budget.number(std::ceil(call[0].number)); }},
        {"contains", {P::Sequence, P::Any}, callContains},
        {"ends_with",
         {P::String, P::String},
         [](Arguments call) -> Result<Value> { return booleanValue(call[0].text.ends_with(call[1].text)); }},
        {"floor", {P::Number}, [](Arguments call) { return call.budget.number(std::floor(call[0].number)); }},
        {"join", {P::String, P::Strings}, callJoin},
        {"keys", {P::Object}, [](Arguments call) { return call.budget.array(call[0].keys); }},
        {"length", {P::Sized}, callLength},
        {"map", {P::Expression, P::Array}, [](Arguments call) { return applyToEach(call, call[1].items); }},
        {"max", {P::Sortable}, callExtreme<true>},
        {"max_by", {P::Array, P::Expression}, callExtreme<true>},
        {"merge", {P::Object}, callMerge, true},
        {"min", {P::Sortable}, callExtreme<false>},
        {"min_by", {P::Array, P::Expression}, callExtreme<false>},
        {"not_null", {P::Any}, callNotNull, true},
        {"reverse", {P::Sequence}, callReverse},
        {"sort", {P::Sortable}, callSort},
        {"sort_by", {P::Array, P::Expression}, callSort},
        {"starts_with",
         {P::String, P::String},
         [](Arguments call) -> Result<Value> { return booleanValue(call[0].text.starts_with(call[1].text)); }},
        {"sum", {P::Numbers}, [](Arguments call) { return call.budget.number(total(call)); }},
        {"to_array", {P::Any}, callToArray},
        {"to_number", {P::Any}, callToNumber},
        {"to_string", {P::Any}, callToString},
        {"type", {P::Any}, [](Arguments call) { return call.budget.string(typeNameOf(call.arguments[0])); }},
        {"values", {P::Object}, [](Arguments call) { return call.budget.array(call[0].items); }},
    };
    const auto found = std::ranges::find(builtins, name, &Builtin::name);
    return found == std::end(builtins) ? nullptr : found;
}

} // namespace mdash::jmespath
