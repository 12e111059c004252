#pragma once

#include "platform/net/egress.h"

#include <map>
#include <mutex>

namespace mdash {

/// What is needed to request an OAuth2 access token by client credentials (RFC 6749, 4.4).
struct TokenClient
{
    std::string tokenUrl, id;
    Secret secret;
    std::string scopes; // separated by spaces
    std::vector<std::pair<std::string, std::string>> parameters{};
};

struct AccessToken
{
    Secret value;
    std::chrono::steady_clock::time_point usableUntil;
};

/// Servers accept the client credentials either by basic authentication, which is tried first, or in the form.
[[nodiscard]] EgressRequest accessTokenRequest(const TokenClient &client, bool hasCredentialsInForm);
/// Whether a request with basic authentication should be repeated with the credentials in the form.
[[nodiscard]] bool mayNeedCredentialsInForm(const Result<EgressResponse> &response);
/// Fails with BadGateway.
[[nodiscard]] Result<AccessToken> accessTokenIn(const Result<EgressResponse> &response);

/// Keeps tokens until shortly before they expire. Thread-safe.
class AccessTokenCache
{
public:
    [[nodiscard]] std::optional<Secret> find(const QByteArray &key);
    void put(const QByteArray &key, const AccessToken &token);

private:
    std::mutex m_mutex;
    std::map<QByteArray, AccessToken> m_tokens;
};

} // namespace mdash
