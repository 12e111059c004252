#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/queries/datasourcehttp.h"

// What recording rules found goes to a data source by Prometheus' remote write protocol, version 1.

namespace mdash {

/// One sample for each series of @p outcome. Fails with InvalidInput for a source that takes none.
[[nodiscard]] Result<EgressRequest> remoteWriteRequest(const DataSourceSettings &target, const AlertOutcome &outcome);
/// Fails with what the source said.
[[nodiscard]] Result<void> remoteWriteResult(const Result<EgressResponse> &answer);

} // namespace mdash
