#include "features/alerting/integrations/wecomapi.h"

#include "base/percentencoding.h"
#include "features/alerting/integrations/typesupport.h"
#include "platform/crypto/digest.h"
#include "platform/net/accesstokens.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

AccessTokenCache &weComTokens()
{
    static AccessTokenCache tokens;
    return tokens;
}

EgressRequest weComTokenRequest(const WeComPost &post)
{
    EgressRequest request = jsonPost(
        urlWithPath(post.apiUrl, "gettoken?corpid=" + percentEncode(post.corporationId) + "&corpsecret=" + percentEncode(post.secret)), {});
    request.method = "GET";
    request.isLookup = true;
    return request;
}

EgressRequest weComMessageRequest(const WeComPost &post, const Secret &token)
{
    return jsonPost(urlWithPath(post.apiUrl, "message/send?access_token=" + percentEncode(token.reveal().toStdString())), post.body);
}

void readWeComToken(const WeComPost &post, const ServiceResponse &result, SendOutcome &outcome)
{
    constexpr qint64 usualSeconds = 7'200, marginSeconds = 300;
    const Secret token(result.json["access_token"].text().toUtf8());
    if (token.isEmpty()) {
        readWeComResult(result, outcome);
        return requireConfirmation(outcome, false);
    }
    const std::chrono::seconds lifetime(std::clamp<qint64>(result.json["expires_in"].integer(usualSeconds), 0, usualSeconds) -
                                        marginSeconds);
    weComTokens().put(sha256(weComTokenRequest(post).url), {token, std::chrono::steady_clock::now() + lifetime});
    outcome.followUp = nextRequest(result.message, weComMessageRequest(post, token), readWeComResult);
}

bool isWeComTokenRefused(const ServiceResponse &result)
{
    constexpr qint64 invalid = 40'014, expired = 42'001;
    return result.json["errcode"].integer() == invalid || result.json["errcode"].integer() == expired;
}

} // namespace

EgressRequest WeComPost::firstRequest() const
{
    const EgressRequest forToken = weComTokenRequest(*this);
    const auto token = weComTokens().find(sha256(forToken.url));
    return token ? weComMessageRequest(*this, *token) : forToken;
}

void WeComPost::readResponse(const ServiceResponse &result, SendOutcome &outcome) const
{
    if (!result.hasStarted)
        readWeComToken(*this, result, outcome);
    else if (isWeComTokenRefused(result))
        outcome.followUp = nextRequest(result.message, weComTokenRequest(*this), std::bind_front(readWeComToken, *this));
    else
        readWeComResult(result, outcome);
}

void readWeComResult(const ServiceResponse &result, SendOutcome &outcome)
{
    constexpr qint64 repeatable[] = {-1, 45'009, 45'033}; // busy, too frequent, too many at once
    const qint64 code = result.json["errcode"].integer(1);
    requireConfirmation(outcome, code == 0);
    if (std::ranges::count(repeatable, code) > 0 || isWeComTokenRefused(result))
        outcome.report.result = DeliveryResult::NotDelivered;
    for (const char *name : {"invalidtag", "invalidparty", "invaliduser"}) {
        if (const std::string_view unknown = result.json[name].string(); code == 0 && !unknown.empty())
            outcome.report.detail = userText("integrations.unknownRecipients", u"these recipients were not reached: %1"_s,
                                             responseExcerpt(result.message, unknown));
    }
}

} // namespace mdash
