#include "features/identity/people/identitiesstore.h"

#include "base/try.h"
#include "features/identity/people/namesstore.h"
#include "platform/crypto/digest.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables identityTables{{u"user_identity"_s, Copied::AfterEvents}};

namespace {

/// Many users can have a link without a subject. Its key is not hexadecimal, so no subject matches it.
QString subjectKeyOf(const LinkedIdentity &identity)
{
    return identity.subject.isEmpty() ? QString::number(identity.userId.value).rightJustified(64, u'-')
                                      : IdentitiesStore::hashOf(identity.subject);
}

} // namespace

QString IdentitiesStore::hashOf(const QString &subject)
{
    return QString::fromLatin1(sha256Hex(subject.toUtf8()));
}

/// Skips the links of users that no longer exist.
Result<std::vector<LinkedIdentity>> IdentitiesStore::where(const QString &condition, const SqlValues &values)
{
    return m_database.select(
        u"SELECT i.method, i.subject, i.user_id, i.disabled_by_sync, i.stable_id FROM user_identity i"
        " JOIN user_account u ON u.id = i.user_id WHERE "_s +
            condition,
        values, [](const Row &row) { return LinkedIdentity{row.text(0), row.text(1), row.id<UserId>(2), row.truth(3), row.text(4)}; });
}

Result<std::optional<LinkedIdentity>> IdentitiesStore::find(const QString &method, const QString &subject)
{
    const auto found = TRY(where(u"i.method = ? AND i.subject_hash = ?"_s, {method, hashOf(subject)}));
    return found.empty() ? std::nullopt : std::optional(found.front());
}

Result<std::optional<LinkedIdentity>> IdentitiesStore::findByStableId(const QString &method, const QString &stableId)
{
    const auto found = TRY(where(u"i.method = ? AND i.stable_id = ?"_s, {method, stableId}));
    return found.empty() ? std::nullopt : std::optional(found.front());
}

Result<std::vector<LinkedIdentity>> IdentitiesStore::ofUser(UserId userId)
{
    return where(u"i.user_id = ? ORDER BY i.method"_s, {userId});
}

Result<bool> IdentitiesStore::link(const LinkedIdentity &identity)
{
    const QString key = subjectKeyOf(identity);
    const auto isOrphan = TRY(m_database.selectOne(
        u"SELECT u.id FROM user_identity i LEFT JOIN user_account u ON u.id = i.user_id WHERE i.method = ? AND i.subject_hash = ?"_s,
        {identity.method, key}, [](const Row &row) { return row.isNull(0); }));
    if (isOrphan == false)
        return false;
    if (isOrphan)
        TRY(unlink(identity));
    TRY(m_database.execute(u"INSERT INTO user_identity (method, subject_hash, subject, user_id, disabled_by_sync, stable_id, created_at)"
                           " VALUES (?, ?, ?, ?, ?, ?, DBNOW)"_s,
                           {identity.method, key, identity.subject, identity.userId, identity.isDisabledBySync, identity.stableId}));
    TRY(NamesStore(m_database, nullptr).recordChange());
    return true;
}

Result<void> IdentitiesStore::unlink(const LinkedIdentity &identity)
{
    TRY(m_database.execute(u"DELETE FROM user_identity WHERE method = ? AND subject_hash = ?"_s,
                           {identity.method, subjectKeyOf(identity)}));
    return NamesStore(m_database, nullptr).recordChange();
}

Result<void> IdentitiesStore::setSubject(const LinkedIdentity &identity, const QString &subject, const QString &stableId)
{
    TRY(m_database.execute(u"UPDATE user_identity SET subject = ?, subject_hash = ?, stable_id = ? WHERE method = ? AND subject_hash = ?"_s,
                           {subject, hashOf(subject), stableId, identity.method, subjectKeyOf(identity)}));
    return NamesStore(m_database, nullptr).recordChange();
}

Result<void> IdentitiesStore::setDisabledBySync(UserId userId, const QString &method, bool isDisabled)
{
    TRY(m_database.execute(u"UPDATE user_identity SET disabled_by_sync = ? WHERE user_id = ? AND method = ?"_s,
                           {isDisabled, userId, method}));
    return {};
}

} // namespace mdash
