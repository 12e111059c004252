#include "features/reports/reportdefinition.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/timerange.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/reports/reportcalendar.h"
#include "platform/net/mailmessage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Clients send unused fields as empty, false or 0.
bool isNonEmpty(const JsonValue &value)
{
    if (value.isObject())
        return std::ranges::any_of(value.members(), [](const JsonMember &each) { return isNonEmpty(each.value); });
    return !value.isNull() && !QStringList{u"\"\""_s, u"false"_s, u"0"_s, u"[]"_s}.contains(fromUtf8(value.json()));
}

Result<void> rejectUnsupportedFields(const JsonValue &body)
{
    static const QStringList unsupported{u"dashboardId"_s,   u"dashboardUid"_s,        u"templateVars"_s, u"options.timeRange"_s,
                                         u"enableCsv"_s,     u"options.csvEncoding"_s, u"scaleFactor"_s,  u"urls"_s,
                                         u"schedule.hour"_s, u"schedule.minute"_s,     u"schedule.day"_s};
    for (const QString &path : unsupported) {
        JsonValue value = body;
        for (const QString &name : path.split(u'.'))
            value = value.member(name.toStdString());
        if (isNonEmpty(value))
            return fail(ErrorCode::InvalidInput,
                        userText("reports.unsupportedField",
                                 u"%1 is not supported: a report is one PDF of dashboards[0], scheduled by schedule.startDate"_s, path));
    }
    return {};
}

Result<void> checkReportTexts(ReportDefinition &report)
{
    constexpr qsizetype maxLineLength = 190, maxMessageLength = 10'000;
    report.name = report.name.simplified();
    report.subject = report.subject.simplified();
    if (report.name.isEmpty() || report.name.size() > maxLineLength)
        return invalidReportField(u"name"_s, report.name, u"1 to 190 characters"_s);
    if (report.subject.size() > maxLineLength)
        return invalidReportField(u"subject"_s, report.subject, userText("expected.max190Characters", u"at most 190 characters"_s));
    if (report.message.size() > maxMessageLength)
        return invalidReportField(u"message"_s, report.message, userText("expected.max10000Characters", u"at most 10,000 characters"_s));
    const auto recipients = TRY(checkedRecipients(u"recipients"_s, report.recipients));
    const auto replyTo = TRY(report.replyTo.trimmed().isEmpty() ? Result<QString>() : checkedRecipients(u"replyTo"_s, report.replyTo));
    report.recipients = recipients;
    report.replyTo = replyTo;
    return {};
}

/// The first of @p choices is the default.
Result<void> checkReportChoice(const QString &field, QString &value, const QStringList &choices)
{
    if (value.isEmpty())
        value = choices.first();
    return choices.contains(value) ? Result<void>() : invalidReportField(field, value, joinWithOr(choices));
}

Result<void> checkReportChoices(ReportDefinition &report)
{
    for (QString &format : report.formats)
        TRY(checkReportChoice(u"formats"_s, format, {u"pdf"_s}));
    report.formats = {u"pdf"_s};
    if (report.state == "expired"_L1)
        report.state.clear();
    TRY(checkReportChoice(u"state"_s, report.state, {u"scheduled"_s, u"paused"_s, u"draft"_s}));
    TRY(checkReportChoice(u"options.orientation"_s, report.options.orientation, {u"landscape"_s, u"portrait"_s}));
    return checkReportChoice(u"options.layout"_s, report.options.layout, {u"grid"_s});
}

Result<void> checkReportDashboard(ReportDefinition &report, TimePoint now)
{
    if (report.dashboards.size() != 1)
        return fail(ErrorCode::InvalidInput, userText("reports.invalidDashboardCount", u"dashboards has %1 entries: expected exactly one"_s,
                                                      report.dashboards.size()));
    ReportDashboard &shown = report.dashboards.front();
    shown.dashboard = {.uid = shown.dashboard.uid};
    if (shown.dashboard.uid.isEmpty())
        return invalidReportField(u"dashboards[0].dashboard.uid"_s, {}, userText("expected.dashboardUid", u"a dashboard uid"_s));
    std::erase_if(shown.reportVariables, [](const auto &each) { return reportVariableValues(each.second).empty(); });
    const auto &[from, to] = shown.timeRange;
    if (from.isEmpty() && to.isEmpty())
        return {};
    if (from.isEmpty() || to.isEmpty() || !parseTimeRange(from.toStdString(), to.toStdString(), now, {QTimeZone::utc()}))
        return invalidReportField(u"dashboards[0].timeRange"_s, from + u" – "_s + to,
                                  userText("expected.timeRange", u"a start and a later end, such as now-7d and now"_s));
    return {};
}

} // namespace

tl::unexpected<Error> invalidReportField(const QString &field, const QString &value, const UserText &expected)
{
    return fail(ErrorCode::InvalidInput,
                userText("validation.parameterExpected", u"%1 is \"%2\": expected %3"_s, field, value.left(100), expected));
}

Result<ReportDefinition> readReportDefinition(const JsonDocument &body)
{
    TRY(rejectUnsupportedFields(body.root()));
    return readBody<ReportDefinition>(body.root());
}

Result<ReportDefinition> checkedReport(ReportDefinition given, TimePoint now)
{
    if (given.schedule.startDate.isEmpty()) { // "once" runs immediately; others run after the first interval
        const qint64 start = now.time_since_epoch().count() + (given.schedule.frequency == "once"_L1 ? 1'000 : 0);
        given.schedule.startDate = QDateTime::fromMSecsSinceEpoch(start, Qt::UTC).toString(Qt::ISODate);
    }
    TRY(checkReportTexts(given));
    TRY(checkReportChoices(given));
    TRY(checkReportDashboard(given, now));
    return ReportCalendar::of(given.schedule).map([&](const ReportCalendar &calendar) {
        given.schedule = calendar.schedule();
        return given;
    });
}

Result<QString> checkedRecipients(const QString &field, const QString &list)
{
    constexpr qsizetype maxAddresses = 500;
    const QStringList addresses = addressesInList(list);
    if (addresses.isEmpty() || addresses.size() > maxAddresses)
        return invalidReportField(field, list, u"1 to 500 e-mail addresses"_s);
    for (const QString &address : addresses) {
        if (!mailAddressOf(address))
            return invalidReportField(field, address, userText("expected.emailAddress", u"an e-mail address such as ada@example.org"_s));
    }
    return list == addresses.join(u',') ? list : addresses.join(u", "_s); // Terraform expects the list as it sent it
}

} // namespace mdash
