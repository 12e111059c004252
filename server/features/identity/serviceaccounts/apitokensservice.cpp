#include "features/identity/serviceaccounts/apitokensservice.h"

#include "base/try.h"
#include "features/identity/organisations/organisationsservice.h"
#include "features/identity/serviceaccounts/apitoken.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestTokenName = 190;
constexpr qint64 longestLifeEver = 100LL * 365 * 86'400; // so that milliseconds fit

Result<void> checkTokenName(const QString &name)
{
    if (name.isEmpty() || name.size() > longestTokenName)
        return fail(ErrorCode::InvalidInput, userText("orgs.invalidNameLength", u"name must have 1 to %1 characters"_s, longestTokenName));
    return {};
}

Result<void> foundOrNot(bool found, const UserText &sentence)
{
    if (!found)
        return fail(ErrorCode::NotFound, sentence);
    return {};
}

} // namespace

Result<void> ApiTokensService::checkLife(qint64 secondsToLive) const
{
    if (m_longestLife >= 0 && secondsToLive == 0)
        return fail(ErrorCode::InvalidInput,
                    userText("serviceAccounts.expiryRequired", u"Number of seconds before expiration should be set"_s));
    if (secondsToLive > longestLifeEver || (m_longestLife >= 0 && secondsToLive > m_longestLife))
        return fail(ErrorCode::InvalidInput,
                    userText("serviceAccounts.expiryTooLong", u"Number of seconds before expiration is greater than the global limit"_s));
    return {};
}

Result<IssuedApiToken> ApiTokensService::issueToken(OrgId orgId, UserId account, const QString &name, qint64 secondsToLive,
                                                    const Principal &caller)
{
    if (const auto good = checkTokenName(name); !good)
        return tl::unexpected(good.error());
    if (secondsToLive < 0)
        return fail(ErrorCode::InvalidInput, userText("serviceAccounts.invalidSecondsToLive", u"invalid SecondsToLive value"_s));
    if (const auto good = checkLife(secondsToLive); !good)
        return tl::unexpected(good.error());
    const UserId creator = TRY(m_store.creatorFor(caller));
    const std::string key = newServiceAccountToken();
    const auto id = m_store.insert(orgId, account, name, OrgRole::None, tokenHash(key), secondsToLive, creator);
    if (!id && id.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict, userText("serviceAccounts.tokenNameExists",
                                                  u"service account token with given name already exists in the organization"_s));
    return id.map([&](TokenId made) { return IssuedApiToken{made, name, key}; });
}

Result<IssuedApiToken> ApiTokensService::issueKey(const Principal &caller, const QString &name, OrgRole role, qint64 secondsToLive)
{
    if (const auto good = checkTokenName(name); !good)
        return tl::unexpected(good.error());
    if (const auto allowed = mayAssign(caller, role); !allowed)
        return tl::unexpected(allowed.error());
    if (secondsToLive < 0)
        return fail(ErrorCode::InvalidInput, userText("apiKeys.negativeSecondsToLive", u"negative value for SecondsToLive"_s));
    if (const auto good = checkLife(secondsToLive); !good)
        return tl::unexpected(good.error());
    const UserId creator = TRY(m_store.creatorFor(caller));
    const std::string key = newApiKey(name, caller.orgId);
    const auto id = m_store.insert(caller.orgId, UserId{}, name, role, tokenHash(key), secondsToLive, creator);
    if (!id && id.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict, userText("apiKeys.nameExists", u"API key, organization ID and name must be unique"_s));
    return id.map([&](TokenId made) { return IssuedApiToken{made, name, key}; });
}

Result<void> ApiTokensService::removeToken(OrgId orgId, UserId account, TokenId id)
{
    return m_store.remove(orgId, account, id).and_then([](bool found) {
        return foundOrNot(found, userText("serviceAccounts.tokenDeleteFailed", u"Failed to delete service account token"_s));
    });
}

Result<void> ApiTokensService::removeKey(OrgId orgId, TokenId id)
{
    return m_store.remove(orgId, UserId{}, id).and_then([](bool found) {
        return foundOrNot(found, userText("apiKeys.deleteFailed", u"Failed to delete API key"_s));
    });
}

} // namespace mdash
