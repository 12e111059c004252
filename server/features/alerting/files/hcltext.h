#pragma once

#include "base/json.h"

namespace mdash {

/// Converts @p file to resources of Terraform's Grafana provider. @p file is a provisioning file without doubled dollar signs, whose groups
/// have `folderUid` and `intervalSeconds`.
[[nodiscard]] std::string hclText(const JsonValue &file);

} // namespace mdash
