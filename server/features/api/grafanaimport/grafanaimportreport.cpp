#include "features/takeover/takeoverreport.h"

#include "api/describedjson.h"
#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

template<>
inline constexpr auto members<TakeoverCount> =
    std::tuple{member("kind", &TakeoverCount::kind), member("new", &TakeoverCount::added), member("present", &TakeoverCount::present),
               member("leftOut", &TakeoverCount::leftOut)};
template<>
inline constexpr auto members<TakeoverNote> =
    std::tuple{member("organisation", &TakeoverNote::organisation), member("kind", &TakeoverNote::kind),
               member("name", &TakeoverNote::name), member("leftOut", &TakeoverNote::isLeftOut), member("reason", &TakeoverNote::reason)};
template<>
inline constexpr auto members<TakeoverReport> =
    std::tuple{member("applied", &TakeoverReport::applied),     member("complete", &TakeoverReport::isComplete),
               member("counts", &TakeoverReport::counts),       member("contactPoints", &TakeoverReport::contactPoints),
               member("policies", &TakeoverReport::policies),   member("muteTimings", &TakeoverReport::muteTimings),
               member("templates", &TakeoverReport::templates), member("notes", &TakeoverReport::notes)};

namespace {

QString takeoverNoteLine(const TakeoverNote &note)
{
    static const QRegularExpression control(u"\\p{Cc}"_s); // names are anybody's, and this goes to a terminal
    const QString name = note.name.isEmpty() ? QString() : u" \"%1\""_s.arg(note.name);
    const QString place = note.organisation.isEmpty() ? QString() : u" in "_s + note.organisation;
    return u"%1: %2%3%4: %5"_s.arg(note.isLeftOut ? u"left out"_s : u"note"_s, note.kind, name, place, note.reason)
        .replace(control, u" "_s);
}

} // namespace

QString takeoverReportText(const TakeoverReport &report)
{
    QStringList lines;
    for (const TakeoverNote &note : report.notes)
        lines.append(takeoverNoteLine(note));
    lines.append(u"%1                     new  here already  left out"_s.arg(lines.isEmpty() ? QString() : u"\n"_s));
    for (const TakeoverCount &count : report.counts)
        lines.append(u"%1%2%3%4"_s.arg(count.kind, -16).arg(count.added, 8).arg(count.present, 14).arg(count.leftOut, 10));
    lines.append(u"contact points %1, policies %2, mute timings %3, templates %4\n"_s.arg(report.contactPoints)
                     .arg(report.policies)
                     .arg(report.muteTimings)
                     .arg(report.templates));
    lines.append(!report.applied     ? u"This was a dry run: nothing is changed. --apply does it."_s
                 : report.isComplete ? u"The import is complete."_s
                                     : u"The import was cut short. The same command completes it."_s);
    return lines.join(u'\n');
}

QString takeoverReportJson(const TakeoverReport &report)
{
    return fromUtf8(jsonOf(report));
}

} // namespace mdash
