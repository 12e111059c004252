#pragma once

#include <curl/curl.h>

#include <cstdlib>
#include <memory>
#include <string>

namespace mdash {

/// A URL parsed by curl, so that checks apply to exactly what curl connects to. All parts of an invalid URL are empty.
class CurlUrl
{
public:
    explicit CurlUrl(const std::string &text, unsigned flags = 0) : m_url(curl_url())
    {
        if (text.find('\0') == std::string::npos)
            curl_url_set(handle(), CURLUPART_URL, text.c_str(), flags);
    }

    [[nodiscard]] CURLU *handle() const { return m_url.get(); }
    [[nodiscard]] std::string scheme() const { return part(CURLUPART_SCHEME); }
    [[nodiscard]] bool isHttp() const { return (scheme() == "http" || scheme() == "https") && !host().empty(); }
    [[nodiscard]] std::string host() const { return part(CURLUPART_HOST); }
    [[nodiscard]] std::string path() const { return part(CURLUPART_PATH); }
    [[nodiscard]] std::string query() const { return part(CURLUPART_QUERY); }
    /// 0 if neither the URL nor its scheme gives one.
    [[nodiscard]] int port() const { return std::atoi(part(CURLUPART_PORT, CURLU_DEFAULT_PORT).c_str()); }

private:
    [[nodiscard]] std::string part(CURLUPart which, unsigned flags = 0) const
    {
        char *text = nullptr;
        if (curl_url_get(handle(), which, &text, flags) != CURLUE_OK)
            return {};
        std::string value(text);
        curl_free(text);
        return value;
    }

    struct Free
    {
        void operator()(CURLU *url) const { curl_url_cleanup(url); }
    };
    std::unique_ptr<CURLU, Free> m_url;
};

} // namespace mdash
