#include "features/identity/sessions/signincodesstore.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables signInCodeTables{{u"sign_in_code"_s, Copied::Empty}}; // a sign-out deletes from it

namespace {

constexpr qint64 lifetimeMs = std::chrono::milliseconds(SignInCodesStore::lifetime).count();

QString hashOf(const Secret &code)
{
    return QString::fromLatin1(sha256Hex(code.reveal()));
}

} // namespace

Result<Secret> SignInCodesStore::create(UserId userId, SessionId origin)
{
    const Secret code(QByteArray::fromStdString(randomAlphanumeric(codeLength)));
    TRY(m_database.execute(u"DELETE FROM sign_in_code WHERE created_at <= DBNOW - ?"_s, {lifetimeMs}));
    TRY(m_database.execute(u"INSERT INTO sign_in_code (code_hash, user_id, created_at) VALUES (?, ?, DBNOW)"_s, {hashOf(code), userId}));
    if (origin.isSet()) // `admin sign-in-code` has none, and must also work before an upgrade has added this column
        TRY(m_database.execute(u"UPDATE sign_in_code SET grant_uid = (SELECT grant_uid FROM user_session WHERE id = ?)"
                               " WHERE code_hash = ?"_s,
                               {origin, hashOf(code)}));
    return code;
}

Result<std::optional<SignInCodesStore::Owner>> SignInCodesStore::use(const Secret &code)
{
    const QString hash = hashOf(code);
    return m_database.transact([&](Transaction &) -> Result<std::optional<Owner>> {
        const auto user =
            m_database.selectOne(u"SELECT u.id, u.login, c.grant_uid FROM sign_in_code c JOIN user_account u ON u.id = c.user_id"
                                 " WHERE c.code_hash = ? AND c.created_at > DBNOW - ? AND u.is_disabled = 0"_s,
                                 {hash, lifetimeMs}, [](const Row &row) { return Owner{{row.id<UserId>(0), row.text(1)}, row.text(2)}; });
        if (!user || !*user)
            return user;
        const auto taken = TRY(m_database.execute(u"DELETE FROM sign_in_code WHERE code_hash = ?"_s, {hash}));
        return taken > 0 ? *user : std::nullopt; // only one of several concurrent attempts deletes the row
    });
}

} // namespace mdash
