#include "features/api/frontend/webpagesroutes.h"

#include "features/identity/sessions/loginroutes.h"
#include "platform/http/dispatcher.h"
#include "platform/http/proxymismatch.h"
#include "platform/http/takeuntil.h"
#include "platform/http/uri.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::string_view Html = "text/html; charset=utf-8";

// First segments of the addresses that the browser UI, and people's bookmarks, have.
// clang-format off
constexpr std::array<std::string_view, 33> PageRoots{
    "a", "admin", "alerting", "annotations", "api-docs", "configuration", "connections", "d", "d-edit", "d-solo", "dashboard",
    "dashboards", "datasources", "explore", "goto", "home", "import", "invite", "library-panels", "live", "login", "org", "orgs",
    "playlists", "plugins", "profile", "public-dashboards", "reports", "signup", "teams", "traces", "user", "users"};
// clang-format on

/// A page with what this node writes into it; none if the file is not embedded.
std::shared_ptr<const std::string> filled(std::span<const WebFile> files, std::string_view path, const std::string &base,
                                          const PageFacts &facts)
{
    const auto file = std::ranges::find(files, path, &WebFile::path);
    if (file == files.end())
        return nullptr;
    QByteArray text(file->plain.data(), static_cast<qsizetype>(file->plain.size()));
    text.replace("__BASE__", QByteArray::fromStdString(base)).replace("__MAIL__", facts.sendsMail ? "on" : "off");
    text.replace("__THEME__", facts.theme).replace("__VERSION__", facts.version);
    return std::make_shared<const std::string>(text.toStdString());
}

} // namespace

bool isKnownPage(std::string_view path)
{
    path.remove_prefix(std::min(path.find_first_not_of('/'), path.size())); // templates add a slash to the one of .ExternalURL
    const std::string_view root = takeUntil(path, '/');
    return root.empty() || std::ranges::find(PageRoots, root) != PageRoots.end();
}

WebPagesRoutes::WebPagesRoutes(std::span<const WebFile> files, const std::string &subUrl, std::string startPage, const PageFacts &facts,
                               ExternalSignIn &external)
    : m_home(subUrl + "/"), m_startPage(std::move(startPage)), m_page(filled(files, "/index.html", m_home, facts)),
      m_signIn(filled(files, "/login.html", m_home, facts)), m_external(external)
{
}

void WebPagesRoutes::declare(Router &router)
{
    if (!m_page || !m_signIn)
        return;
    router.add({Method::Get, "/login", Access::everyone(), 1_KiB, handler(this, &WebPagesRoutes::signIn)});
    const auto signInFile = [this](const Request &, const Principal &) -> Reply {
        return Result<Response>(Response::shared(m_signIn, std::string(Html)));
    };
    for (const char *pattern : {"/invite/:code", "/user/password/reset", "/user/password/send-reset-email", "/user/sign-in-test"})
        router.add({Method::Get, pattern, Access::everyone(), 1_KiB, signInFile});
    router.add({Method::Get, "/user/console", Access::user(), 1_KiB, signInFile});
    for (const char *pattern : {"/dashboard/snapshot/:code", "/public-dashboards/:code"})
        router.add({Method::Get, pattern, Access::everyone(), 1_KiB, handler(this, &WebPagesRoutes::page), WithoutDatabase::Serves});
    for (const char *pattern : {"/", "/*path"})
        router.add({Method::Get, pattern, Access::signedIn(), 1_KiB, handler(this, &WebPagesRoutes::page), WithoutDatabase::Serves});
    // Every `avatarUrl` leads to the same picture: people have none of their own.
    router.add({Method::Get, "/avatar/:hash", Access::everyone(), 1_KiB, [this](const Request &, const Principal &) -> Reply {
                    return Result<Response>(Response::redirect(m_home + "public/img/user.svg"));
                }});
    // A file that is not there is no page to sign in for.
    router.add({Method::Get, "/public/*path", Access::everyone(), 1_KiB, [](const Request &, const Principal &) -> Reply {
                    return Reply(fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s)));
                }});
}

Result<Response> WebPagesRoutes::page(const Request &request, const Principal &)
{
    if (isApiPath(request.path))
        return fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    if (request.path == "/" && !m_startPage.empty())
        return Response::redirect(m_home + m_startPage);
    if (m_home != "/" && !isKnownPage(request.path) && (request.path + '/').starts_with(m_home))
        return explainMismatch(ProxyMismatch::PathKept);
    Response response = Response::shared(m_page, std::string(Html));
    response.status = isKnownPage(request.path) ? 200 : 404;
    return response;
}

/// Who is signed in goes on to where he came from, unless he brings a code to sign in with.
Reply WebPagesRoutes::signIn(const Request &request, const Principal &caller)
{
    const Response form = Response::shared(m_signIn, std::string(Html));
    if (request.query("code"))
        return form;
    if (!caller.sessionId.isSet())
        return m_external.signInPage(request, form);
    const std::string target = decodeQueryComponent(request.cookie("redirect_to"));
    return Response::redirect(isOwnPath(target) ? target : m_home);
}

} // namespace mdash
