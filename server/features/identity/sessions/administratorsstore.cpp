#include "features/identity/sessions/administratorsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<UserId> AdministratorsStore::firstUser(const QString &restOfQuery, const SqlValues &values)
{
    const QString sql = u"SELECT id FROM user_account WHERE is_disabled = 0 AND is_service_account = 0 %1 LIMIT 1"_s.arg(restOfQuery);
    return m_database.selectOne(sql, values, [](const Row &row) { return row.id<UserId>(0); }).map([](auto id) {
        return id.value_or(UserId{});
    });
}

Result<UserId> AdministratorsStore::first()
{
    return firstUser(u"AND is_admin = 1 ORDER BY LOWER(login)"_s);
}

Result<UserId> AdministratorsStore::firstOtherThan(UserId id)
{
    return firstUser(u"AND is_admin = 1 AND id <> ?"_s, {id});
}

Result<bool> AdministratorsStore::hasAnyUser()
{
    return firstUser({}).map([](UserId id) { return id.isSet(); });
}

} // namespace mdash
