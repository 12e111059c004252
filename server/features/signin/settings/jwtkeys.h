#pragma once

#include "features/signin/claims/jwt.h"
#include "features/signin/settings/methodsettings.h"

namespace mdash {

/// The keys of `jwk_set_file`, `jwk_set_value`, `key_file` or `key_value`. Fails with InvalidInput, which names the setting.
[[nodiscard]] Result<KeySet> configuredJwtKeys(const MethodSettings &settings);

} // namespace mdash
