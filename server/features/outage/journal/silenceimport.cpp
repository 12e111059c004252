#include "features/outage/journal/silenceimport.h"

#include "base/try.h"
#include "features/identity/sessions/sessionauthenticator.h"
#include "platform/cluster/clusterhistory.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<Principal> SilenceImport::authorOf(const OutageEntry &entry, const JsonValue &body)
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

Result<void> SilenceImport::requireAccess(const OutageEntry &entry, const JsonValue &body)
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

Result<void> SilenceImport::end(const OutageEntry &entry, const QString &author)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const qint64 ended = TRY(m_database.execute(
            u"UPDATE alert_silence SET starts_at = CASE WHEN starts_at > SCANNOW THEN SCANNOW ELSE starts_at END, ends_at = SCANNOW,"
            " updated_at = updated_at + 1 WHERE id = ? AND updated_at = ? AND ends_at > SCANNOW"_s,
            {entry.key, entry.time}));
        return ended > 0 ? recordHistory(m_database, u"outage-silence-ended"_s, {}, entry.key, author) : Result<void>();
    });
}

Result<void> SilenceImport::apply(const OutageEntry &entry, const JsonValue &body, bool checksAuthor)
{
    TRY(m_database.transact([&](Transaction &) -> Result<void> {
        const auto found = [](const Row &) { return true; };
        const auto organisation =
            TRY(m_database.selectOne(u"SELECT 1 FROM org WHERE id = ? {forupdate}"_s, {OrgId{body["row"]["org_id"].integer()}}, found));
        const auto stored =
            TRY(m_database.selectOne(u"SELECT 1 FROM alert_silence WHERE id = ? AND updated_at >= ?"_s, {entry.key, entry.time}, found));
        return organisation && !stored ? m_rows.write(u"alert_silence"_s, body["row"]) : Result<void>();
    }));
    auto allowed = checksAuthor ? requireAccess(entry, body) : Result<void>();
    return allowed || allowed.error().code == ErrorCode::Unavailable ? allowed : end(entry, body["author"].text());
}

} // namespace mdash
