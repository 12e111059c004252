#pragma once

#include "base/json.h"

namespace mdash {

/// @p file, a provisioning file without doubled dollar signs whose groups have `folderUid` and `intervalSeconds`, as resources of
/// Terraform's provider for Grafana.
[[nodiscard]] std::string hclText(const JsonValue &file);

} // namespace mdash
