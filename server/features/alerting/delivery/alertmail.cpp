#include "features/alerting/delivery/alertmail.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString row(const QString &name, const QString &value)
{
    return u"<tr><td style=\"color:#666;padding-right:1em\">"_s + name.toHtmlEscaped() + u"</td><td>"_s + value.toHtmlEscaped() +
           u"</td></tr>\n"_s;
}

QString link(const QString &text, const JsonValue &url)
{
    return url.string().empty() ? QString() : u"<a href=\""_s + url.text().toHtmlEscaped() + u"\">"_s + text + u"</a> "_s;
}

QString alertHtml(const JsonValue &alert)
{
    const bool isFiring = alert["status"].string() == "firing";
    QString html = u"<h2 style=\"font-size:18px;color:%1\">%2: %3</h2>\n<table>\n"_s.arg(
        isFiring ? u"#c4162a"_s : u"#1a7f4b"_s, isFiring ? u"Firing"_s : u"Resolved"_s,
        alert["labels"]["alertname"].text().toHtmlEscaped());
    for (const char *member : {"annotations", "labels"}) {
        for (const auto &[name, value] : alert[member].members())
            html += row(QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())), value.text());
    }
    if (!alert["valueString"].string().empty())
        html += row(u"Value"_s, alert["valueString"].text());
    html += row(u"Since"_s, alert["startsAt"].text()) + u"</table>\n<p>"_s;
    html += link(u"Rule"_s, alert["generatorURL"]) + link(u"Dashboard"_s, alert["dashboardURL"]) + link(u"Panel"_s, alert["panelURL"]);
    return html + (isFiring ? link(u"Silence"_s, alert["silenceURL"]) : QString()) + u"</p>\n"_s;
}

} // namespace

QStringList mailAddresses(const Integration &integration)
{
    static const QRegularExpression separators(u"[,;\\s]+"_s);
    const auto settings = JsonDocument::parse(integration.settings);
    QStringList addresses = settings ? settings->root()["addresses"].text().split(separators, Qt::SkipEmptyParts) : QStringList();
    for (QString &each : addresses)
        each.remove(u'<').remove(u'>');
    return addresses;
}

Result<Mail> alertMail(const ClaimedMessage &message, const Integration &integration)
{
    const QStringList addresses = mailAddresses(integration);
    const auto payload = JsonDocument::parse(message.payload);
    if (addresses.isEmpty())
        return fail(ErrorCode::InvalidInput, u"addresses: expected at least one e-mail address"_s);
    if (!payload)
        return tl::unexpected(payload.error());
    const JsonValue root = payload->root();
    Mail mail{.to = {addresses.front(), {}},
              .subject = root["title"].text(),
              .text = root["message"].text() + u'\n',
              .html = {},
              .id = QString::fromStdString(message.nkey)};
    for (qsizetype i = 1; i < addresses.size(); ++i)
        mail.others.push_back({addresses[i], {}});
    mail.html = u"<!doctype html>\n<html lang=\"en\">\n<head><meta charset=\"utf-8\"><title>"_s + mail.subject.toHtmlEscaped() +
                u"</title></head>\n<body style=\"font:16px/1.5 sans-serif;max-width:44em\">\n"_s;
    for (const JsonValue &alert : root["alerts"].elements())
        mail.html += alertHtml(alert);
    mail.html += u"</body>\n</html>\n"_s;
    return mail;
}

DeliveryReport mailReport(const Result<void> &sent)
{
    using enum DeliveryResult;
    if (sent)
        return {.result = Delivered};
    const ErrorCode code = sent.error().code;
    return {.result = code == ErrorCode::Timeout       ? Unsure
                      : code == ErrorCode::Unavailable ? NotDelivered
                                                       : Rejected,
            .detail = sent.error().detail};
}

} // namespace mdash
