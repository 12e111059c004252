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
    const CurrentSignInPolicy &policy;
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

    /// A sign-in. Updates the profile, roles and teams in one transaction with an audit event, and enables a user whom a sync disabled.
    /// Fails with Unauthenticated and the reason if the sign-in is refused. It does not audit that.
    Result<UserId> apply(const ExternalUser &user, const SyncCause &cause);
    /// As apply(), for a sync or a token refresh. Returns false and changes nothing unless isDecidedBy() the user's method.
    /// Fails with Unauthenticated if @p user is not the owner of this account.
    Result<bool> resync(UserId userId, const ExternalUser &user, const SyncCause &cause = {});
    /// Whether the user's latest sign-in, of those with a method that is still enabled, was with @p method.
    [[nodiscard]] Result<bool> isDecidedBy(UserId userId, const QString &method);
    /// What apply() would do. @p mapping is the result of the steps so far. If it is an error, the report gives it as the refusal.
    [[nodiscard]] Result<SignInReport> preview(const ExternalUser &user, const Result<void> &mapping = {});
    /// Disables and signs out a user whom the provider no longer has, with an audit event. Returns false if the user is already disabled,
    /// is `admin_user` or the last server administrator, or if another method decides.
    Result<bool> disableMissing(UserId userId, const QString &method);
    /// As disableMissing(), for a user whom the directory marks as disabled. The sessions end even if the result is false.
    Result<bool> disableMarked(UserId userId, const QString &method);
    /// After refuseByPolicy(), signs a linked user out and withdraws their roles. If another method decides, only the sessions of this
    /// method end.
    Result<void> applyRefusal(const ExternalUser &user, const QString &address);
    /// Audits a session that starts without a sync.
    Result<void> recordSession(const User &user, const QString &method, const QString &address);
    /// Writes a refused sign-in to the log and the audit log, and calls applyRefusal().
    void recordRefusal(const ExternalUser &user, const Error &reason, const QString &address);

private:
    Result<UserId> update(const ExternalUser &user, const SyncCause &cause, UserId resynced);
    Result<void> auditSignOut(const User &user, const QString &method, const QString &address, qint64 sessions);

    Database &m_database;
    const AccountOptions &m_options;
};

/// The error for a sign-in that is refused. The user sees @p reason.
[[nodiscard]] inline tl::unexpected<Error> refuseSignIn(const UserText &reason)
{
    return fail(ErrorCode::Unauthenticated, reason, QStringLiteral("login.refused"));
}
/// For a verified user whose known claims do not satisfy the settings. Unlike other refusals, this ends the access that they have.
[[nodiscard]] inline tl::unexpected<Error> refuseByPolicy(ExternalUser &user, const UserText &reason)
{
    user.isRefusedByPolicy = true;
    return refuseSignIn(reason);
}
[[nodiscard]] tl::unexpected<Error> refuseDisabledUser();

} // namespace mdash
