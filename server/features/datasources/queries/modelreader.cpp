#include "features/datasources/queries/modelreader.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/utf8.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

bool isUnsetInModel(const JsonValue &value)
{
    return value.isNull() || (value.isString() && trimmed(value.string()).empty());
}

} // namespace

std::string ModelReader::text(std::string_view path, const JsonValue &value)
{
    if (value.isArray() || value.isObject())
        reject(path, value, userText("expected.string", u"a string"_s));
    return value.isNumber() || value.isBool() ? value.json() : std::string(value.string());
}

std::optional<double> ModelReader::number(std::string_view path, const JsonValue &value)
{
    const auto number = asNumber(value);
    if (!number && !isUnsetInModel(value))
        reject(path, value, userText("expected.number", u"a number"_s));
    return number;
}

bool ModelReader::flag(std::string_view path, const JsonValue &value)
{
    const auto flag = asBoolean(value);
    if (!flag && !isUnsetInModel(value))
        reject(path, value, userText("expected.boolean", u"true or false"_s));
    return flag.value_or(false);
}

std::string_view ModelReader::choice(std::string_view path, const JsonValue &value, std::initializer_list<std::string_view> choices)
{
    if (isUnsetInModel(value))
        return {};
    if (const auto found = std::ranges::find(choices, lowered(trimmed(value.string())), lowered); found != choices.end())
        return *found;
    QStringList names;
    std::ranges::transform(choices, std::back_inserter(names), fromUtf8);
    reject(path, value, userText("expected.oneOf", u"one of %1"_s, names.join(u", "_s)));
    return {};
}

void ModelReader::reject(std::string_view path, const JsonValue &value, const UserText &expected)
{
    if (m_problem.isEmpty())
        m_problem =
            userText("queries.invalidField", u"Query %1: %2: expected %3, got %4"_s, m_refId, path, expected, shownValue(path, value));
}

Result<void> ModelReader::done() const
{
    return m_problem.isEmpty() ? Result<void>() : fail(ErrorCode::InvalidInput, m_problem);
}

void ModelReader::refuseIfSet(const JsonValue &model, std::initializer_list<std::string_view> names)
{
    for (const std::string_view name : names) {
        const JsonValue value = model[name];
        const bool isSet = value.isArray() || value.isObject() ? value.size() > 0
                                                               : !isUnsetInModel(value) && value.boolean(true) && value.string() != "none";
        if (isSet && m_problem.isEmpty())
            m_problem = userText("queries.unsupportedMember", u"Query %1: %2 is not supported"_s, m_refId, name);
    }
}

qint64 ModelReader::count(std::string_view path, const JsonValue &value, qint64 fallback)
{
    const double given = number(path, value).value_or(0);
    if (given < 0)
        reject(path, value, userText("expected.nonNegativeInteger", u"a whole number of 0 or more"_s));
    return given >= 1 ? static_cast<qint64>(std::min(given, 1e9)) : fallback;
}

} // namespace mdash
