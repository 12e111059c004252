#include "features/alerting/integrations/telegramtext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

qsizetype telegramLength(QString text, std::string_view mode)
{
    static const QRegularExpression tag(u"</?[a-zA-Z][^<>]*+>"_s), entity(uR"(&#?\w++;)"_s), escape(uR"(\\[[:punct:]])"_s),
        link(uR"(\[([^\[\]]*+)\]\([^()]*+\))"_s), marker(u"[*_`]"_s), markerOfV2(u"[*_`~|>]"_s);
    if (mode == "HTML")
        text.remove(tag).replace(entity, u"x"_s);
    else if (mode != "None")
        text.replace(escape, u"x"_s).replace(link, u"\\1"_s).remove(mode == "Markdown" ? marker : markerOfV2);
    return text.size();
}

QString truncateTelegramHtml(const QString &html)
{
    static const QRegularExpression token(uR"(<(?<slash>/?)(?<tag>[a-zA-Z][\w-]*+)[^<>]*+>|(?<entity>&#?\w++;)|[\s\S])"_s);
    if (telegramLength(html, "HTML") <= maxTelegramTextLength)
        return html;
    QStringList closingTags;
    qsizetype length = 1; // the ellipsis
    for (const QRegularExpressionMatch &match : token.globalMatch(html)) {
        if (!match.hasCaptured(u"tag"))
            length += match.hasCaptured(u"entity") ? 1 : match.capturedLength();
        else if (match.capturedLength(u"slash") == 0)
            closingTags.prepend(u"</%1>"_s.arg(match.captured(u"tag")));
        else if (!closingTags.isEmpty())
            closingTags.removeFirst();
        if (length > maxTelegramTextLength)
            return html.left(match.capturedStart()) + u'…' + closingTags.join(QString());
    }
    return html;
}

} // namespace mdash
