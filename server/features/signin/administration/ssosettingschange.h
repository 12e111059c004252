#pragma once

#include "features/signin/administration/ssosettingsjson.h"

namespace mdash {

/// Returns the JSON to store for the @p requested settings of @p provider, which replace @p stored. Fails with InvalidInput if they are
/// invalid, or would send a secret or a file of the node to an address that the caller chose.
[[nodiscard]] Result<std::string> checkedSsoSettings(const Settings &file, const QString &provider, const JsonValue &requested,
                                                     const JsonValue &stored);

} // namespace mdash
