#pragma once

#include "features/identity/people/namesstore.h"
#include "features/identity/serviceaccounts/serviceaccount.h"
#include "platform/storage/database.h"

namespace mdash {

/// Service accounts: rows of user_account with a membership in their organisation.
class ServiceAccountsStore
{
public:
    explicit ServiceAccountsStore(Database &database, NameIndexCache *kept = nullptr) : m_database(database), m_names(database, kept) {}

    [[nodiscard]] Result<std::optional<ServiceAccount>> find(OrgId orgId, UserId id);

    struct Filter
    {
        QString query{}; // part of the name or login
        bool disabledOnly = false;
        bool withExpiredTokensOnly = false;
        qint64 offset = 0;
        qint64 limit = 1'000;
        UserId givenTo{}; // only those that the user or a team of his was given; unset: all
    };
    /// In order of name.
    [[nodiscard]] Result<ListPage<ServiceAccount>> list(OrgId orgId, const Filter &filter);
    /// What a path names by number or by uid. Fails with InvalidInput "id is invalid" if it is neither.
    [[nodiscard]] Result<UserId> idOf(OrgId orgId, const QString &idOrUid);
    /// Names of the teams it belongs to.
    [[nodiscard]] Result<QStringList> teamsOf(OrgId orgId, UserId id);

    /// Fails with Conflict if the login is taken.
    Result<UserId> insert(OrgId orgId, const QString &name, const QString &login, OrgRole role, bool isDisabled);
    Result<void> update(const ServiceAccount &account);
    /// Removes it with its tokens.
    Result<void> remove(OrgId orgId, UserId id);

private:
    Database &m_database;
    NamesStore m_names;
};

} // namespace mdash
