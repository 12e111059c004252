#include "features/dashboards/shorturls/shorturlsroutes.h"

#include "api/codec/bodyreader.h"
#include "platform/crypto/random.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t longestPath = 8'000; // browsers and proxies take such a Location

/// A path below the root URL, which is where its address leads.
Result<void> check(const QString &path)
{
    const auto refused = [](const UserText &sentence, const QString &messageId) {
        return fail(ErrorCode::InvalidInput, sentence, messageId, R"("statusCode":400)");
    };
    const bool hasControl = std::any_of(path.begin(), path.end(), [](QChar c) { return c.unicode() < 0x20 || c.unicode() == 0x7f; });
    if (path.startsWith(u'/') || path.startsWith(u'\\'))
        return refused(userText("shortUrls.pathNotRelative", u"Path should be relative"_s), u"shorturl.absolute-path"_s);
    if (path.isEmpty() || path.split(u'/').contains(u".."_s) || path.contains("../"_L1) || hasControl || path.toUtf8().size() > static_cast<qsizetype>(longestPath))
        return refused(userText("shortUrls.invalidPath", u"Invalid short URL path"_s), u"shorturl.invalid-path"_s);
    return {};
}

/// Without scheme and host, so that the browser stays at the address that it came by, where it is signed in.
Response redirectOnSameHost(const QString &url)
{
    return Response::redirect(QUrl(url).toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority).toStdString()); // a header is ASCII
}

} // namespace

void ShortUrlsRoutes::declare(Router &router)
{
    router.add(
        {Method::Post, "/api/short-urls", Access::member(), Effect::writesUnrecorded(), 16_KiB, handler(this, &ShortUrlsRoutes::create)});
    router.add({Method::Get, "/goto/:uid", Access::signedIn(), 0, handler(this, &ShortUrlsRoutes::follow)});
}

Result<Response> ShortUrlsRoutes::create(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    const QString path = body.text("path").trimmed();
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    const QString uid = randomUid();
    return check(path).and_then([&] { return m_urls.insert(caller.orgId, uid, path, caller.userId); }).map([&] {
        const QString url = u"%1goto/%2?orgId=%3"_s.arg(m_rootUrl, uid).arg(caller.orgId.value);
        return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("uid", uid).member("url", url).endObject(); }));
    });
}

Result<Response> ShortUrlsRoutes::follow(const Request &request, const Principal &caller)
{
    if (!caller.orgId.isSet()) // the home page says why
        return redirectOnSameHost(m_rootUrl + u"?orgId=%1"_s.arg(request.queryInteger("orgId", 0)));
    return m_urls.follow(caller.orgId, request.param("uid")).map([this](const std::optional<QString> &path) {
        return redirectOnSameHost(m_rootUrl + path.value_or(QString()));
    });
}

} // namespace mdash
