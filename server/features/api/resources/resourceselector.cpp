#include "features/api/resources/resourceselector.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ResourceSelector::Operator ResourceSelector::operatorOf(const QString &text)
{
    if (text == "="_L1 || text == "=="_L1 || text == "in"_L1)
        return Operator::In;
    if (text == "!="_L1 || text == "notin"_L1)
        return Operator::NotIn;
    if (text == "<"_L1)
        return Operator::LessThan;
    return text == ">"_L1 ? Operator::GreaterThan : Operator::Exists;
}

Result<ResourceSelector> ResourceSelector::parse(const QString &parameter, const QString &text, const QStringList &keys)
{
    // Matches one requirement and the comma after it.
    enum Capture { AbsentKey = 1, Key, Comparison, Value, SetOperator, ValueList };
    static const QRegularExpression form(uR"(\G\s*+(?:)"
                                         R"(!\s*+([\w./-]++))" // !key
                                         R"(|([\w./-]++)\s*+)" // key, followed by nothing, or
                                         R"((?:(==?|!=|<|>)([^,()=!]*+))" // a comparison, or
                                         R"(|(in|notin)\s*+\(([^()]*+)\))?)" // a set
                                         R"()\s*+(?:,(?=.)|\z))"_s);
    ResourceSelector selector;
    for (qsizetype at = 0; at < text.size();) {
        const QRegularExpressionMatch found = form.match(text, at);
        if (!found.hasMatch())
            return fail(ErrorCode::InvalidInput,
                        u"%1: expected key=value, key!=value, key in (a,b), key notin (a,b), key or !key, got \"%2\""_s.arg(
                            parameter, text.mid(at, 60)));
        const QString key = found.captured(AbsentKey) + found.captured(Key);
        if (!keys.isEmpty() && !keys.contains(key))
            return fail(ErrorCode::InvalidInput, u"%1: expected one of %2, got \"%3\""_s.arg(parameter, keys.join(u", "_s), key.left(60)));
        const Operator op = found.capturedLength(AbsentKey) > 0 ? Operator::DoesNotExist
                                                                : operatorOf(found.captured(Comparison) + found.captured(SetOperator));
        QStringList values = QString(found.captured(Value) + found.captured(ValueList)).split(u',');
        for (QString &value : values)
            value = value.trimmed();
        selector.m_requirements.push_back({key, op, values});
        at = found.capturedEnd();
    }
    return selector;
}

bool ResourceSelector::isMet(const Requirement &requirement, const QMap<QString, QString> &values)
{
    const bool exists = values.contains(requirement.key);
    const QString value = values.value(requirement.key);
    switch (requirement.op) {
    case Operator::Exists: return exists;
    case Operator::DoesNotExist: return !exists;
    case Operator::In: return exists && requirement.values.contains(value);
    case Operator::NotIn: return !exists || !requirement.values.contains(value);
    case Operator::LessThan:
    case Operator::GreaterThan: break;
    }
    bool isNumber = false;
    const qint64 number = value.toLongLong(&isNumber), bound = requirement.values.value(0).toLongLong();
    return isNumber && (requirement.op == Operator::LessThan ? number < bound : number > bound);
}

bool ResourceSelector::matches(const QMap<QString, QString> &values) const
{
    return std::ranges::all_of(m_requirements, [&](const Requirement &requirement) { return isMet(requirement, values); });
}

std::optional<QString> ResourceSelector::take(const QString &key)
{
    const auto found = std::ranges::find_if(
        m_requirements, [&](const Requirement &each) { return each.key == key && each.op == Operator::In && each.values.size() == 1; });
    if (found == m_requirements.end())
        return std::nullopt;
    const QString value = found->values.value(0);
    m_requirements.erase(found);
    return value;
}

} // namespace mdash
