#include "features/signin/claims/jmespathvalue.h"

#include "base/try.h"

#include <QLocale>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash::jmespath {
namespace {

constexpr std::size_t maxSteps = 2'000'000, bytesPerStep = 32, maxAllocatedMebibytes = 32, maxValueMebibytes = 8;
constexpr int maxValueDepth = 128;

tl::unexpected<Error> needsMoreThan(std::size_t mebibytes)
{
    return fail(ErrorCode::TooLarge, userText("jmespath.tooLarge", u"the expression produces more than %1 MiB of data"_s, mebibytes));
}

/// Without an exponent where possible, because numbers are often ids.
void writeNumber(JsonWriter &json, double number)
{
    if (std::abs(number) >= 1e-6 && std::abs(number) < 9e18) {
        char digits[32];
        json.raw({digits, std::to_chars(digits, std::end(digits), number, std::chars_format::fixed).ptr});
    } else if (number != 0 && std::isfinite(number)) {
        json.raw(QByteArray::number(number, 'e', QLocale::FloatingPointShortest).toStdString());
    } else {
        json.value(number);
    }
}

void writeData(JsonWriter &json, const Data &data)
{
    switch (data.type) {
    case Type::Null: json.null(); break;
    case Type::Boolean: json.value(data.number != 0); break;
    case Type::Number: writeNumber(json, data.number); break;
    case Type::String: json.value(data.text); break;
    case Type::Array:
        json.beginArray();
        for (const Value &item : data.items)
            writeData(json, *item);
        json.endArray();
        break;
    case Type::Object:
        json.beginObject();
        for (std::size_t i = 0; i < data.items.size(); ++i)
            writeData(json.key(data.keys[i]->text), *data.items[i]);
        json.endObject();
    }
}

} // namespace

Value nullValue()
{
    static const Value null = std::make_shared<Data>();
    return null;
}

Value booleanValue(bool truth)
{
    static const Value yes = std::make_shared<Data>(Data{.type = Type::Boolean, .number = 1});
    static const Value no = std::make_shared<Data>(Data{.type = Type::Boolean});
    return truth ? yes : no;
}

bool isTrue(const Value &value)
{
    return value->type == Type::Number || value->number != 0 || !value->text.empty() || !value->items.empty();
}

bool areEqual(const Value &left, const Value &right)
{
    return left->type == right->type && left->number == right->number && left->text == right->text &&
           std::ranges::equal(left->keys, right->keys, areEqual) && std::ranges::equal(left->items, right->items, areEqual);
}

Value fieldOf(const Value &object, const std::string &name)
{
    const auto key = std::ranges::lower_bound(object->keys, name, {}, &Data::text);
    return key != object->keys.end() && (*key)->text == name ? object->items.begin()[key - object->keys.begin()] : nullValue();
}

std::string_view typeNameOf(const Value &value)
{
    static constexpr std::string_view typeNames[] = {"null", "boolean", "number", "string", "array", "object"};
    return typeNames[static_cast<int>(value->type)];
}

std::string serialise(const Value &value)
{
    std::string text;
    JsonWriter json(text);
    writeData(json, *value);
    return text;
}

Result<void> Budget::step(std::size_t count)
{
    m_steps += count;
    if (m_steps > maxSteps)
        return fail(ErrorCode::TooLarge, userText("jmespath.tooManySteps", u"the expression needs more than %1 steps"_s, maxSteps));
    return {};
}

Result<void> Budget::visit(const Value &value)
{
    return step(value->weight / bytesPerStep);
}

Result<void> Budget::allocate(std::size_t bytes)
{
    m_bytes += bytes;
    if (m_bytes > maxAllocatedMebibytes << 20)
        return needsMoreThan(maxAllocatedMebibytes);
    return {};
}

Result<Value> Budget::create(Data data)
{
    data.weight = data.text.size() + (data.items.size() + data.keys.size()) * sizeof(Value);
    TRY(allocate(sizeof(Data) + data.weight));
    for (const Values *parts : {&data.items, &data.keys}) {
        for (const Value &part : *parts) {
            data.weight += part->weight;
            data.depth = std::max(data.depth, part->depth + 1);
        }
    }
    if (data.weight > maxValueMebibytes << 20)
        return needsMoreThan(maxValueMebibytes);
    if (data.depth >= maxValueDepth)
        return fail(ErrorCode::TooLarge,
                    userText("jmespath.tooDeep", u"the expression produces data with more than %1 levels"_s, maxValueDepth));
    return std::make_shared<const Data>(std::move(data));
}

Result<Value> Budget::number(double number)
{
    return create({.type = Type::Number, .number = number});
}

Result<Value> Budget::string(std::string_view text)
{
    return create({.type = Type::String, .text = std::string(text)});
}

Result<Value> Budget::array(Values items)
{
    return create({.type = Type::Array, .items = std::move(items)});
}

Result<Value> Budget::object(const Values &keys, const Values &items)
{
    std::map<std::string_view, std::size_t> positions;
    for (std::size_t i = 0; i < keys.size(); ++i) {
        TRY(visit(keys[i]));
        positions[keys[i]->text] = i;
    }
    Data data{.type = Type::Object};
    for (const auto &[name, position] : positions) {
        data.keys.push_back(keys[position]);
        data.items.push_back(items[position]);
    }
    return create(std::move(data));
}

Result<Value> Budget::read(const JsonValue &json)
{
    TRY(step());
    if (json.isNull())
        return nullValue();
    if (json.isBool())
        return booleanValue(json.boolean());
    if (json.isNumber())
        return number(json.number());
    if (json.isString())
        return string(json.string());
    Values keys, items;
    for (const JsonValue &element : json.elements())
        items.emplace_back() = TRY(read(element));
    for (const JsonMember &field : json.members()) {
        keys.emplace_back() = TRY(string(field.key));
        items.emplace_back() = TRY(read(field.value));
    }
    return json.isArray() ? array(std::move(items)) : object(keys, items);
}

} // namespace mdash::jmespath
