#include "features/alerting/integrations/alertmailbody.h"

#include "base/utf8.h"
#include "features/alerting/integrations/mailalert.h"
#include "features/alerting/integrations/notificationtexts.h"

using namespace Qt::StringLiterals;

// Mail clients drop style sheets and do not support custom properties, so styles are inline and repeat the light theme's colours.
namespace mdash {
namespace {

/// Further alerts get one line each, because Gmail truncates a message at about 100 kB.
constexpr std::size_t maxAlertCards = 10;

QString mailEscaped(const QString &text)
{
    return text.toHtmlEscaped().replace(u'\n', "<br>\n"_L1);
}

QString mailParagraph(const QString &text, const QString &style = {})
{
    return text.isEmpty() ? QString() : u"<p style=\"margin:0 0 12px;%1\">%2</p>\n"_s.arg(style, mailEscaped(text));
}

QString mailStateColour(bool isFiring)
{
    return isFiring ? u"#B3261E"_s : u"#17693A"_s;
}

QString mailCard(bool isFiring, const QString &content)
{
    return u"<div style=\"margin:0 0 12px;padding:16px;background:#FFFFFF;border:1px solid #C8D2D0;border-top:4px solid %1;"
           "border-radius:8px\">\n%2</div>\n"_s.arg(mailStateColour(isFiring), content);
}

/// The first button is the primary one. All are large enough for touch screens.
QString mailButtons(const MailAlert::Pairs &actions)
{
    QString html;
    for (const auto &[caption, url] : actions) {
        html += u"<a href=\"%1\" style=\"display:inline-block;margin:0 4px 8px 0;padding:10px 14px;border:1px solid #0B6A75;"
                "border-radius:6px;font-weight:600;text-decoration:none;%2\">%3</a>\n"_s.arg(
                    url.toHtmlEscaped(), html.isEmpty() ? u"background:#0B6A75;color:#FFFFFF"_s : u"color:#0B6A75"_s, caption);
    }
    return html.isEmpty() ? html : u"<div style=\"margin:0 0 4px\">\n"_s + html + u"</div>\n"_s;
}

QString mailLinks(const MailAlert::Pairs &links)
{
    QStringList parts;
    for (const auto &[caption, url] : links)
        parts.append(u"<a href=\"%1\" style=\"color:#0B6A75\">%2</a>"_s.arg(url.toHtmlEscaped(), caption));
    return parts.isEmpty() ? QString() : u"<p style=\"margin:0 0 12px\">"_s + parts.join(u" &nbsp;·&nbsp; "_s) + u"</p>\n"_s;
}

QString mailTable(const QString &heading, const MailAlert::Pairs &rows)
{
    if (rows.empty())
        return {};
    const bool isDetail = !heading.isEmpty();
    QString html =
        isDetail ? u"<h3 style=\"margin:0 0 4px;padding-top:10px;border-top:1px solid #E4EBEA;font-size:14px\">%1</h3>\n"_s.arg(heading)
                 : QString();
    html += u"<table style=\"width:100%;margin:0 0 12px;border-collapse:collapse;table-layout:fixed;font-size:"_s +
            (isDetail ? u"14px\">\n"_s : u"16px\">\n"_s);
    for (const auto &[name, value] : rows) {
        html += u"<tr valign=\"top\"><td style=\"width:%1;padding:2px 8px 2px 0;color:#566563\">%2</td>"
                "<td style=\"padding:2px 0\">%3</td></tr>\n"_s.arg(isDetail ? u"36%"_s : u"76px"_s, mailEscaped(name), mailEscaped(value));
    }
    return html + u"</table>\n"_s;
}

QString mailStateLine(const MailAlert &alert)
{
    return alert.state + (alert.name.isEmpty() ? QString() : u": "_s + alert.name);
}

QString mailAlertCard(const MailAlert &alert, const QString &image)
{
    const QString heading = u"<h2 style=\"margin:0 0 12px;font-size:20px;line-height:1.3\">%1</h2>\n"_s.arg(
        mailEscaped(alert.summary.isEmpty() ? alert.name : alert.summary));
    const QString state = mailParagraph(alert.summary.isEmpty() ? mailStateLine({.isFiring = alert.isFiring}) : mailStateLine(alert),
                                        u"margin-bottom:4px;font-weight:600;color:"_s + mailStateColour(alert.isFiring));
    return mailCard(alert.isFiring, state + heading + mailParagraph(alert.description) + mailTable({}, alert.facts) +
                                        mailButtons(alert.actions) + mailLinks(alert.links) + image + mailTable(u"Labels"_s, alert.labels) +
                                        mailTable(u"Annotations"_s, alert.annotations));
}

QString mailAlertLine(const MailAlert &alert)
{
    QStringList labels;
    for (const auto &[name, value] : alert.labels)
        labels.append(name + u'=' + value);
    return mailStateLine(alert) + (alert.summary.isEmpty() ? QString() : u" – "_s + alert.summary) + u" ("_s + labels.join(", "_L1) + u')';
}

/// `2 firing, 1 resolved`. Empty for a single alert, which shows its own status.
QString mailCounts(const OutgoingNotification &message, const std::vector<MailAlert> &alerts)
{
    const auto firing = std::ranges::count(alerts, true, &MailAlert::isFiring);
    const auto resolved = std::ranges::count(alerts, u"Resolved"_s, &MailAlert::state);
    const QString omitted = fromUtf8(message.payload()["truncatedAlerts"].json());
    QStringList parts;
    if (firing > 0)
        parts.append(userText("integrations.firingCount", u"%1 firing"_s, firing));
    if (firing < std::ssize(alerts))
        parts.append((firing + resolved == std::ssize(alerts) ? u"%1 resolved"_s : u"%1 ended"_s).arg(std::ssize(alerts) - firing));
    if (omitted.toLongLong() > 0)
        parts.append(userText("integrations.moreNotListed", u"%1 more not listed"_s, omitted));
    return alerts.size() == 1 && parts.size() == 1 ? QString() : parts.join(", "_L1);
}

QString mailImage(const OutgoingNotification &message)
{
    return message.image.empty() ? QString()
                                 : u"<p style=\"margin:0 0 12px\"><img src=\"cid:panel.png\" alt=\"The panel of the rule\" "
                                   "width=\"560\" style=\"width:100%;height:auto\"></p>\n"_s;
}

QString mailAlertCards(const OutgoingNotification &message, const std::vector<MailAlert> &alerts)
{
    QString html = mailParagraph(fromUtf8(message.notes()), u"padding:12px;border-radius:8px;background:#FFF3D6"_s) +
                   mailParagraph(mailCounts(message, alerts), u"font-size:18px;font-weight:600"_s);
    QString image = mailImage(message), others;
    const std::vector<JsonValue> sent = message.payload()["alerts"].elements();
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        if (i < maxAlertCards) // the image belongs to the first alert that has one
            html += mailAlertCard(alerts[i], sent[i]["imageURL"].isString() ? std::exchange(image, {}) : QString());
        else
            others += u"<li>"_s + mailEscaped(mailAlertLine(alerts[i])) + u"</li>\n"_s;
    }
    if (!others.isEmpty())
        html += mailCard(message.isFiring(), u"<ul style=\"margin:0;padding-left:20px;font-size:14px\">\n"_s + others + u"</ul>\n"_s);
    return html + image;
}

bool hasOwnMailMessage(const OutgoingNotification &message)
{
    return message.settings.text("message") != defaultMessageTemplate;
}

QString mailTextLines(const MailAlert::Pairs &pairs, const QString &heading = {})
{
    QString text = heading.isEmpty() ? QString() : heading + u'\n';
    for (const auto &[name, value] : pairs)
        text += heading.isEmpty() ? u"%1: %2\n"_s.arg(name, value) : u"  %1 = %2\n"_s.arg(name, value);
    return pairs.empty() ? QString() : text + u'\n';
}

QString mailTextParagraph(const QString &text)
{
    return text.isEmpty() ? text : text + u"\n\n"_s;
}

} // namespace

QString alertMailHtml(const OutgoingNotification &message)
{
    if (QString own = fromUtf8(message.rendered("html")); !own.isEmpty()) {
        const qsizetype body = own.indexOf("<body"_L1, 0, Qt::CaseInsensitive);
        return own.insert(body < 0 ? 0 : own.indexOf(u'>', body) + 1, mailParagraph(fromUtf8(message.notes())));
    }
    const std::vector<MailAlert> alerts = toMailAlerts(message);
    const QString actions = alerts.size() == 1 ? mailButtons(alerts.front().actions) + mailLinks(alerts.front().links) : QString();
    const QString content = hasOwnMailMessage(message)
                                ? mailCard(message.isFiring(), mailParagraph(fromUtf8(message.text())) + actions + mailImage(message))
                                : mailAlertCards(message, alerts);
    MailAlert::Pairs footer;
    if (const QString url = activeAlertsUrl(message); isHttpUrl(url.toStdString()))
        footer.emplace_back(userText("integrations.allActiveAlerts", u"All active alerts"_s), url);
    return u"<!doctype html>\n<html lang=\"en\">\n<head><meta charset=\"utf-8\">"
           "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>"_s +
           fromUtf8(message.title()).toHtmlEscaped() +
           u"</title></head>\n<body style=\"margin:0;padding:12px;background:#EBF0EF;color:#13201F\">\n"
           "<div style=\"max-width:600px;margin:0 auto;font:16px/1.45 -apple-system,'Segoe UI',Roboto,Arial,sans-serif;"
           "overflow-wrap:anywhere\">\n"_s +
           content + mailLinks(footer) + u"</div>\n</body>\n</html>\n"_s;
}

QString alertMailText(const OutgoingNotification &message)
{
    if (hasOwnMailMessage(message) || !message.rendered(redefinedMessageMark).empty())
        return fromUtf8(message.text()) + u'\n';
    const std::vector<MailAlert> alerts = toMailAlerts(message);
    QStringList sections;
    for (const MailAlert &alert : alerts) {
        sections.append(mailStateLine(alert) + u'\n' + (alert.summary.isEmpty() ? u"\n"_s : mailTextParagraph(alert.summary)) +
                        mailTextParagraph(alert.description) + mailTextLines(alert.facts) + mailTextLines(alert.labels, u"Labels"_s) +
                        mailTextLines(alert.annotations, u"Annotations"_s) + mailTextLines(alert.actions) + mailTextLines(alert.links));
    }
    return mailTextParagraph(fromUtf8(message.notes())) + mailTextParagraph(mailCounts(message, alerts)) + sections.join("----\n\n"_L1) +
           u"All active alerts: "_s + activeAlertsUrl(message) + u'\n';
}

} // namespace mdash
