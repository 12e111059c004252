#include "base/urlorigin.h"

#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string originOfUrl(std::string_view url)
{
    static const QRegularExpression start(
        uR"(^\s*([a-zA-Z][a-zA-Z0-9+.-]*://)?(?:[^/?#]*@)?((?:[\p{L}\p{N}._-]+|\[[0-9a-fA-F:.]+\])(?::\d{1,5})?)(?:[/?#]|\s*$))"_s);
    const QRegularExpressionMatch match = start.match(fromUtf8(url));
    const QString scheme = match.captured(1), host = match.captured(2);
    if (scheme.isEmpty() && !host.contains(u'.') && !host.contains(u':')) // a single word may be a key in the wrong field
        return {};
    return (scheme + host).toStdString();
}

std::string withOnlyOrigin(std::string_view url, std::string_view mask)
{
    const std::string origin = originOfUrl(url);
    if (url == origin || url == origin + '/')
        return std::string(url);
    return origin.empty() ? std::string(mask) : origin + '/' + std::string(mask);
}

} // namespace mdash
