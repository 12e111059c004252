#pragma once

#include "features/datasources/queries/victorialogs/logsqltarget.h"

namespace mdash {

[[nodiscard]] Result<Frames> logsQlFrames(const EgressResponse &response, const LogsQlTarget &target);

} // namespace mdash
