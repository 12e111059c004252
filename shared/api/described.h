#pragma once

#include <array>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace mdash {

/// A type of the HTTP API is a plain struct and its description. Writer and reader (api/describedjson.h) and the browser's
/// TypeScript (api/typescript.h) follow from it:
///
///     struct Attempt { QString node; qint64 fence = 0; std::optional<QString> error; };
///     template<> inline constexpr auto members<Attempt> = std::tuple{
///         member("node", &Attempt::node), member("fence", &Attempt::fence), member("error", &Attempt::error)};
///
/// Members may be text (QString, std::string, Secret), whole numbers, double, bool, enums with names, RawJson, other described
/// types, and std::optional, std::variant, lists and std::map by text of all these. Numbers that may be NaN or infinite are optional ones.
/// A released type gets new members that are optional or sparse, never others: nodes and clients of neighbouring releases talk.
template<class Type, class Value>
struct Member
{
    std::string_view name;
    Value Type::*place;
    bool isSparse = false;
    std::string_view choices{}; // what a text, or each of a list, may be: "left|right"; empty: anything
    bool isNullable = false; // an optional one without value is null, not left out
    bool isDrawn = false; // numbers for drawing, see api/plotnumbers.h; null stands for NaN
};

template<class Type, class Value>
constexpr Member<Type, Value> member(std::string_view name, Value Type::*place, std::string_view choices = {})
{
    return {name, place, false, choices};
}

/// Left out while it is as in a new Type, and absent it is read as such: no text, false, 0, an empty list.
template<class Type, class Value>
constexpr Member<Type, Value> sparse(std::string_view name, Value Type::*place, std::string_view choices = {})
{
    return {name, place, true, choices};
}

/// An optional one that is always there: null stands for nothing.
template<class Type, class Value>
constexpr Member<Type, Value> nullable(std::string_view name, Value Type::*place)
{
    return {name, place, false, {}, true};
}

/// Numbers that are drawn: with as many digits as that takes, and null for what is not there.
template<class Type>
constexpr Member<Type, std::vector<double>> drawn(Member<Type, std::vector<double>> numbers)
{
    numbers.isDrawn = true;
    return numbers;
}

/// A std::variant of which the JSON object has the alternative that is there, under a name of its own; std::monostate has none.
template<class Type, class Value, std::size_t Count>
struct Alternatives
{
    Value Type::*place;
    std::array<std::string_view, Count> names; // in the order of the variant, without the std::monostate at its begin
};
template<class Type, class Value, class... Names>
constexpr Alternatives<Type, Value, sizeof...(Names)> alternatives(Value Type::*place, Names... names)
{
    return {place, {names...}};
}

/// The members of a Type in the order of the JSON text, as std::tuple.
template<class Type>
inline constexpr auto members = nullptr;
template<class Type>
concept Described = !std::is_null_pointer_v<std::remove_cv_t<decltype(members<Type>)>>;

/// The names of an enum's values: `template<> inline constexpr auto names<Level> = std::array{named(Level::Ok, "ok"), …};`
/// Readers refuse other names, so a set that may grow is text.
template<class Enum>
inline constexpr auto names = nullptr;
template<class Enum>
concept Named = std::is_enum_v<Enum> && !std::is_null_pointer_v<std::remove_cv_t<decltype(names<Enum>)>>;
template<class Enum>
constexpr std::pair<Enum, std::string_view> named(Enum value, std::string_view name)
{
    return {value, name};
}

/// The name of @p value; the last one if it has none.
template<Named Enum>
constexpr std::string_view nameOf(Enum value)
{
    for (const auto &[each, name] : names<Enum>) {
        if (each == value)
            return name;
    }
    return names<Enum>.back().second;
}

/// A value that is JSON already and goes through as it is.
struct RawJson
{
    std::string text = "null";
    friend bool operator==(const RawJson &, const RawJson &) = default;
};

/// Specialised for a type that JSON has in another form: `using Form = …; static Form of(const Value &); static Value from(Form)`.
template<class Value>
struct OtherForm;
template<class Value>
concept HasOtherForm = requires { typename OtherForm<Value>::Form; };

/// Calls @p visit with each Member of Type, and with its Alternatives.
template<Described Type, class Visit>
constexpr void forEachMember(Visit &&visit)
{
    std::apply([&](const auto &...each) { (visit(each), ...); }, members<Type>);
}

template<class Value>
concept DescribedList = requires(Value value) {
    typename Value::value_type;
    value.push_back(value.front());
} && !requires { typename Value::traits_type; } && !requires(const Value &value) { value.toUtf8(); };
template<class Value>
concept DescribedMap = requires { typename Value::mapped_type; };
template<class Value>
inline constexpr bool isVariant = false;
template<class... Each>
inline constexpr bool isVariant<std::variant<Each...>> = true;
template<class Value>
concept DescribedOptional = requires(const Value &value) {
    value.has_value();
    *value;
};

} // namespace mdash
