#include "features/identity/people/authproxyheaders.h"

#include "platform/config/settings.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QStringList authProxyFields()
{
    return {u"Name"_s, u"Email"_s, u"Login"_s, u"Role"_s, u"Groups"_s};
}

std::vector<std::string> authProxyHeaderNames(const Settings &settings)
{
    const QString section = u"auth.proxy"_s;
    if (!settings.boolean(section, u"enabled"_s))
        return {};
    std::vector<std::string> headers{settings.text(section, u"header_name"_s).toLower().toStdString()};
    // In a plain list or a JSON array.
    static const QRegularExpression nameAfterField(uR"re(\b(?:%1)"?:[\s"]*([^\s,"]+))re"_s.arg(authProxyFields().join(u'|')));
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
