#pragma once

#include "api/accesslists.h"
#include "pages/access/accesschange.h"

namespace mdash::console {

[[nodiscard]] AccessChange serviceAccountCreation(const QString &name, const QString &role);
[[nodiscard]] AccessChange serviceAccountRenaming(const ServiceAccountReport &account, const QString &name, const Conflicts &conflicts);
[[nodiscard]] MaybeChange serviceAccountRoleChange(const ServiceAccountReport &account, const QString &role);
[[nodiscard]] MaybeChange serviceAccountSwitch(const ServiceAccountReport &account, bool isDisabled);
[[nodiscard]] AccessChange serviceAccountDeletion(const ServiceAccountReport &account);
/// A token whose key was lost with its answer is deleted and made anew. 0 @p days: it never expires.
[[nodiscard]] AccessChange tokenCreation(const ServiceAccountReport &account, const QString &name, int days,
                                         const std::function<void(const Secret &)> &showKey);
[[nodiscard]] AccessChange tokenDeletion(const ServiceAccountReport &account, const TokenReport &token);

} // namespace mdash::console
