#include "platform/net/smtptokens.h"

#include <thread>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

SmtpTokens::SmtpTokens(const SmtpOptions &options)
    : m_client{options.tokenUrl, options.clientId, options.clientSecret, options.scopes}, m_egress({.timeout = options.timeout})
{}

Result<EgressResponse> SmtpTokens::request(bool hasCredentialsInForm, const std::function<bool()> &keepsWaiting)
{
    const auto isUnwanted = std::make_shared<std::atomic<bool>>(false);
    EgressRequest wanted = accessTokenRequest(m_client, hasCredentialsInForm);
    wanted.connectTimeout = 30s;
    wanted.isUnwanted = isUnwanted;
    const auto response = m_egress.send(std::move(wanted));
    for (; !response.isFinished() && !*isUnwanted; std::this_thread::sleep_for(20ms))
        *isUnwanted = !keepsWaiting();
    return response.result();
}

Result<Secret> SmtpTokens::fetch(const std::function<bool()> &keepsWaiting)
{
    auto response = request(false, keepsWaiting);
    if (mayNeedCredentialsInForm(response))
        response = request(true, keepsWaiting);
    const auto token = accessTokenIn(response);
    if (!token)
        return tl::unexpected(Error{ErrorCode::Unavailable,
                                    u"[smtp] oauth2_token_url: "_s + token.error().detail,
                                    u"mail.unavailable"_s,
                                    {},
                                    token.error().reason});
    m_cache.put({}, *token);
    return token->value;
}

} // namespace mdash
