#pragma once

#include "features/api/frontend/webfiles.h"
#include "features/identity/sessions/externalsignin.h"
#include "platform/http/router.h"

namespace mdash {

/// What a page knows before it has asked anything.
struct PageFacts
{
    bool sendsMail = false; // who forgot the password may ask for a link
    QByteArray theme, version;
};

/// The pages of the browser UI: /login, invitations and new passwords for everybody, every other path that is no API for who is
/// signed in; the browser's own router knows what stands there. Without embedded files there are no pages.
class WebPagesRoutes
{
public:
    /// @p subUrl is the path of root_url without its last slash. / leads to @p startPage, a path without its first slash, if
    /// there is one.
    WebPagesRoutes(std::span<const WebFile> files, const std::string &subUrl, std::string startPage = {}, const PageFacts &facts = {},
                   ExternalSignIn &external = ExternalSignIn::none());
    void declare(Router &router);

private:
    Result<Response> page(const Request &request, const Principal &caller);
    Reply signIn(const Request &request, const Principal &caller);

    std::string m_home, m_startPage;
    std::shared_ptr<const std::string> m_page, m_signIn;
    ExternalSignIn &m_external;
};

/// True for the paths that the browser UI has a page for; others get the page too, with 404.
[[nodiscard]] bool isKnownPage(std::string_view path);

} // namespace mdash
