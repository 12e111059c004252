#pragma once

#include "features/identity/quotas/quota.h"
#include "features/identity/users/usersservice.h"
#include "features/signin/accounts/externaluser.h"
#include "features/signin/accounts/refusallimit.h"

namespace mdash {

/// The node's settings that apply to the accounts of external users.
struct AccountOptions
{
    QString nodeName;
    NewUserPolicy newUsers;
    QuotaSettings quotas;
    QString administratorLogin;
    std::shared_ptr<RefusalLimit> refusals = std::make_shared<RefusalLimit>();

    [[nodiscard]] OrgId defaultOrg() const { return newUsers.autoAssignOrg ? newUsers.autoAssignOrgId : OrgId{1}; }
};

/// The reason for a sync, for the audit log.
struct SyncCause
{
    QString address; // of the client; empty for a background sync
    bool startsSession = false; // such a sync is audited even if it changes nothing
    std::function<Result<void>()> beforeCommit = {}; // optional; runs in the transaction, while the user is locked
};

/// Finds, creates and updates the accounts of external users. Cheap to construct on any connection.
class AccountSync
{
public:
    AccountSync(Database &database, const AccountOptions &options) : m_database(database), m_options(options) {}

    /// Updates the profile, roles and teams in one transaction with an audit event, and enables a user who was disabled by a sync.
    /// Fails with Unauthenticated and the reason if the sign-in is refused. It does not audit that.
    Result<UserId> apply(const ExternalUser &user, const SyncCause &cause);
    /// What apply() would do. @p mapping is the result of the steps so far. If it is an error, the report gives it as the refusal.
    [[nodiscard]] Result<SignInReport> preview(const ExternalUser &user, const Result<void> &mapping = {});
    /// Disables and signs out a user whom the provider no longer has, with an audit event. Returns false if the user is already disabled or
    /// is the last server administrator.
    Result<bool> disableMissing(UserId userId, const QString &method);
    /// Audits a session that starts without a sync.
    Result<void> recordSession(const User &user, const QString &method, const QString &address);
    /// Writes a refused sign-in to the log and the audit log.
    void recordRefusal(const ExternalUser &user, const Error &reason, const QString &address);

private:
    Database &m_database;
    const AccountOptions &m_options;
};

/// The error for a sign-in that is refused. The user sees @p reason.
[[nodiscard]] inline tl::unexpected<Error> refuseSignIn(const UserText &reason)
{
    return fail(ErrorCode::Unauthenticated, reason, QStringLiteral("login.refused"));
}
[[nodiscard]] tl::unexpected<Error> refuseDisabledUser();

} // namespace mdash
