#pragma once

#include "api/accesslists.h"
#include "pages/access/accesschange.h"

namespace mdash::console {

[[nodiscard]] AccessChange serviceAccountCreation(const QString &name, const QString &role);
[[nodiscard]] AccessChange serviceAccountRenaming(const ServiceAccountReport &account, const QString &name, const Conflicts &conflicts);
[[nodiscard]] MaybeChange serviceAccountRoleChange(const ServiceAccountReport &account, const QString &role);
[[nodiscard]] MaybeChange serviceAccountSwitch(const ServiceAccountReport &account, bool isDisabled);
[[nodiscard]] AccessChange serviceAccountDeletion(const ServiceAccountReport &account);
/// If the response with the key is lost, the token is deleted and created again. If @p days is 0, the token never expires.
[[nodiscard]] AccessChange tokenCreation(const ServiceAccountReport &account, const QString &name, int days,
                                         const std::function<void(const Secret &)> &showKey);
[[nodiscard]] AccessChange tokenDeletion(const ServiceAccountReport &account, const TokenReport &token);

} // namespace mdash::console
