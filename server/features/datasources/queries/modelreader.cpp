#include "features/queries/modelreader.h"

#include "api/bodyreader.h"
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
        refuse(path, value, u"a string"_s);
    return value.isNumber() || value.isBool() ? value.json() : std::string(value.string());
}

std::optional<double> ModelReader::number(std::string_view path, const JsonValue &value)
{
    const auto number = asNumber(value);
    if (!number && !isUnsetInModel(value))
        refuse(path, value, u"a number"_s);
    return number;
}

bool ModelReader::flag(std::string_view path, const JsonValue &value)
{
    const auto flag = asBoolean(value);
    if (!flag && !isUnsetInModel(value))
        refuse(path, value, u"true or false"_s);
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
    refuse(path, value, u"one of "_s + names.join(u", "_s));
    return {};
}

void ModelReader::refuse(std::string_view path, const JsonValue &value, const QString &expected)
{
    if (m_problem.isEmpty())
        m_problem = u"Query %1: %2: expected %3, got %4"_s.arg(fromUtf8(m_refId), fromUtf8(path), expected, shownValue(path, value));
}

Result<void> ModelReader::done() const
{
    return m_problem.isEmpty() ? Result<void>() : fail(ErrorCode::InvalidInput, m_problem);
}

} // namespace mdash
