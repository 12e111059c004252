#include "features/outage/journal/silenceauthors.h"

#include "base/try.h"
#include "features/identity/sessions/sessionauthenticator.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<Principal> SilenceAuthors::authorOf(const OutageEntry &entry, const JsonValue &body)
{
    AuthenticationStore store(m_database);
    if (const TokenId tokenId{body["tokenId"].integer()}; tokenId.isSet()) {
        const auto hash =
            TRY(m_database.selectOne(u"SELECT hash FROM api_token WHERE id = ?"_s, {tokenId}, [](const Row &row) { return row.text(0); }));
        auto token = TRY(store.findToken(hash.value_or(QString())));
        if (!token)
            return fail(ErrorCode::Forbidden, {});
        token->now = entry.time; // it may have expired since
        return principalOf(*token);
    }
    const auto user = TRY(store.findCredentials(UserId{body["userId"].integer()}, OrgId{body["row"]["org_id"].integer()}));
    if (!user || user->identity.isDisabled)
        return fail(ErrorCode::Forbidden, {});
    return principalOf(user->identity, Principal::Kind::User);
}

Result<void> SilenceAuthors::requireAccess(const OutageEntry &entry, const JsonValue &body)
{
    if (body["userId"].integer() == 0 && body["tokenId"].integer() == 0)
        return {}; // anonymous access is a setting
    const Principal author = TRY(authorOf(entry, body));
    for (const QString &action : body["actions"].text().split(u'|')) {
        const bool isAllowed = TRY(m_authorizer.hasAction(author, action.toStdString()));
        if (isAllowed)
            return m_silences.find(author, entry.key, Right::Edit).map([](const auto &) {});
    }
    return fail(ErrorCode::Forbidden, {});
}

} // namespace mdash
