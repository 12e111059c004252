#include "features/reports/reportmail.h"

#include "base/timezone.h"
#include "base/utf8.h"
#include "platform/mail/letter.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString reportDashboardUrl(const StoredReport &report, const QUrl &rootUrl)
{
    const ReportDashboard &shown = report.shown();
    const auto encoded = [](const QString &text) { return QString::fromLatin1(QUrl::toPercentEncoding(text)); };
    QString url =
        rootUrl.toString(QUrl::FullyEncoded) + u"d/"_s + encoded(shown.dashboard.uid) + u"?orgId="_s + QString::number(report.orgId.value);
    if (!shown.timeRange.from.isEmpty())
        url += u"&from="_s + encoded(shown.timeRange.from) + u"&to="_s + encoded(shown.timeRange.to);
    for (const auto &[name, variable] : shown.reportVariables) {
        for (const std::string &value : reportVariableValues(variable))
            url += u"&var-"_s + encoded(fromUtf8(name)) + u'=' + encoded(fromUtf8(value));
    }
    return url;
}

} // namespace

Mail reportMail(const StoredReport &report, const ClaimedNotification &run, const QUrl &rootUrl, const Language &language,
                const FailedPanels &failed)
{
    static const QRegularExpression notInFileNames(uR"([^\p{L}\p{N} _.-]+)"_s);
    constexpr qsizetype maxFileNameLength = 60;
    const ReportDefinition &definition = report.definition;
    const QTimeZone zone = parseDashboardZone(definition.schedule.timeZone.toStdString()).value_or(QTimeZone::utc());
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(run.seq, zone);
    std::vector<Paragraph> paragraphs;
    QString subject = definition.subject.isEmpty() ? definition.name : definition.subject;
    if (!failed.isEmpty()) {
        subject = language.translate("Mail", "[Incomplete] %1").arg(subject);
        paragraphs.push_back(
            {language.translate("Mail", "This report is incomplete. Data could not be loaded for: %1.").arg(failed.shortList())});
    }
    if (!definition.message.trimmed().isEmpty())
        paragraphs.push_back({definition.message.trimmed()});
    paragraphs.push_back({language.translate("Mail", "The report \"%1\" of %2 (%3) is attached as a PDF.")
                              .arg(definition.name, time.toString(u"yyyy-MM-dd HH:mm"), definition.schedule.timeZone)});
    if (definition.enableDashboardUrl)
        paragraphs.push_back({language.translate("Mail", "Open the dashboard"), reportDashboardUrl(report, rootUrl)});
    Mail mail = letter({}, subject, paragraphs, language.tag());
    mail.id = fromUtf8(run.idempotencyKey);
    mail.replyTo = addressesInList(definition.replyTo);
    const QString fileName =
        definition.name.left(maxFileNameLength).replace(notInFileNames, u" "_s) + u' ' + time.date().toString(Qt::ISODate);
    mail.document.fileName = fileName.simplified() + u".pdf"_s;
    return mail;
}

DeliveryReport reportMailOutcome(const QStringList &addresses, const ReceiverResults &results, QStringList &reached)
{
    QStringList rejected, problems, reasons;
    bool isAmbiguous = false, isRetryable = false;
    for (std::size_t i = 0; const QString &address : addresses) {
        const Result<void> &sent = results.at(i++);
        (sent ? reached : rejected).append(address);
        if (sent)
            continue;
        isAmbiguous = isAmbiguous || sent.error().code == ErrorCode::Timeout;
        isRetryable = isRetryable || sent.error().code == ErrorCode::Unavailable;
        problems.append(sent.error().detail);
        reasons.append(sent.error().reason);
    }
    constexpr qsizetype maxReasons = 5;
    problems.removeDuplicates();
    reasons.removeDuplicates();
    DeliveryReport report{.result = isAmbiguous         ? DeliveryResult::Ambiguous
                                    : isRetryable       ? DeliveryResult::NotDelivered
                                    : reached.isEmpty() ? DeliveryResult::Rejected
                                                        : DeliveryResult::Delivered,
                          .detail = problems.join("; "_L1)};
    report.reason = reasons.mid(0, maxReasons).join("; "_L1);
    if (!reached.isEmpty() && !rejected.isEmpty())
        report.detail = userText("reports.notSentTo", u"Not sent to %1: %2"_s, rejected.join(u", "_s), report.detail);
    return report;
}

} // namespace mdash
