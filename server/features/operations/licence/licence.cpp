#include "features/operations/licence/licence.h"

#include "base/usertext.h"

#include <QDateTime>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 leeway = 5 * 60; // s

QString dayOf(qint64 seconds)
{
    return QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC).toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
}

} // namespace

LicenceState validateLicence(const Licence &licence, const QString &rootUrl, qint64 now)
{
    const QString host = licensedHost(licence.url);
    if (host.isEmpty() || host != licensedHost(rootUrl))
        return LicenceState::OtherHost;
    if (now < licence.validFrom - leeway)
        return LicenceState::NotYetValid;
    return now < licence.validUntil + leeway ? LicenceState::Valid : LicenceState::Expired;
}

UserText messageOf(LicenceState state, const Licence &licence, const QString &rootUrl)
{
    switch (state) {
    case LicenceState::Valid: return userText("licence.validUntil", u"The licence is valid until %1."_s, dayOf(licence.validUntil));
    case LicenceState::NotYetValid:
        return userText("licence.notYetValid", u"The licence is not valid before %1."_s, dayOf(licence.validFrom));
    case LicenceState::Expired: return userText("licence.expired", u"The licence expired on %1."_s, dayOf(licence.validUntil));
    case LicenceState::OtherHost: break;
    }
    return userText("licence.wrongInstallation", u"The licence is for %1, but this installation is %2 ([server] root_url)."_s, licence.url,
                    rootUrl);
}

UserText messageOfRenamed(const Licence &licence, const QString &rootUrl, qint64 until)
{
    return userText("licence.installationRenamed",
                    u"The URL of this installation changed from %1 to %2. Its licence remains valid until %3."_s, licensedHost(licence.url),
                    licensedHost(rootUrl), dayOf(until));
}

QString normalRootUrl(const QString &text)
{
    QUrl url(text.trimmed(), QUrl::StrictMode);
    const bool isHttps = url.scheme() == "https"_L1;
    if (!url.isValid() || url.host().isEmpty() || (!isHttps && url.scheme() != "http"_L1))
        return {};
    constexpr int httpPort = 80, httpsPort = 443;
    if (url.port() == (isHttps ? httpsPort : httpPort))
        url.setPort(-1);
    QString host = url.host(QUrl::FullyEncoded);
    if (host.endsWith(u'.')) { // the DNS root, which is usually omitted
        host.chop(1);
        url.setHost(host);
    }
    url.setPath(url.path().endsWith(u'/') ? url.path() : url.path() + u'/');
    return url.adjusted(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment | QUrl::NormalizePathSegments)
        .toString(QUrl::FullyEncoded);
}

QString licensedHost(const QString &url)
{
    return QUrl(normalRootUrl(url)).host(QUrl::FullyEncoded);
}

} // namespace mdash
