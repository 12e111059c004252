#pragma once

#include "features/dashboards/shorturls/shorturlsstore.h"
#include "platform/http/router.h"

namespace mdash {

/// Short addresses of pages.
class ShortUrlsRoutes
{
public:
    /// @p rootUrl ends in '/'.
    ShortUrlsRoutes(ShortUrlsStore &urls, QString rootUrl) : m_urls(urls), m_rootUrl(std::move(rootUrl)) {}
    void declare(Router &router);

private:
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> follow(const Request &request, const Principal &caller);

    ShortUrlsStore &m_urls;
    QString m_rootUrl;
};

} // namespace mdash
