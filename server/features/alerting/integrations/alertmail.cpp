#include "features/alerting/integrations/alertmail.h"

#include "base/utf8.h"
#include "platform/work/continuation.h"

#include <QDeadlineTimer>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

QString mailRow(const QString &name, const QString &value)
{
    return u"<tr><td style=\"color:#666;padding-right:1em\">"_s + name.toHtmlEscaped() + u"</td><td>"_s + value.toHtmlEscaped() +
           u"</td></tr>\n"_s;
}

QString mailLink(const QString &text, const JsonValue &url)
{
    return isWebAddress(url.string()) ? u"<a href=\""_s + url.text().toHtmlEscaped() + u"\">"_s + text + u"</a> "_s : QString();
}

QString mailParagraph(std::string_view text)
{
    return text.empty() ? QString() : u"<p>"_s + fromUtf8(text).toHtmlEscaped().replace(u'\n', "<br>\n"_L1) + u"</p>\n"_s;
}

QString alertHtml(const JsonValue &alert)
{
    const bool isFiring = alert["status"].string() == "firing";
    QString html = u"<h2 style=\"font-size:18px;color:%1\">%2: %3</h2>\n<table>\n"_s.arg(
        isFiring ? u"#c4162a"_s : u"#1a7f4b"_s, isFiring ? u"Firing"_s : u"Resolved"_s,
        alert["labels"]["alertname"].text().toHtmlEscaped());
    for (const char *member : {"annotations", "labels"}) {
        for (const auto &[name, value] : alert[member].members())
            html += mailRow(fromUtf8(name), value.text());
    }
    if (alert["values"]["prometheus_math"].exists()) // a step that the import of a Prometheus rule adds
        html += mailRow(u"Value"_s, fromUtf8(alert["values"]["query"].json()));
    else if (!alert["valueString"].string().empty())
        html += mailRow(u"Value"_s, alert["valueString"].text());
    html += mailRow(u"Since"_s, alert["startsAt"].text()) + u"</table>\n<p>"_s;
    html += mailLink(u"Rule"_s, alert["generatorURL"]) + mailLink(u"Dashboard"_s, alert["dashboardURL"]) +
            mailLink(u"Panel"_s, alert["panelURL"]);
    return html + (isFiring ? mailLink(u"Silence"_s, alert["silenceURL"]) : QString()) + u"</p>\n"_s;
}

QString alertMailHtml(const OutgoingMessage &message)
{
    if (QString own = fromUtf8(message.rendered("html")); !own.isEmpty()) {
        const qsizetype body = own.indexOf("<body"_L1, 0, Qt::CaseInsensitive);
        return own.insert(body < 0 ? 0 : own.indexOf(u'>', body) + 1, mailParagraph(message.notes()));
    }
    QString html = u"<!doctype html>\n<html lang=\"en\">\n<head><meta charset=\"utf-8\"><title>"_s +
                   fromUtf8(message.title()).toHtmlEscaped() +
                   u"</title></head>\n<body style=\"font:16px/1.5 sans-serif;max-width:44em\">\n"_s;
    if (message.settings.text("message") == defaultMessageTemplate) {
        html += mailParagraph(message.notes());
        for (const JsonValue &alert : message.payload()["alerts"].elements())
            html += alertHtml(alert);
    } else {
        html += mailParagraph(message.text());
    }
    if (!message.picture.empty())
        html += u"<p><img src=\"cid:panel.png\" alt=\"The panel of the rule\" style=\"max-width:100%\"></p>\n"_s;
    return html + u"</body>\n</html>\n"_s;
}

/// Of `Ada <ada@example.org>` the address alone.
QStringList mailAddresses(const IntegrationSettings &settings)
{
    static const QRegularExpression separators(u"[,;\\s<>]+"_s), name(u"(?:^|(?<=[,;\\n]))[^,;@<\\n]*<"_s);
    QStringList addresses = fromUtf8(settings.text("addresses")).remove(name).split(separators, Qt::SkipEmptyParts);
    addresses.removeDuplicates();
    return addresses;
}

/// The mails of one try. Each is handed to the mailer when the one before has been judged.
struct MailSeries
{
    Mailer &mailer;
    Mail mail;
    QStringList waiting, reached; // addresses
    bool isForAll = true, isSentOnce = false;
    std::function<bool()> mayBegin;
    std::function<void(SendOutcome)> done;
    std::optional<bool> permission; // what mayBegin has said
    QString refusal; // of an address, for good
    QDeadlineTimer lastStart{std::chrono::seconds(15)}; // so that the series ends within the lease of its message

    void end(DeliveryResult result, const QString &detail) const
    {
        // Those who have it must hear when it resolves, also if a newer message takes the place of this one.
        if (result == DeliveryResult::NotDelivered && !reached.isEmpty() && !isSentOnce)
            result = DeliveryResult::Unsure;
        done(
            {{.result = result, .detail = detail}, result == DeliveryResult::Delivered ? std::string() : reached.join(u' ').toStdString()});
    }
};

void sendNextMail(const std::shared_ptr<MailSeries> &series)
{
    using enum DeliveryResult;
    if (series->waiting.isEmpty())
        return series->end(series->reached.isEmpty() ? Rejected : Delivered, series->refusal);
    if (series->lastStart.hasExpired() && !series->reached.isEmpty())
        return series->end(NotDelivered, u"the mail server is slow: the other addresses follow"_s);
    Mail mail = series->mail;
    mail.to.address = series->waiting.takeFirst();
    while (series->isForAll && !series->waiting.isEmpty())
        mail.others.push_back({series->waiting.takeFirst(), {}});
    const auto mayBegin = [series] {
        if (!series->permission)
            series->permission = series->mayBegin();
        return *series->permission;
    };
    whenFinished(series->mailer.send(mail, mayBegin), [series, address = mail.to.address](const Result<void> &sent) {
        if (sent)
            series->reached.append(address);
        else if (const ErrorCode code = sent.error().code; code == ErrorCode::Timeout || code == ErrorCode::Unavailable)
            return series->end(code == ErrorCode::Timeout ? Unsure : NotDelivered, sent.error().detail);
        else
            series->refusal = (series->isForAll ? QString() : address + u": "_s) + sent.error().detail;
        sendNextMail(series);
    });
}

} // namespace

QString whyMailFails(const IntegrationSettings &settings, bool hasMailServer)
{
    const QStringList addresses = mailAddresses(settings);
    if (addresses == QStringList{u"example@email.com"_s})
        return u"the contact point still has its placeholder address: set a real one"_s;
    if (!hasMailServer)
        return u"no e-mail can be sent: set up [smtp] in the configuration"_s;
    for (const QString &address : addresses) {
        if (const auto checked = mailAddressOf(address); !checked)
            return checked.error().detail;
    }
    return addresses.isEmpty() ? u"addresses: expected at least one e-mail address"_s : QString();
}

void sendAlertMails(Mailer &mailer, const OutgoingMessage &message, std::function<bool()> mayBegin, std::function<void(SendOutcome)> done)
{
    MailSeries series{.mailer = mailer,
                      .mail = {.subject = fromUtf8(message.title()).simplified(),
                               .text = fromUtf8(message.text()) + u'\n',
                               .html = alertMailHtml(message),
                               .id = fromUtf8(message.claim.nkey),
                               .picture = message.picture},
                      .waiting = mailAddresses(message.settings),
                      .reached = fromUtf8(message.receipt).split(u' ', Qt::SkipEmptyParts),
                      .isForAll = message.settings.isOn("singleEmail"),
                      .isSentOnce = message.claim.isSentOnce,
                      .mayBegin = std::move(mayBegin),
                      .done = std::move(done)};
    series.waiting.removeIf([&](const QString &address) { return series.reached.contains(address); });
    sendNextMail(std::make_shared<MailSeries>(std::move(series)));
}

} // namespace mdash
