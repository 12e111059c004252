#include "features/grafanaimport/grafanaimportreport.h"

#include "api/codec/describedjson.h"
#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

template<>
inline constexpr auto members<GrafanaImportCount> =
    MemberList{member("kind", &GrafanaImportCount::kind), member("new", &GrafanaImportCount::added),
               member("present", &GrafanaImportCount::present), member("leftOut", &GrafanaImportCount::skipped)};
template<>
inline constexpr auto members<GrafanaImportNote> = MemberList{member("organisation", &GrafanaImportNote::organisation),
                                                              member("kind", &GrafanaImportNote::kind),
                                                              member("name", &GrafanaImportNote::name),
                                                              member("leftOut", &GrafanaImportNote::isSkipped),
                                                              member("reason", &GrafanaImportNote::reason),
                                                              sparse("changed", &GrafanaImportNote::changed),
                                                              sparse("updated", &GrafanaImportNote::isUpdated)};
template<>
inline constexpr auto members<GrafanaImportReport> = MemberList{member("applied", &GrafanaImportReport::applied),
                                                                member("complete", &GrafanaImportReport::isComplete),
                                                                member("counts", &GrafanaImportReport::counts),
                                                                member("contactPoints", &GrafanaImportReport::contactPoints),
                                                                member("policies", &GrafanaImportReport::policies),
                                                                member("muteTimings", &GrafanaImportReport::muteTimings),
                                                                member("templates", &GrafanaImportReport::templates),
                                                                member("notes", &GrafanaImportReport::notes),
                                                                member("alreadyImported", &GrafanaImportReport::wasImportedBefore)};

namespace {

QString grafanaImportNoteLine(const GrafanaImportNote &note)
{
    static const QRegularExpression control(u"\\p{Cc}"_s); // names are untrusted and are printed to a terminal
    const QString name = note.name.isEmpty() ? QString() : u" \"%1\""_s.arg(note.name);
    const QString place = note.organisation.isEmpty() ? QString() : u" in "_s + note.organisation;
    const QString word = note.isSkipped ? u"skipped"_s : note.isUpdated ? u"updated"_s : note.changed.isEmpty() ? u"note"_s : u"differs"_s;
    return u"%1: %2%3%4: %5"_s.arg(word, note.kind, name, place, note.reason).replace(control, u" "_s);
}

} // namespace

GrafanaImportCount &GrafanaImportReport::countOf(const QString &kind)
{
    const auto found = std::ranges::find(counts, kind, &GrafanaImportCount::kind);
    return found == counts.end() ? counts.emplace_back(GrafanaImportCount{kind}) : *found;
}

QString grafanaImportReportText(const GrafanaImportReport &report)
{
    if (report.wasImportedBefore)
        return u"An import has already completed: nothing was changed."_s;
    QStringList lines;
    for (const GrafanaImportNote &note : report.notes)
        lines.append(grafanaImportNoteLine(note));
    lines.append(u"%1                     new      existing   skipped"_s.arg(lines.isEmpty() ? QString() : u"\n"_s));
    for (const GrafanaImportCount &count : report.counts)
        lines.append(
            u"%1%2%3%4"_s.arg(count.kind, -19).arg(u' ' + QString::number(count.added), 5).arg(count.present, 14).arg(count.skipped, 10));
    lines.append(u"contact points %1, policies %2, mute timings %3, templates %4\n"_s.arg(report.contactPoints)
                     .arg(report.policies)
                     .arg(report.muteTimings)
                     .arg(report.templates));
    lines.append(!report.applied     ? u"This was a dry run: nothing was changed. Run again with --apply to import."_s
                 : report.isComplete ? u"The import is complete."_s
                                     : u"The import was interrupted. Run the same command again to complete it."_s);
    return lines.join(u'\n');
}

QString grafanaImportReportJson(const GrafanaImportReport &report)
{
    return fromUtf8(jsonOf(report));
}

} // namespace mdash
