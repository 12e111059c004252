#include "base/usertext.h"

#include <algorithm>

namespace mdash {

struct UserText::Source
{
    QByteArray id;
    UserTextList arguments;
    QString english; // shares its data with the text until that is modified
    int depth = 1;
    qsizetype argumentCount = 0; // at all nesting levels
};

UserText::UserText(QString english, QByteArray id, UserTextList arguments) : QString(std::move(english))
{
    if (id.isEmpty() || arguments.size() > maxArguments)
        return;
    Source source{.id = std::move(id), .english = this->english(), .argumentCount = arguments.size()};
    for (UserText &argument : arguments) {
        const Source *inner = argument.hasId() ? argument.m_source.get() : nullptr;
        if (inner && inner->depth < maxDepth && source.argumentCount + inner->argumentCount <= maxArguments) {
            source.depth = std::max(source.depth, inner->depth + 1);
            source.argumentCount += inner->argumentCount;
        } else {
            argument.m_source.reset();
        }
    }
    source.arguments = std::move(arguments);
    m_source = std::make_shared<const Source>(std::move(source));
}

bool UserText::hasId() const
{
    return m_source && m_source->english == english();
}

QString UserText::id() const
{
    return hasId() ? QString::fromUtf8(m_source->id) : QString();
}

UserTextList UserText::arguments() const
{
    return hasId() ? m_source->arguments : UserTextList();
}

void UserText::appendText(const UserText &tail)
{
    if (hasId() || tail.hasId())
        *this = joinTexts({*this, tail}, {});
    else
        append(tail.english());
}

QString fillPattern(const QString &pattern, const UserTextList &arguments)
{
    if (arguments.isEmpty())
        return pattern;
    QString filled;
    for (qsizetype at = 0; at < pattern.size(); ++at) {
        const int index = pattern[at] == u'%' && at + 1 < pattern.size() ? pattern[at + 1].unicode() - u'1' : -1;
        if (index >= 0 && index < 9 && index < arguments.size()) {
            filled += arguments[index].english();
            ++at;
        } else {
            filled += pattern[at];
        }
    }
    return filled;
}

UserText userTextFromList(const char *id, const QString &pattern, UserTextList arguments)
{
    QString english = fillPattern(pattern, arguments);
    return {std::move(english), QByteArray::fromRawData(id, static_cast<qsizetype>(qstrlen(id))), std::move(arguments)};
}

namespace {

/// Keeps a concatenation flat: nested ones are unpacked, and adjacent plain parts are merged.
void addJoinPart(UserTextList &parts, const UserText &part)
{
    const auto lacksEnglish = [](const UserText &inner) { return inner.hasId() && inner.isEmpty(); }; // it was read from JSON
    if (part.id() == QLatin1StringView(UserText::joinId) && std::ranges::none_of(part.arguments(), lacksEnglish)) {
        for (const UserText &inner : part.arguments())
            addJoinPart(parts, inner);
    } else if (!part.hasId() && !parts.isEmpty() && !parts.last().hasId()) {
        parts.last().append(part.english());
    } else if (!part.isEmpty()) {
        parts.append(part);
    }
}

} // namespace

UserText joinTexts(const UserTextList &texts, const UserText &separator)
{
    UserTextList parts;
    for (qsizetype index = 0; index < texts.size(); ++index) {
        if (index > 0)
            addJoinPart(parts, separator);
        addJoinPart(parts, texts[index]);
    }
    if (parts.size() <= 1)
        return parts.value(0);
    QString english = englishOf(parts).join(QString());
    return {std::move(english), UserText::joinId, std::move(parts)};
}

QStringList englishOf(const UserTextList &texts)
{
    return {texts.begin(), texts.end()};
}

UserTextList plainTexts(const QStringList &texts)
{
    return {texts.begin(), texts.end()};
}

} // namespace mdash
