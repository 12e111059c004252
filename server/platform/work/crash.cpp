#include "platform/work/crash.h"

#include <QHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::optional<Crash> Crash::parse(const QString &text)
{
    QHash<QString, QByteArray> fields;
    for (const QString &line : text.section("\n\n"_L1, 0, 0).split(u'\n'))
        fields.insert(line.section(": "_L1, 0, 0), QByteArray::fromPercentEncoding(line.section(": "_L1, 1).toUtf8()));
    const auto field = [&](const char *name) { return QString::fromUtf8(fields.value(QLatin1StringView(name))); };
    if (field("crash").isEmpty() || field("signal").isEmpty())
        return std::nullopt;
    const TimePoint at{Millis(field("time in ms").left(13).toLongLong())};
    Crash crash{text, field("crash"), field("node"), field("version"), field("signal"), field("origin"), at};
    if (const auto kind = std::ranges::find(workKindNames, field("work").toStdString()); kind != workKindNames.end())
        crash.work = WorkLabel{.kind = static_cast<WorkKind>(kind - workKindNames.begin()),
                               .orgId = field("organisation").toLongLong(),
                               .object = field("object").toStdString(),
                               .part = field("part").toStdString(),
                               .version = field("object version").toLongLong(),
                               .variant = field("variant").toStdString(),
                               .caller = field("caller").toStdString(),
                               .isForViewer = !field("for a viewer").isEmpty()};
    return crash;
}

QString Crash::head() const
{
    return text.section("\n\n"_L1, 0, 0);
}

UserText Crash::cause() const
{
    if (work)
        return userText("crashes.causeWork", u"It was working on: %1."_s, work->description());
    if (origin == "outside"_L1)
        return userText("crashes.causeOutside", u"The signal came from outside the node."_s);
    if (origin == "memory"_L1)
        return userText("crashes.causeMemory", u"The node ran out of memory."_s);
    return userText("crashes.causeUnknown", u"The faulting thread was not working on a particular item."_s);
}

} // namespace mdash
