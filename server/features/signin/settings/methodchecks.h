#pragma once

#include "features/signin/settings/methodsettings.h"
#include "platform/config/settingkeys.h"

namespace mdash {

/// Checks that @p method is complete and that its expressions and files are valid, without connecting. @p keys are those of its section.
/// Fails with InvalidInput, which names the key.
[[nodiscard]] Result<void> checkSignInMethod(const MethodSettings &method, const std::vector<SettingKey> &keys);

[[nodiscard]] Result<void> requireSignInSetting(const MethodSettings &method, const char *key);
/// Why a method that admitsThePublic() creates no users.
[[nodiscard]] UserText publicSignUpProblem();

/// The error "key: reason".
[[nodiscard]] tl::unexpected<Error> invalidSignInSetting(const QString &key, const UserText &reason);
/// The error "key: expected …, got …".
[[nodiscard]] tl::unexpected<Error> unexpectedSignInValue(const QString &key, const UserText &expected, const UserText &got);

} // namespace mdash
