#include "features/alerting/integrations/servicetext.h"

#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

std::string withBackslashes(std::string_view text, std::string_view special)
{
    std::string out;
    for (const char c : text) {
        if (special.find(c) != std::string_view::npos)
            out += '\\';
        out += c;
    }
    return out;
}

QByteArray bytesOfText(std::string_view text)
{
    return {text.data(), std::ssize(text)};
}

} // namespace

std::string escapedAngles(std::string_view text)
{
    return bytesOfText(text).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").toStdString();
}

std::string escapedLinks(std::string_view text)
{
    return bytesOfText(text).replace("](", "]\\(").toStdString();
}

std::string escapedForChat(std::string_view text)
{
    static const QRegularExpression mention(uR"(((?<![\w/])@|<)(?=[\w!]))"_s);
    return fromUtf8(escapedLinks(text)).replace(mention, u"\\1\u200b"_s).toStdString();
}

std::string escapedForTeams(std::string_view text)
{
    static const QRegularExpression singleBreak(uR"((?<!\n)\n(?!\n| *(?:[-*]|\d+\.) ))"_s);
    return fromUtf8(escapedLinks(text)).replace(singleBreak, u"\n\n"_s).toStdString();
}

std::string escapedMarkdown(std::string_view text)
{
    return withBackslashes(text, "_*`[");
}

std::string escapedMarkdownV2(std::string_view text)
{
    return withBackslashes(text, "\\_*[]()~`>#+-=|{}.!");
}

QString withoutMarkup(QString text, bool isHtml)
{
    static const QRegularExpression escape(uR"(\\([[:punct:]]))"_s), tag(u"</?[a-zA-Z][^<>]*>"_s),
        link(uR"(<a href=["']([^"'<>]*)["']>([^<]*)</a>)"_s);
    if (!isHtml)
        return text.replace(escape, u"\\1"_s);
    text.replace(link, u"\\2 \\1"_s).remove(tag).replace("&lt;"_L1, "<"_L1).replace("&gt;"_L1, ">"_L1).replace("&#39;"_L1, "'"_L1);
    return text.replace("&#34;"_L1, "\""_L1).replace("&quot;"_L1, "\""_L1).replace("&amp;"_L1, "&"_L1);
}

std::string truncateToLength(std::string_view text, qsizetype limit)
{
    QString cut = fromUtf8(text);
    if (cut.size() <= limit)
        return std::string(text);
    cut.truncate(cut[limit - 1].isLowSurrogate() ? limit - 2 : limit - 1);
    return cut.toStdString() + "…";
}

std::string truncateToBytes(std::string_view text, std::size_t limit)
{
    constexpr std::string_view ellipsis = "…";
    std::size_t bytes = ellipsis.size(), character = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const auto byte = static_cast<unsigned char>(text[at]);
        if ((byte & 0xc0u) != 0x80u)
            character = at;
        bytes += byte == '"' || byte == '\\' || byte == '\n' ? 2 : byte < ' ' ? 6 : 1;
        if (bytes > limit)
            return std::string(text.substr(0, character)).append(ellipsis);
    }
    return std::string(text);
}

std::string truncateMessage(std::string_view text, const IntegrationType &type)
{
    if (type.maxLength > 0)
        return truncateToLength(text, type.maxLength);
    return type.maxBytes > 0 ? truncateToBytes(text, type.maxBytes) : std::string(text);
}

} // namespace mdash
