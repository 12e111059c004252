#include "features/datasources/queries/expressions/expressionfield.h"

#include "api/codec/bodyreader.h"
#include "base/utf8.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ExpressionField ExpressionField::operator[](std::string_view key) const
{
    if (!m_value.isNull() && !m_value.isObject())
        reject(userText("expected.object", u"an object"_s));
    return {m_value[key], m_problem, (m_path.isEmpty() ? m_path : m_path + u'.') + fromUtf8(key)};
}

std::vector<ExpressionField> ExpressionField::elements() const
{
    if (!m_value.isNull() && !m_value.isArray())
        reject(userText("expected.list", u"a list"_s));
    std::vector<ExpressionField> readers;
    for (const JsonValue &element : m_value.elements())
        readers.emplace_back(element, m_problem, u"%1[%2]"_s.arg(m_path).arg(readers.size()));
    return readers;
}

std::string ExpressionField::text(const UserText &expected) const
{
    const QString read = asText(m_value).value_or(QString());
    if (read.isEmpty())
        reject(expected);
    return read.toStdString();
}

double ExpressionField::number() const
{
    const auto read = asNumber(m_value);
    if (!read)
        reject(userText("expected.number", u"a number"_s));
    return read.value_or(0);
}

std::string ExpressionField::oneOf(Choices choices) const
{
    if (std::ranges::find(choices, m_value.string()) != choices.end())
        return std::string(m_value.string());
    QStringList names;
    for (const std::string_view choice : choices)
        names.append(fromUtf8(choice));
    reject(userText("expected.oneOf", u"one of %1"_s, names.join(u", "_s)));
    return {};
}

void ExpressionField::reject(const UserText &expected) const
{
    record(userText("validation.expectedGot", u"expected %1, got %2"_s, expected, shownValue({}, m_value)));
}

void ExpressionField::record(const UserText &problem) const
{
    if (m_problem.isEmpty())
        m_problem = m_path.isEmpty() ? problem : m_path + u": "_s + problem;
}

} // namespace mdash
