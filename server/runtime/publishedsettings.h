#pragma once

#include "platform/cluster/mustmatch.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// The effective settings for the cluster page: JSON array of {"section","key","value","origin"}. Secrets are masked, and
/// carry a "print" by which nodes compare them.
[[nodiscard]] QString publishedSettings(const NodeOptions &options, const Fingerprints &fingerprints);

} // namespace mdash
