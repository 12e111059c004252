#pragma once

#include "api/codec/bodyreader.h"
#include "api/codec/described.h"
#include "api/plotnumbers.h"
#include "base/usertextjson.h"

#include <algorithm>
#include <concepts>
#include <limits>

namespace mdash {

template<class Value>
void writeJson(JsonWriter &json, const Value &value);

/// Whether a sparse member is omitted.
template<class Type, class Value>
[[nodiscard]] bool isDefault(const Type &object, Value Type::*place)
{
    if constexpr (DescribedList<Value> || DescribedMap<Value>) {
        return (object.*place).empty();
    } else if constexpr (std::is_same_v<Value, Secret>) {
        return (object.*place).isEmpty();
    } else if constexpr (std::equality_comparable<Value>) {
        static const Type fresh{};
        return object.*place == fresh.*place;
    } else {
        return false;
    }
}

template<class Type, class Value>
void writeMember(JsonWriter &json, const std::type_identity_t<Type> &object, const Member<Type, Value> &member)
{
    const Value &value = object.*member.place;
    if constexpr (DescribedOptional<Value>) {
        if (value || member.isNullable)
            writeJson(json.key(member.name), value);
    } else if (member.isSparse && isDefault(object, member.place)) {
        return;
    } else if constexpr (std::is_same_v<Value, UserText>) {
        writeUserText(json, member.name, value);
    } else if constexpr (std::is_same_v<Value, UserTextList>) {
        writeUserTexts(json, member.name, value);
    } else {
        if constexpr (std::derived_from<Value, std::vector<double>>) {
            if (member.isDrawn) {
                json.rawMember(member.name, plotNumbers(value));
                return;
            }
        }
        writeJson(json.key(member.name), value);
    }
}

template<class Type, class Value, std::size_t Count>
void writeMember(JsonWriter &json, const std::type_identity_t<Type> &object, const Alternatives<Type, Value, Count> &member)
{
    std::visit(
        [&]<class Each>(const Each &value) {
            if constexpr (!std::is_same_v<Each, std::monostate>)
                writeJson(json.key(member.names[(object.*member.place).index() - 1]), value);
        },
        object.*member.place);
}

/// Writes @p value according to its description.
template<class Value>
void writeJson(JsonWriter &json, const Value &value)
{
    if constexpr (HasOtherForm<Value>) {
        writeJson(json, OtherForm<Value>::of(value));
    } else if constexpr (Described<Value>) {
        json.beginObject();
        forEachMember<Value>([&](const auto &member) { writeMember(json, value, member); });
        json.endObject();
    } else if constexpr (isVariant<Value>) {
        std::visit(
            [&]<class Each>(const Each &each) {
                if constexpr (std::is_same_v<Each, std::monostate>)
                    json.null();
                else
                    writeJson(json, each);
            },
            value);
    } else if constexpr (Named<Value>) {
        json.value(nameOf(value));
    } else if constexpr (std::is_same_v<Value, RawJson>) {
        json.raw(value.text);
    } else if constexpr (std::is_same_v<Value, Secret>) {
        json.value(std::string_view(value.reveal().constData(), static_cast<std::size_t>(value.reveal().size())));
    } else if constexpr (DescribedOptional<Value>) {
        if (value)
            writeJson(json, *value);
        else
            json.null();
    } else if constexpr (DescribedMap<Value>) {
        json.beginObject();
        for (const auto &[key, each] : value) {
            if constexpr (std::is_same_v<typename Value::key_type, QString>)
                json.key(key.toStdString());
            else
                json.key(key);
            writeJson(json, each);
        }
        json.endObject();
    } else if constexpr (DescribedList<Value>) {
        json.beginArray();
        for (const auto &each : value)
            writeJson(json, each);
        json.endArray();
    } else if constexpr (std::is_integral_v<Value> && !std::is_same_v<Value, bool>) {
        json.value(static_cast<qint64>(value));
    } else {
        json.value(value);
    }
}

template<class Value>
[[nodiscard]] std::string jsonOf(const Value &value)
{
    std::string text;
    JsonWriter json(text);
    writeJson(json, value);
    return text;
}

/// The path of a value in the parsed JSON, such as `nodes[2].name`. It is a chain of objects on the callers' stack.
struct JsonPath
{
    const JsonPath *outer = nullptr;
    std::string_view name{};
    qsizetype index = -1; // index of a list element, which has no name

    [[nodiscard]] QString text() const;
};

/// Reads values according to their descriptions and records the first error. Names match regardless of ASCII case. Unknown fields are
/// ignored, and null counts as absent.
class DescribedReader
{
public:
    /// NUL characters are rejected in requests, because no database stores them. They are kept in responses.
    enum class Nul { Rejected, Kept };
    explicit DescribedReader(Nul nul) : m_nul(nul) {}

    template<class Value>
    void read(const JsonValue &from, const JsonPath &path, Value &into);
    /// Names the invalid field and what was expected. Empty if there was no error.
    [[nodiscard]] const UserText &problem() const { return m_problem; }

private:
    template<class Type, class Content>
    void readMember(const JsonValue &from, const JsonPath &path, const Member<Type, Content> &member, std::type_identity_t<Type> &into);
    template<class Type, class... Each, std::size_t Count>
    void readMember(const JsonValue &from, const JsonPath &path, const Alternatives<Type, std::variant<Each...>, Count> &member,
                    std::type_identity_t<Type> &into);
    /// Reads the first alternative that matches the JSON.
    template<class Variant, std::size_t Index = 0>
    void readVariant(const JsonValue &from, const JsonPath &path, Variant &into);
    void reject(const JsonPath &path, const UserText &expected, const JsonValue &from);
    void readText(const JsonValue &from, const JsonPath &path, QString &into);
    void readText(const JsonValue &from, const JsonPath &path, std::string &into);
    void readText(const JsonValue &from, const JsonPath &path, Secret &into);
    void readDrawn(const JsonValue &from, const JsonPath &path, std::vector<double> &into);
    void readNumber(const JsonValue &from, const JsonPath &path, double &into);
    [[nodiscard]] qint64 readInteger(const JsonValue &from, const JsonPath &path, qint64 minimum, qint64 greatest);
    void readBoolean(const JsonValue &from, const JsonPath &path, bool &into);
    [[nodiscard]] bool isList(const JsonValue &from, const JsonPath &path);
    [[nodiscard]] bool isObject(const JsonValue &from, const JsonPath &path);
    /// Rejects a value that is not in @p choices, written as `a|b|c`.
    void checkChoice(const JsonValue &from, const JsonPath &path, std::string_view choices);

    const Nul m_nul;
    UserText m_problem;
};

/// Returns the names of the enum's values as `a|b|c`.
template<Named Enum>
[[nodiscard]] std::string choicesOf()
{
    std::string all;
    for (const auto &[value, name] : names<Enum>)
        all.append(all.empty() ? "" : "|").append(name);
    return all;
}

template<class Type, class Content>
void DescribedReader::readMember(const JsonValue &from, const JsonPath &path, const Member<Type, Content> &member,
                                 std::type_identity_t<Type> &into)
{
    const JsonValue value = from.member(member.name);
    if (value.isNull() && (member.isSparse || DescribedOptional<Content>))
        return;
    const JsonPath inner{&path, member.name};
    if constexpr (std::derived_from<Content, std::vector<double>>) {
        if (member.isDrawn)
            return readDrawn(value, inner, into.*member.place);
    }
    read(value, inner, into.*member.place);
    if constexpr (Translatable<Content>)
        into.*member.place = withTranslation(into.*member.place, from[translationFieldOf(member.name)]);
    if (member.choices.empty())
        return;
    if constexpr (DescribedList<Content>) {
        for (qsizetype index = 0; const JsonValue &each : value.elements())
            checkChoice(each, {&inner, {}, index++}, member.choices);
    } else {
        checkChoice(value, inner, member.choices);
    }
}

template<class Type, class... Each, std::size_t Count>
void DescribedReader::readMember(const JsonValue &from, const JsonPath &path,
                                 const Alternatives<Type, std::variant<Each...>, Count> &member, std::type_identity_t<Type> &into)
{
    std::size_t index = 0;
    const auto readOne = [&]<class Content>(std::type_identity<Content>) {
        if constexpr (!std::is_same_v<Content, std::monostate>) {
            const std::string_view name = member.names[index++];
            if (const JsonValue value = from.member(name); !value.isNull())
                read(value, {&path, name}, (into.*member.place).template emplace<Content>());
        }
    };
    (readOne(std::type_identity<Each>()), ...);
}

template<class Variant, std::size_t Index>
void DescribedReader::readVariant(const JsonValue &from, const JsonPath &path, Variant &into)
{
    if constexpr (Index == std::variant_size_v<Variant>) {
        reject(path, userText("expected.otherType", QStringLiteral("a value of another type")), from);
    } else if constexpr (std::is_same_v<std::variant_alternative_t<Index, Variant>, std::monostate>) {
        if (from.isNull())
            into = Variant();
        else
            readVariant<Variant, Index + 1>(from, path, into);
    } else {
        DescribedReader one(m_nul);
        std::variant_alternative_t<Index, Variant> value{};
        one.read(from, path, value);
        if (one.problem().isEmpty())
            into.template emplace<Index>(std::move(value));
        else
            readVariant<Variant, Index + 1>(from, path, into);
    }
}

template<class Value>
void DescribedReader::read(const JsonValue &from, const JsonPath &path, Value &into)
{
    if constexpr (HasOtherForm<Value>) {
        typename OtherForm<Value>::Form form{};
        read(from, path, form);
        into = OtherForm<Value>::from(std::move(form));
    } else if constexpr (Described<Value>) {
        if (isObject(from, path))
            forEachMember<Value>([&](const auto &member) { readMember(from, path, member, into); });
    } else if constexpr (isVariant<Value>) {
        readVariant(from, path, into);
    } else if constexpr (Named<Value>) {
        const auto found =
            std::find_if(names<Value>.begin(), names<Value>.end(), [&](const auto &each) { return each.second == from.string(); });
        if (found != names<Value>.end())
            into = found->first;
        else
            checkChoice(from, path, choicesOf<Value>());
    } else if constexpr (std::is_same_v<Value, RawJson>) {
        into.text = from.json();
    } else if constexpr (DescribedOptional<Value>) {
        into.reset();
        if (!from.isNull())
            read(from, path, into.emplace());
    } else if constexpr (DescribedMap<Value>) {
        into.clear();
        if (!isObject(from, path))
            return;
        for (const auto &[key, value] : from.members()) {
            if constexpr (std::is_same_v<typename Value::key_type, QString>)
                read(value, {&path, key}, into[QString::fromUtf8(key.data(), static_cast<qsizetype>(key.size()))]);
            else
                read(value, {&path, key}, into[typename Value::key_type(key)]);
        }
    } else if constexpr (DescribedList<Value>) {
        into.clear();
        if (!isList(from, path))
            return;
        for (qsizetype index = 0; const JsonValue &value : from.elements()) {
            typename Value::value_type each{};
            read(value, {&path, {}, index++}, each);
            into.push_back(std::move(each));
        }
    } else if constexpr (std::is_same_v<Value, bool>) {
        readBoolean(from, path, into);
    } else if constexpr (std::is_integral_v<Value>) {
        constexpr auto greatest = std::numeric_limits<Value>::max();
        into = static_cast<Value>(
            readInteger(from, path, static_cast<qint64>(std::numeric_limits<Value>::min()),
                        std::in_range<qint64>(greatest) ? static_cast<qint64>(greatest) : std::numeric_limits<qint64>::max()));
    } else if constexpr (std::is_same_v<Value, double>) {
        readNumber(from, path, into);
    } else {
        readText(from, path, into);
    }
}

/// Parses a request body. Fails with badRequestData(), naming the first invalid field.
template<class Type>
[[nodiscard]] Result<Type> readBody(const JsonValue &body)
{
    Type value{};
    DescribedReader reader(DescribedReader::Nul::Rejected);
    reader.read(body, {}, value);
    if (!reader.problem().isEmpty())
        return badRequestData(reader.problem());
    return value;
}

/// Fails with BadGateway, `answer.malformed`.
[[nodiscard]] tl::unexpected<Error> malformedResponse(const UserText &reason);

/// Parses a node's response.
template<class Type>
[[nodiscard]] Result<Type> readResponse(std::string_view text)
{
    const auto document = JsonDocument::parse(text);
    if (!document)
        return malformedResponse(document.error().detail);
    Type value{};
    DescribedReader reader(DescribedReader::Nul::Kept);
    reader.read(document->root(), {}, value);
    if (!reader.problem().isEmpty())
        return malformedResponse(reader.problem());
    return value;
}

} // namespace mdash
