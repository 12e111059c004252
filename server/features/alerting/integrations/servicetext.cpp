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

std::string truncateMessage(std::string_view text, std::string_view type)
{
    constexpr std::pair<std::string_view, qsizetype> lengths[] = {
        {"discord", 2'000}, {"opsgenie", 15'000}, {"pushover", 1'024}, {"slack", 8'000}, {"victorops", 20'480}};
    // These limit the whole request: Google Chat to 32,000 bytes, and Teams to 28 KB in UTF-16.
    constexpr std::pair<std::string_view, std::size_t> sizes[] = {{"googlechat", 26'000}, {"teams", 11'000}};
    for (const auto &[service, limit] : lengths) {
        if (service == type)
            return truncateToLength(text, limit);
    }
    for (const auto &[service, limit] : sizes) {
        if (service == type)
            return truncateToBytes(text, limit);
    }
    return std::string(text);
}

std::vector<std::string> commaSeparated(std::string_view text)
{
    std::vector<std::string> parts;
    for (const QByteArray &part : bytesOfText(text).split(',')) {
        if (!part.trimmed().isEmpty())
            parts.push_back(part.trimmed().toStdString());
    }
    return parts;
}

} // namespace mdash
