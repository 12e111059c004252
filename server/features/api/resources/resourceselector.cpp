#include "features/resources/resourceselector.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<ResourceSelector> ResourceSelector::parse(const QString &parameter, const QString &text, const QStringList &keys)
{
    static const QRegularExpression form(
        uR"(\G\s*+(?:!\s*+([\w./-]++)|([\w./-]++)\s*+(?:(==?|!=|<|>)([^,()=!]*+)|(in|notin)\s*+\(([^()]*+)\))?)\s*+(?:,(?=.)|\z))"_s);
    ResourceSelector selector;
    for (qsizetype at = 0; at < text.size();) {
        const QRegularExpressionMatch found = form.match(text, at);
        if (!found.hasMatch())
            return fail(ErrorCode::InvalidInput,
                        u"%1: expected key=value, key!=value, key in (a,b), key notin (a,b), key or !key, got \"%2\""_s.arg(
                            parameter, text.mid(at, 60)));
        const QString key = found.captured(1) + found.captured(2);
        if (!keys.isEmpty() && !keys.contains(key))
            return fail(ErrorCode::InvalidInput, u"%1: expected one of %2, got \"%3\""_s.arg(parameter, keys.join(u", "_s), key.left(60)));
        QString op = found.capturedLength(1) > 0 ? u"!"_s : QString(found.captured(3) + found.captured(5));
        op = op == "in"_L1 || op == "=="_L1 ? u"="_s : op == "notin"_L1 ? u"!="_s : op;
        QStringList values = QString(found.captured(4) + found.captured(6)).split(u',');
        for (QString &value : values)
            value = value.trimmed();
        selector.m_requirements.push_back({key, op, values});
        at = found.capturedEnd();
    }
    return selector;
}

bool ResourceSelector::matches(const QMap<QString, QString> &values) const
{
    return std::ranges::all_of(m_requirements, [&](const Requirement &wanted) {
        const bool isThere = values.contains(wanted.key);
        const QString value = values.value(wanted.key);
        if (wanted.op == "<"_L1 || wanted.op == ">"_L1) {
            bool isNumber = false;
            const qint64 number = value.toLongLong(&isNumber), bound = wanted.values.value(0).toLongLong();
            return isNumber && (wanted.op == "<"_L1 ? number < bound : number > bound);
        }
        return (isThere && (!wanted.op.endsWith(u'=') || wanted.values.contains(value))) != wanted.op.startsWith(u'!');
    });
}

std::optional<QString> ResourceSelector::take(const QString &key)
{
    const auto found = std::ranges::find_if(
        m_requirements, [&](const Requirement &each) { return each.key == key && each.op == "="_L1 && each.values.size() == 1; });
    if (found == m_requirements.end())
        return std::nullopt;
    const QString value = found->values.value(0);
    m_requirements.erase(found);
    return value;
}

} // namespace mdash
