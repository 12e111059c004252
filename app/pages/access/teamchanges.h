#pragma once

#include "api/accesslists.h"
#include "pages/access/accesschange.h"

namespace mdash::console {

[[nodiscard]] AccessChange teamCreation(const QString &name, const QString &email);
[[nodiscard]] AccessChange teamEdit(const TeamReport &team, const QString &name, const QString &email, const Conflicts &conflicts);
[[nodiscard]] AccessChange teamDeletion(const TeamReport &team);
/// Does nothing, and undoes nothing, to somebody who is in the team already. Without @p userId it is looked up by @p login.
[[nodiscard]] AccessChange teamJoining(const TeamReport &team, const QString &login, FoundId userId = {});
/// Its undoing gives the role in the team back, too.
[[nodiscard]] AccessChange teamLeaving(const TeamReport &team, const QString &login, qint64 userId);
[[nodiscard]] MaybeChange teamRoleChange(const TeamReport &team, const TeamMemberReport &person, int permission);

} // namespace mdash::console
