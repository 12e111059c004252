#include "platform/net/urlscope.h"

#include "base/asciitext.h"
#include "platform/net/curlurl.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string originOfUrl(const std::string &url)
{
    const CurlUrl parsed(url);
    return parsed.isHttp() ? parsed.scheme() + "://" + lowered(parsed.host()) + ':' + std::to_string(parsed.port()) : std::string();
}

bool isWithinUrls(const std::string &url, const std::vector<std::string> &bases)
{
    static const QRegularExpression parentSegment(uR"([/\\]\.\.($|[/\\;\0]))"_s);
    const std::string origin = originOfUrl(url), path = CurlUrl(url, CURLU_PATH_AS_IS).path();
    const QByteArray decodedTwice = QByteArray::fromPercentEncoding(QByteArray::fromPercentEncoding(QByteArray::fromStdString(path)));
    if (origin.empty() || QString::fromLatin1(decodedTwice).contains(parentSegment) || (path + '/').find("/../") != std::string::npos)
        return false;
    return std::ranges::any_of(bases, [&](const std::string &base) {
        const std::string prefix = CurlUrl(base).path();
        return originOfUrl(base) == origin && (path + '/').starts_with(prefix.ends_with('/') ? prefix : prefix + '/');
    });
}

} // namespace mdash
