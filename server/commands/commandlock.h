#pragma once

#include "base/error.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// Runs @p work once no other import or restore is writing to the database. The lock also ends if the process is killed.
[[nodiscard]] Result<void> withCommandLock(const NodeOptions &options, const std::function<Result<void>()> &work);

} // namespace mdash
