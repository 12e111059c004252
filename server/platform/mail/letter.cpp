#include "platform/mail/letter.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Mail letter(const MailAddress &to, const QString &subject, const std::vector<Paragraph> &paragraphs, const QString &language)
{
    QString text, html;
    for (const Paragraph &paragraph : paragraphs) {
        const QString shown = paragraph.text.toHtmlEscaped().replace(u'\n', "<br>"_L1);
        if (paragraph.link.isEmpty()) {
            text += paragraph.text + u"\n\n"_s;
            html += u"<p>"_s + shown + u"</p>\n"_s;
        } else {
            text += paragraph.text + u":\n"_s + paragraph.link + u"\n\n"_s;
            html += u"<p><a href=\""_s + paragraph.link.toHtmlEscaped() + u"\">"_s + shown + u"</a></p>\n"_s;
        }
    }
    const QString head = u"<!doctype html>\n<html lang=\"%1\">\n<head><meta charset=\"utf-8\"><title>%2</title></head>\n"_s.arg(
        language, subject.toHtmlEscaped());
    return {to, subject, text, head + u"<body style=\"font:16px/1.5 sans-serif;max-width:36em\">\n"_s + html + u"</body>\n</html>\n"_s, {}};
}

} // namespace mdash
