#pragma once

#include "api/bodyreader.h"
#include "api/described.h"
#include "api/plotnumbers.h"

#include <algorithm>
#include <concepts>
#include <limits>

namespace mdash {

template<class Value>
void writeJson(JsonWriter &json, const Value &value);

/// Whether a sparse member is left out.
template<class Type, class Value>
[[nodiscard]] bool isAsNew(const Type &object, Value Type::*place)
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
    } else if (member.isSparse && isAsNew(object, member.place)) {
        return;
    } else {
        if constexpr (std::is_same_v<Value, std::vector<double>>) {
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

/// Writes @p value by its description.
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

/// Where a value stands in the text that is read, such as `nodes[2].name`; made of what the callers up the stack know.
struct JsonPlace
{
    const JsonPlace *outer = nullptr;
    std::string_view name{};
    qsizetype index = -1; // in a list; then there is no name

    [[nodiscard]] QString text() const;
};

/// Reads values by their descriptions and keeps the first thing that was wrong. Names match without ASCII case, unknown members
/// are ignored, null stands for absent.
class DescribedReader
{
public:
    /// Text with NUL characters is refused in what clients send, since no database stores it, and kept in what they read.
    enum class Nul { Refused, Kept };
    explicit DescribedReader(Nul nul) : m_nul(nul) {}

    template<class Value>
    void read(const JsonValue &from, const JsonPlace &place, Value &into);
    /// Which member is wrong, with what was expected; empty while all is well.
    [[nodiscard]] const QString &problem() const { return m_problem; }

private:
    template<class Type, class Content>
    void readMember(const JsonValue &from, const JsonPlace &place, const Member<Type, Content> &member, std::type_identity_t<Type> &into);
    template<class Type, class... Each, std::size_t Count>
    void readMember(const JsonValue &from, const JsonPlace &place, const Alternatives<Type, std::variant<Each...>, Count> &member,
                    std::type_identity_t<Type> &into);
    /// The first alternative that the text fits.
    template<class Variant, std::size_t Index = 0>
    void readVariant(const JsonValue &from, const JsonPlace &place, Variant &into);
    void refuse(const JsonPlace &place, const QString &expected, const JsonValue &from);
    void readText(const JsonValue &from, const JsonPlace &place, QString &into);
    void readText(const JsonValue &from, const JsonPlace &place, std::string &into);
    void readText(const JsonValue &from, const JsonPlace &place, Secret &into);
    void readDrawn(const JsonValue &from, const JsonPlace &place, std::vector<double> &into);
    void readNumber(const JsonValue &from, const JsonPlace &place, double &into);
    [[nodiscard]] qint64 readWhole(const JsonValue &from, const JsonPlace &place, qint64 least, qint64 greatest);
    void readTruth(const JsonValue &from, const JsonPlace &place, bool &into);
    [[nodiscard]] bool isList(const JsonValue &from, const JsonPlace &place);
    [[nodiscard]] bool isObject(const JsonValue &from, const JsonPlace &place);
    /// Refuses what is not one of `a|b|c`.
    void checkChoice(const JsonValue &from, const JsonPlace &place, std::string_view choices);

    const Nul m_nul;
    QString m_problem;
};

/// The values' names as `a|b|c`.
template<Named Enum>
[[nodiscard]] std::string choicesOf()
{
    std::string all;
    for (const auto &[value, name] : names<Enum>)
        all.append(all.empty() ? "" : "|").append(name);
    return all;
}

template<class Type, class Content>
void DescribedReader::readMember(const JsonValue &from, const JsonPlace &place, const Member<Type, Content> &member,
                                 std::type_identity_t<Type> &into)
{
    const JsonValue value = from.member(member.name);
    if (value.isNull() && (member.isSparse || DescribedOptional<Content>))
        return;
    const JsonPlace inner{&place, member.name};
    if constexpr (std::is_same_v<Content, std::vector<double>>) {
        if (member.isDrawn)
            return readDrawn(value, inner, into.*member.place);
    }
    read(value, inner, into.*member.place);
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
void DescribedReader::readMember(const JsonValue &from, const JsonPlace &place,
                                 const Alternatives<Type, std::variant<Each...>, Count> &member, std::type_identity_t<Type> &into)
{
    std::size_t index = 0;
    const auto readOne = [&]<class Content>(std::type_identity<Content>) {
        if constexpr (!std::is_same_v<Content, std::monostate>) {
            const std::string_view name = member.names[index++];
            if (const JsonValue value = from.member(name); !value.isNull())
                read(value, {&place, name}, (into.*member.place).template emplace<Content>());
        }
    };
    (readOne(std::type_identity<Each>()), ...);
}

template<class Variant, std::size_t Index>
void DescribedReader::readVariant(const JsonValue &from, const JsonPlace &place, Variant &into)
{
    if constexpr (Index == std::variant_size_v<Variant>) {
        refuse(place, QStringLiteral("another kind of value"), from);
    } else if constexpr (std::is_same_v<std::variant_alternative_t<Index, Variant>, std::monostate>) {
        if (from.isNull())
            into = Variant();
        else
            readVariant<Variant, Index + 1>(from, place, into);
    } else {
        DescribedReader one(m_nul);
        std::variant_alternative_t<Index, Variant> value{};
        one.read(from, place, value);
        if (one.problem().isEmpty())
            into.template emplace<Index>(std::move(value));
        else
            readVariant<Variant, Index + 1>(from, place, into);
    }
}

template<class Value>
void DescribedReader::read(const JsonValue &from, const JsonPlace &place, Value &into)
{
    if constexpr (HasOtherForm<Value>) {
        typename OtherForm<Value>::Form form{};
        read(from, place, form);
        into = OtherForm<Value>::from(std::move(form));
    } else if constexpr (Described<Value>) {
        if (isObject(from, place))
            forEachMember<Value>([&](const auto &member) { readMember(from, place, member, into); });
    } else if constexpr (isVariant<Value>) {
        readVariant(from, place, into);
    } else if constexpr (Named<Value>) {
        const auto found =
            std::find_if(names<Value>.begin(), names<Value>.end(), [&](const auto &each) { return each.second == from.string(); });
        if (found != names<Value>.end())
            into = found->first;
        else
            checkChoice(from, place, choicesOf<Value>());
    } else if constexpr (std::is_same_v<Value, RawJson>) {
        into.text = from.json();
    } else if constexpr (DescribedOptional<Value>) {
        into.reset();
        if (!from.isNull())
            read(from, place, into.emplace());
    } else if constexpr (DescribedMap<Value>) {
        into.clear();
        if (!isObject(from, place))
            return;
        for (const auto &[key, value] : from.members()) {
            if constexpr (std::is_same_v<typename Value::key_type, QString>)
                read(value, {&place, key}, into[QString::fromUtf8(key.data(), static_cast<qsizetype>(key.size()))]);
            else
                read(value, {&place, key}, into[typename Value::key_type(key)]);
        }
    } else if constexpr (DescribedList<Value>) {
        into.clear();
        if (!isList(from, place))
            return;
        for (qsizetype index = 0; const JsonValue &value : from.elements()) {
            typename Value::value_type each{};
            read(value, {&place, {}, index++}, each);
            into.push_back(std::move(each));
        }
    } else if constexpr (std::is_same_v<Value, bool>) {
        readTruth(from, place, into);
    } else if constexpr (std::is_integral_v<Value>) {
        constexpr auto greatest = std::numeric_limits<Value>::max();
        into = static_cast<Value>(
            readWhole(from, place, static_cast<qint64>(std::numeric_limits<Value>::min()),
                      std::in_range<qint64>(greatest) ? static_cast<qint64>(greatest) : std::numeric_limits<qint64>::max()));
    } else if constexpr (std::is_same_v<Value, double>) {
        readNumber(from, place, into);
    } else {
        readText(from, place, into);
    }
}

/// What a client sent; fails as badRequestData() with the first member that is wrong.
template<class Type>
[[nodiscard]] Result<Type> readBody(const JsonValue &body)
{
    Type value{};
    DescribedReader reader(DescribedReader::Nul::Refused);
    reader.read(body, {}, value);
    if (!reader.problem().isEmpty())
        return badRequestData(reader.problem());
    return value;
}

/// Fails with BadGateway, `answer.malformed`.
[[nodiscard]] tl::unexpected<Error> malformedAnswer(const QString &reason);

/// What a node answered.
template<class Type>
[[nodiscard]] Result<Type> readAnswer(std::string_view text)
{
    const auto document = JsonDocument::parse(text);
    if (!document)
        return malformedAnswer(document.error().detail);
    Type value{};
    DescribedReader reader(DescribedReader::Nul::Kept);
    reader.read(document->root(), {}, value);
    if (!reader.problem().isEmpty())
        return malformedAnswer(reader.problem());
    return value;
}

} // namespace mdash
