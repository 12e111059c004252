#include "features/identity/serviceaccounts/serviceaccounttokensroutes.h"

#include "api/codec/bodyreader.h"
#include "features/identity/serviceaccounts/serviceaccountsjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ServiceAccountTokensRoutes::declare(Router &router)
{
    const std::string tokens = "/api/serviceaccounts/:id/tokens";
    const auto write = Access::to("serviceaccounts:write");
    const Effect changes = Effect::writes({"service-account", "id", tokens});
    router.add({Method::Get, tokens, Access::to("serviceaccounts:read"), 1_KiB, handler(this, &ServiceAccountTokensRoutes::list)});
    router.add({Method::Post, tokens, write,
                changes.worded(userText("auditAction.createdToken", u"{actor} created the token {related} for {object}"_s)), 16_KiB,
                handler(this, &ServiceAccountTokensRoutes::issue), WithoutDatabase::Fails, "api_key"});
    router.add({Method::Delete, tokens + "/:tokenId", write,
                changes.worded(userText("auditAction.revokedTokenServiceAccount",
                                        u"{actor} revoked the token {related} of the service account {name}"_s)),
                1_KiB, handler(this, &ServiceAccountTokensRoutes::remove)});
}

Result<UserId> ServiceAccountTokensRoutes::accountOf(const Request &request, const Principal &caller, const QString &action)
{
    return m_accounts.idOf(caller.orgId, request.param("id"))
        .and_then([&](UserId id) { return m_accounts.find(caller, id, action); })
        .map([](const ServiceAccount &account) { return account.id; });
}

Result<Response> ServiceAccountTokensRoutes::list(const Request &request, const Principal &caller)
{
    return accountOf(request, caller, u"serviceaccounts:read"_s)
        .and_then([&](UserId account) { return m_tokens.tokensOf(caller.orgId, account); })
        .map([](const std::vector<ApiToken> &tokens) { return Response::json(serviceAccountTokensJson(tokens)); });
}

Result<Response> ServiceAccountTokensRoutes::issue(const Request &request, const Principal &caller)
{
    const auto account = accountOf(request, caller, u"serviceaccounts:write"_s);
    if (!account)
        return tl::unexpected(account.error());
    const auto document = request.json();
    if (!document)
        return badAccountRequest(document.error());
    BodyReader body(document->root());
    const QString name = body.requiredText("name");
    const qint64 secondsToLive = body.integer("secondsToLive");
    if (const auto readable = body.done(); !readable)
        return badAccountRequest(readable.error());
    return m_tokens.issueToken(caller.orgId, *account, name, secondsToLive, caller).map([](const IssuedApiToken &token) {
        return Response::json(issuedTokenJson(token));
    });
}

Result<Response> ServiceAccountTokensRoutes::remove(const Request &request, const Principal &caller)
{
    const auto account = accountOf(request, caller, u"serviceaccounts:write"_s);
    const auto token = request.idParam("tokenId");
    if (!account || !token)
        return tl::unexpected(!account ? account.error() : token.error());
    return m_tokens.removeToken(caller.orgId, *account, TokenId{*token}).map([] {
        return Response::message("Service account token deleted");
    });
}

} // namespace mdash
