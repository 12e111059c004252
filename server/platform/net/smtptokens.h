#pragma once

#include "platform/net/accesstokens.h"
#include "platform/net/mailer.h"

namespace mdash {

/// The access token with which the node signs in to the mail server (XOAUTH2). Thread-safe.
class SmtpTokens
{
public:
    explicit SmtpTokens(const SmtpOptions &options);

    [[nodiscard]] std::optional<Secret> cached() { return m_cache.find({}); }
    /// Requests a new token and caches it. Blocks while @p keepsWaiting returns true. Fails with Unavailable.
    [[nodiscard]] Result<Secret> fetch(const std::function<bool()> &keepsWaiting);

private:
    [[nodiscard]] Result<EgressResponse> request(bool hasCredentialsInForm, const std::function<bool()> &keepsWaiting);

    const TokenClient m_client;
    AccessTokenCache m_cache;
    Egress m_egress;
};

} // namespace mdash
