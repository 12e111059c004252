#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/datasources/queries/datasourcehttp.h"

#include <set>

// Writes the results of recording rules to a data source with the Prometheus remote write protocol, version 1.

namespace mdash {

/// The series of one write.
struct WrittenSeries
{
    std::string targetUid;
    std::set<std::string> labels; // of each series, encoded
    TimePoint tick{};
    UserText problem{}; // why the write failed
};
[[nodiscard]] WrittenSeries writtenSeriesOf(const std::string &targetUid, const AlertOutcome &outcome);

/// One sample at @p time for each of @p samples, and a stale marker for each of @p ended, which are WrittenSeries::labels. Fails with
/// InvalidInput for a data source that does not support remote write.
[[nodiscard]] Result<EgressRequest> remoteWriteRequest(const DataSourceSettings &target, const std::vector<AlertOutcome::Series> &samples,
                                                       const std::vector<std::string> &ended, TimePoint time);
/// Fails with the error that the data source returned.
[[nodiscard]] Result<void> remoteWriteResult(const Result<EgressResponse> &response);

} // namespace mdash
