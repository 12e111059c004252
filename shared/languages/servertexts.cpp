#include "languages/servertexts.h"

#include <QCoreApplication>
#include <QHash>

namespace mdash {
namespace {

struct KnownText
{
    const char *english;
    const char *id;
};

constexpr KnownText knownTexts[] = {
#include "foundservertexts.h"
};

std::optional<QString> translatedPattern(const QString &id)
{
    static const auto byId = [] {
        QHash<QString, const KnownText *> all;
        for (const KnownText &text : knownTexts)
            all.insert(QString::fromUtf8(text.id), &text);
        return all;
    }();
    const KnownText *known = byId.value(id);
    return known ? std::optional(QCoreApplication::translate("Server", known->english, known->id)) : std::nullopt;
}

bool lacksArgument(const QString &pattern, qsizetype argumentCount)
{
    for (qsizetype number = argumentCount + 1; number <= 9; ++number) {
        if (pattern.contains(u'%' + QString::number(number)))
            return true;
    }
    return false;
}

/// UserText limits the depth of the recursion.
std::optional<QString> tryFormat(const UserText &text, const PatternLookup &patternOf)
{
    if (!text.hasId())
        return text.english();
    QStringList values;
    for (const UserText &argument : text.arguments()) {
        const auto value = tryFormat(argument, patternOf);
        if (!value)
            return std::nullopt;
        values.append(*value);
    }
    if (text.id() == QLatin1StringView(UserText::joinId))
        return values.join(QString());
    const auto pattern = patternOf(text.id());
    if (!pattern || lacksArgument(*pattern, values.size()))
        return std::nullopt;
    return fillPattern(*pattern, plainTexts(values));
}

} // namespace

QString formatText(const UserText &text, const PatternLookup &patternOf)
{
    return tryFormat(text, patternOf).value_or(text.english());
}

QString serverText(const UserText &text)
{
    return formatText(text, translatedPattern);
}

} // namespace mdash
