#pragma once

#include "api/accesslists.h"
#include "pages/access/accesschange.h"

namespace mdash::console {

[[nodiscard]] AccessChange teamCreation(const QString &name, const QString &email);
[[nodiscard]] AccessChange teamEdit(const TeamReport &team, const QString &name, const QString &email, const Conflicts &conflicts);
[[nodiscard]] AccessChange teamDeletion(const TeamReport &team);
/// If the user is already a member, both the change and its undo do nothing. Without @p userId, the user is looked up by @p login.
[[nodiscard]] AccessChange teamJoining(const TeamReport &team, const QString &login, FoundId userId = {});
/// Undo also restores the user's role in the team.
[[nodiscard]] AccessChange teamLeaving(const TeamReport &team, const QString &login, qint64 userId);
[[nodiscard]] MaybeChange teamRoleChange(const TeamReport &team, const TeamMemberReport &user, int permission);

} // namespace mdash::console
