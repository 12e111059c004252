#include "base/try.h"
#include "features/identity/references/references.h"
#include "features/identity/serviceaccounts/serviceaccountsfeature.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

UserText describeTokenOf(const QString &account)
{
    return account.isEmpty() ? userText("offboarding.apiKey", u"API key"_s)
                             : userText("offboarding.tokenOf", u"Service account: %1"_s, account);
}

Result<void> removeTokenById(Database &database, qint64 id)
{
    const auto read = [](const Row &row) { return std::pair(row.id<OrgId>(0), row.id<UserId>(1)); };
    const auto owner = TRY(database.selectOne(u"SELECT org_id, service_account_id FROM api_token WHERE id = ?"_s, {id}, read));
    if (owner)
        TRY(ApiTokensStore(database).remove(owner->first, owner->second, TokenId{id}));
    return {};
}

Result<std::vector<PossibleCaller>> validApiKeysOf(ApiTokensStore &store, OrgId orgId)
{
    const std::vector<ApiToken> keys = TRY(store.list(orgId, UserId{}, false));
    std::vector<PossibleCaller> callers;
    for (const ApiToken &key : keys) {
        if (!key.isRevoked)
            callers.push_back({{.kind = u"apiKey"_s, .id = key.id.value, .name = key.name}, UserId{}, key.role});
    }
    return callers;
}

} // namespace

void ServiceAccountsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"api_token.service_account_id", "api_token.created_by"});
    const DependantKind kind{u"tokens"_s, userText("references.tokens", u"Tokens"_s)};
    references.addDependants(kind, Referent::Organisation, u"SELECT org_id AS target, name FROM api_token"_s);
    references.addDependants(kind, Referent::User, u"SELECT service_account_id AS target, name FROM api_token WHERE org_id = ?"_s);
    references.addOwned({u"createdTokens"_s, "api-key", userText("references.createdTokens", u"Created tokens, which stay valid"_s),
                         userText("offboarding.revokeToken", u"The token is deleted, and programs that use it lose access."_s)},
                        {.table = u"api_token"_s,
                         .idColumn = u"id"_s,
                         .creatorColumn = u"created_by"_s,
                         .name = u"r.name"_s,
                         .condition = u"r.revoked_at IS NULL AND (r.expires_at IS NULL OR r.expires_at > DBNOW)"_s,
                         .detail = u"(SELECT a.name FROM user_account a WHERE a.id = r.service_account_id)"_s,
                         .describe = describeTokenOf,
                         .remove = std::bind_front(removeTokenById, std::ref(references.database()))});
    references.addCallers(std::bind_front(validApiKeysOf, std::ref(tokensStore)));
}

} // namespace mdash
