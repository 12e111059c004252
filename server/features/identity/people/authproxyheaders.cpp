#include "features/identity/people/authproxyheaders.h"

#include "platform/config/settings.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::vector<std::string> authProxyHeaderNames(const Settings &settings)
{
    const QString section = u"auth.proxy"_s;
    if (!settings.boolean(section, u"enabled"_s))
        return {};
    std::vector<std::string> headers{settings.text(section, u"header_name"_s).toLower().toStdString()};
    static const QRegularExpression nameAfterField(uR"(:\s*([^\s,"]+))"_s); // in a plain list or a JSON array
    for (const QRegularExpressionMatch &match : nameAfterField.globalMatch(settings.text(section, u"headers"_s)))
        headers.push_back(match.captured(1).toLower().toStdString());
    return headers;
}

std::vector<std::string> signInHeaderNames(const Settings &settings)
{
    std::vector<std::string> headers = authProxyHeaderNames(settings);
    if (settings.boolean(u"auth.jwt"_s, u"enabled"_s))
        headers.push_back(settings.text(u"auth.jwt"_s, u"header_name"_s).toLower().toStdString());
    return headers;
}

} // namespace mdash
