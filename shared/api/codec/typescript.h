#pragma once

#include "api/codec/describedjson.h"
#include "base/secret.h"
#include "base/usertextjson.h"

#include <QString>

#include <map>
#include <string>

namespace mdash {

/// The name of @p Type without its namespaces.
template<class Type>
constexpr std::string_view typeNameOf()
{
    std::string_view text = __PRETTY_FUNCTION__; // "… [with Type = mdash::view::Axis; …]"
    text.remove_prefix(text.find("Type = ") + 7);
    text = text.substr(0, text.find_first_of(";]"));
    const std::size_t scope = text.rfind("::");
    return scope == std::string_view::npos ? text : text.substr(scope + 2);
}

/// Generates TypeScript declarations for described types and all types that they refer to.
class TypeScript
{
public:
    template<class... Types>
    void add()
    {
        (static_cast<void>(typeOf<Types>()), ...);
    }
    /// Returns declarations such as `export type Attempt = { node: string; … }`, sorted by name. They use `integer` without declaring it.
    /// A sparse member is followed by its value when absent, as in `// default 0`. server/web/tools/decoders.mjs reads this text.
    [[nodiscard]] std::string text() const;

private:
    template<class Value>
    std::string typeOf(std::string_view choices = {});
    template<class Type>
    std::string bodyOf();
    /// Declares @p Type under its name with the body from @p content. Does so only once, so types may be recursive.
    template<class Type, class Content>
    std::string declared(Content content);

    std::string translationType(); // declares the type and returns its name
    static std::string unionOf(std::string_view choices); // 'a' | 'b' for "a|b"
    static std::string listOf(const std::string &type);

    struct Declaration
    {
        std::string_view origin; // with namespaces
        std::string text;
    };
    std::map<std::string, Declaration, std::less<>> m_types;
    void requireSame(const std::string &name, std::string_view origin) const; // exits the program if two types have the same name
};

template<class Type, class Content>
std::string TypeScript::declared(Content content)
{
    const std::string name(typeNameOf<Type>());
    const std::string_view origin = __PRETTY_FUNCTION__;
    if (const auto [it, isNew] = m_types.try_emplace(name, Declaration{origin, {}}); isNew)
        m_types[name].text = content();
    else
        requireSame(name, origin);
    return name;
}

template<class Type>
std::string TypeScript::bodyOf()
{
    std::string text = "{\n";
    const auto line = [&](std::string_view name, bool isOptional, const std::string &type) {
        text.append("  ").append(name).append(isOptional ? "?: " : ": ").append(type) += '\n';
    };
    const auto one = [&]<class Owner, class Value>(const Member<Owner, Value> &member) {
        if constexpr (DescribedOptional<Value>) {
            const std::string type = typeOf<typename Value::value_type>(member.choices);
            line(member.name, !member.isNullable, member.isNullable ? type + " | null" : type);
        } else {
            const std::string type = member.isDrawn ? "(number | null)[]" : typeOf<Value>(member.choices);
            line(member.name, member.isSparse, member.isSparse ? type + " // default " + jsonOf(Type().*member.place) : type);
            if constexpr (Translatable<Value>)
                line(translationFieldOf(member.name), true,
                     DescribedList<Value> ? listOf(translationType() + " | null") : translationType());
        }
    };
    const auto oneOfMany =
        [&]<class Owner, class... Each, std::size_t Count>(const Alternatives<Owner, std::variant<Each...>, Count> &member) {
            std::size_t index = 0;
            const auto each = [&]<class Value>(std::type_identity<Value>) {
                if constexpr (!std::is_same_v<Value, std::monostate>)
                    line(member.names[index++], true, typeOf<Value>());
            };
            (each(std::type_identity<Each>()), ...);
        };
    forEachMember<Type>([&](const auto &member) {
        if constexpr (requires { one(member); })
            one(member);
        else
            oneOfMany(member);
    });
    return text + '}';
}

template<class Value>
std::string TypeScript::typeOf(std::string_view choices)
{
    if constexpr (HasOtherForm<Value>) {
        using Form = typename OtherForm<Value>::Form;
        if constexpr (isVariant<Value>) // a variant has no name
            return typeOf<Form>();
        else if constexpr (Described<Form>)
            return declared<Value>([this] { return bodyOf<Form>(); });
        else
            return declared<Value>([this] { return typeOf<Form>(); });
    } else if constexpr (Described<Value>) {
        return declared<Value>([this] { return bodyOf<Value>(); });
    } else if constexpr (isVariant<Value>) {
        return [&]<class... Each>(std::type_identity<std::variant<Each...>>) {
            std::string all;
            ((all += (all.empty() ? "" : " | ") + typeOf<Each>()), ...);
            return all;
        }(std::type_identity<Value>());
    } else if constexpr (std::is_same_v<Value, std::monostate>) {
        return "null";
    } else if constexpr (Named<Value>) {
        std::string all;
        for (const auto &[value, name] : names<Value>)
            all.append(all.empty() ? "" : "|").append(name);
        return unionOf(all);
    } else if constexpr (std::is_same_v<Value, RawJson>) {
        return "unknown";
    } else if constexpr (DescribedOptional<Value>) {
        return typeOf<typename Value::value_type>(choices) + " | null";
    } else if constexpr (DescribedMap<Value>) {
        return "Record<string, " + typeOf<typename Value::mapped_type>(choices) + '>';
    } else if constexpr (DescribedList<Value>) {
        return listOf(typeOf<typename Value::value_type>(choices));
    } else if constexpr (std::is_same_v<Value, bool>) {
        return "boolean";
    } else if constexpr (std::is_arithmetic_v<Value>) {
        return std::is_integral_v<Value> ? "integer" : "number";
    } else {
        static_assert(std::is_base_of_v<QString, Value> || std::is_same_v<Value, std::string> || std::is_same_v<Value, Secret>);
        return choices.empty() ? "string" : unionOf(choices);
    }
}

} // namespace mdash
