#pragma once

#include "api/access.h"
#include "api/accesslists.h"
#include "models/peoplerows.h"
#include "pages/access/accesschange.h"

namespace mdash::console {

/// Changes to users, their memberships and their sessions. Functions that return MaybeChange return nullopt if nothing needs to change.

/// Creates the user @p wanted, whose id is not known yet, with their role and state in organisation @p orgId, and adds them to @p teams.
/// @p id receives their id. Undo deletes the user.
[[nodiscard]] AccessChange userCreation(const UserRow &wanted, const QString &password, qint64 orgId,
                                        const std::vector<TeamReport> &teams = {}, const FoundId &id = std::make_shared<qint64>());
/// Changes login, name, e-mail and the server administrator flag. Fields that are equal in @p before and @p wanted keep their stored value.
[[nodiscard]] AccessChange userEdit(const UserRow &before, const UserRow &wanted, const Conflicts &conflicts = {});
[[nodiscard]] AccessChange userPasswordChange(const UserRow &user, const QString &password);
[[nodiscard]] MaybeChange userSwitch(const UserRow &user, bool isDisabled);
[[nodiscard]] AccessChange userSignOut(qint64 userId, const QString &login);
[[nodiscard]] AccessChange userDeletion(const UserRow &user);
/// An empty role, current or requested, means no membership. A user without an id can be added by login or e-mail address.
[[nodiscard]] MaybeChange membershipChange(const UserRow &user, const MembershipReport &now, const QString &role);
[[nodiscard]] MaybeChange sessionRevocation(const SessionReport &session);
[[nodiscard]] AccessChange userInvitation(const QString &address, const QString &name, const QString &role, bool sendsMail);
[[nodiscard]] AccessChange invitationRevocation(const InvitationReport &invitation);

} // namespace mdash::console
