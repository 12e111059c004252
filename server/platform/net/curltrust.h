#pragma once

#include "platform/crypto/truststore.h"

#include <curl/curl.h>

namespace mdash {

/// Without a directory of certificates, curl also parses the file only once for all transfers of a multi handle.
inline void useTrustStore(CURL *easy)
{
    curl_easy_setopt(easy, CURLOPT_CAINFO, trustStorePath());
    curl_easy_setopt(easy, CURLOPT_CAPATH, nullptr);
}

inline void useTrustStoreForProxy(CURL *easy)
{
    curl_easy_setopt(easy, CURLOPT_PROXY_CAINFO, trustStorePath());
    curl_easy_setopt(easy, CURLOPT_PROXY_CAPATH, nullptr);
}

} // namespace mdash
