#pragma once

#include "api/offboarding.h"
#include "base/error.h"
#include "model/principal.h"

#include <functional>

namespace mdash {

/// A user in one organisation.
struct Leaver : Principal
{
    QStringList formerAddresses{}; // and logins; no other account has them now
};

/// A request to revoke or transfer an item that OwnedKind::list() has just returned.
struct OffboardingChange
{
    Principal caller; // in the item's organisation
    Leaver leaver;
    QString id;
    std::optional<Principal> successor{}; // an enabled member; empty to revoke
    bool mayWidenAccess = false;

    /// Fails with NotFound without an @p item, and with Conflict if it does not allow this change.
    [[nodiscard]] Result<void> check(const std::optional<OffboardingItem> &item) const;
    /// Fails with Conflict and @p reason unless the caller has confirmed.
    [[nodiscard]] Result<void> requireConfirmation(const UserText &reason) const;
    /// @p addresses without the leaver's, and with the successor's. Adding an address needs confirmation.
    [[nodiscard]] Result<QStringList> appliedTo(QStringList addresses) const;
};

/// Objects that a user created, owns or receives.
struct OwnedKind
{
    using Items = std::vector<OffboardingItem>;

    QString kind;
    const char *auditKind = "";
    UserText label, revocation;
    /// The items of a user in the principal's organisation, and those whose creator is unknown.
    std::function<Result<Items>(const Leaver &)> list{};
    std::function<Result<void>(const OffboardingChange &)> change{};
    bool isServerWide = false; // the items belong to no organisation
    bool revokingDeletes = false;
};

[[nodiscard]] bool isAddressOf(const Leaver &user, const QString &address);
/// Sets isCreatorUnknown and adds the reason to the detail.
void explainUnknownCreator(OffboardingItem &item, const UserText &reason);
/// Likewise. @p creator is 0 if none was recorded, and otherwise a deleted account.
void markCreatorUnknown(OffboardingItem &item, UserId creator);

} // namespace mdash
