#pragma once

#include "api/codec/memberlist.h"
#include "base/usertext.h"

#include <array>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace mdash {

/// A type of the HTTP API is a plain struct and its description. Writer and reader (api/codec/describedjson.h) and the browser's
/// TypeScript (api/codec/typescript.h) follow from it:
///
///     struct Attempt { QString node; qint64 fence = 0; std::optional<QString> error; };
///     template<> inline constexpr auto members<Attempt> = MemberList{
///         member("node", &Attempt::node), member("fence", &Attempt::fence), member("error", &Attempt::error)};
///
/// Members may be text (QString, std::string, Secret), whole numbers, double, bool, enums with names, RawJson, other described
/// types, and std::optional, std::variant, lists and std::map by text of all these. Numbers that may be NaN or infinite are optional ones.
/// A field that is a UserText or a UserTextList comes with the optional field `<name>Translation`, see base/usertextjson.h.
/// A released type gets new members that are optional or sparse, never others: nodes and clients of neighbouring releases talk.
template<class Type, class Value>
struct Member
{
    std::string_view name;
    Value Type::*place;
    bool isSparse = false;
    std::string_view choices{}; // allowed values of a string or of each list element, as "left|right"; empty allows any
    bool isNullable = false; // an empty optional is written as null instead of being omitted
    bool isDrawn = false; // numbers for drawing, see api/plotnumbers.h; null means NaN
};

template<class Type, class Value>
constexpr Member<Type, Value> member(std::string_view name, Value Type::*place, std::string_view choices = {})
{
    return {name, place, false, choices};
}

/// A field that is omitted while it has the value of a default-constructed Type (empty, false or 0), and is read as that value if absent.
template<class Type, class Value>
constexpr Member<Type, Value> sparse(std::string_view name, Value Type::*place, std::string_view choices = {})
{
    return {name, place, true, choices};
}

/// An optional field that is always written, as null if it is empty.
template<class Type, class Value>
constexpr Member<Type, Value> nullable(std::string_view name, Value Type::*place)
{
    return {name, place, false, {}, true};
}

/// Numbers for drawing. They are written with only the digits that drawing needs, and missing values as null.
template<class Type, std::derived_from<std::vector<double>> Numbers>
constexpr Member<Type, Numbers> drawn(Member<Type, Numbers> numbers)
{
    numbers.isDrawn = true;
    return numbers;
}

/// A std::variant whose active alternative is written as a field with its own name. std::monostate writes no field.
template<class Type, class Value, std::size_t Count>
struct Alternatives
{
    Value Type::*place;
    std::array<std::string_view, Count> names; // in the order of the variant, without the leading std::monostate
};
template<class Type, class Value, class... Names>
constexpr Alternatives<Type, Value, sizeof...(Names)> alternatives(Value Type::*place, Names... names)
{
    return {place, {names...}};
}

/// The MemberList of Type, in JSON order.
template<class Type>
inline constexpr auto members = nullptr;
template<class Type>
concept Described = !std::is_null_pointer_v<std::remove_cv_t<decltype(members<Type>)>>;

/// The names of an enum's values: `template<> inline constexpr auto names<Level> = std::array{named(Level::Ok, "ok"), …};`
/// Readers reject other names, so use a string for a set that may grow.
template<class Enum>
inline constexpr auto names = nullptr;
template<class Enum>
concept Named = std::is_enum_v<Enum> && !std::is_null_pointer_v<std::remove_cv_t<decltype(names<Enum>)>>;
template<class Enum>
constexpr std::pair<Enum, std::string_view> named(Enum value, std::string_view name)
{
    return {value, name};
}

/// Returns the name of @p value, or the last name if it has none.
template<Named Enum>
constexpr std::string_view nameOf(Enum value)
{
    for (const auto &[each, name] : names<Enum>) {
        if (each == value)
            return name;
    }
    return names<Enum>.back().second;
}

/// A value that is already JSON and is passed through unchanged.
struct RawJson
{
    std::string text = "null";
    friend bool operator==(const RawJson &, const RawJson &) = default;
};

/// Specialise it for a type that has a different form in JSON:
/// `using Form = …; static Form of(const Value &); static Value from(Form)`.
template<class Value>
struct OtherForm;
template<class Value>
concept HasOtherForm = requires { typename OtherForm<Value>::Form; };

/// Calls @p visit with each Member of Type, and with its Alternatives.
template<Described Type, class Visit>
constexpr void forEachMember(Visit &&visit)
{
    members<Type>.forEach(visit);
}

template<class Value>
concept DescribedList = requires(Value value) {
    typename Value::value_type;
    value.push_back(value.front());
} && !requires { typename Value::traits_type; } && !requires(const Value &value) { value.toUtf8(); };
template<class Value>
concept Translatable = std::is_same_v<Value, UserText> || std::is_same_v<Value, UserTextList>;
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
