#include "features/queries/expressions/expressionfield.h"

#include "api/bodyreader.h"
#include "base/utf8.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ExpressionField ExpressionField::operator[](std::string_view key) const
{
    if (!m_value.isNull() && !m_value.isObject())
        refuse(u"an object"_s, Severity::Tolerated);
    return {m_value[key], m_problems, (m_path.isEmpty() ? m_path : m_path + u'.') + fromUtf8(key)};
}

std::vector<ExpressionField> ExpressionField::elements() const
{
    if (!m_value.isNull() && !m_value.isArray())
        refuse(u"a list"_s);
    std::vector<ExpressionField> readers;
    for (const JsonValue &element : m_value.elements())
        readers.emplace_back(element, m_problems, u"%1[%2]"_s.arg(m_path).arg(readers.size()));
    return readers;
}

std::string ExpressionField::text(const QString &expected) const
{
    const QString read = asText(m_value).value_or(QString());
    if (read.isEmpty())
        refuse(expected);
    return read.toStdString();
}

double ExpressionField::number(Severity severity) const
{
    const auto read = asNumber(m_value);
    if (!read)
        refuse(u"a number"_s, severity);
    return read.value_or(0);
}

std::string ExpressionField::oneOf(Choices choices, Severity severity) const
{
    if (std::ranges::find(choices, m_value.string()) != choices.end())
        return std::string(m_value.string());
    QStringList names;
    for (const std::string_view choice : choices)
        names.append(fromUtf8(choice));
    refuse(u"one of %1"_s.arg(names.join(u", "_s)), severity);
    return {};
}

void ExpressionField::refuse(const QString &expected, Severity severity) const
{
    note(u"expected %1, got %2"_s.arg(expected, shownValue({}, m_value)), severity);
}

void ExpressionField::note(const QString &problem, Severity severity) const
{
    if (QString &first = severity == Severity::Fatal ? m_problems.fatal : m_problems.tolerated; first.isEmpty())
        first = m_path.isEmpty() ? problem : m_path + u": "_s + problem;
}

} // namespace mdash
