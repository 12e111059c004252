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
    std::string url{}; // to try first for the next write
};
[[nodiscard]] WrittenSeries writtenSeriesOf(const std::string &targetUid, const AlertOutcome &outcome);

/// One sample at @p time for each of @p samples, and a stale marker for each of @p ended, which are WrittenSeries::labels. Fails with
/// InvalidInput for a data source that does not support remote write.
[[nodiscard]] Result<EgressRequest> remoteWriteRequest(const DataSourceSettings &target, const std::vector<AlertOutcome::Series> &samples,
                                                       const std::vector<std::string> &ended, TimePoint time);
/// Where Grafana writes, if that is not the URL of @p request, which remoteWriteRequest() made for @p target. Otherwise empty.
[[nodiscard]] std::string alternativeWriteUrl(const DataSourceSettings &target, const EgressRequest &request);
/// The series of @p request in two requests. Empty if it has only one.
[[nodiscard]] std::vector<EgressRequest> halvesOfWrite(const EgressRequest &request);
/// Its labels, for a message.
[[nodiscard]] std::string firstSeriesOfWrite(const EgressRequest &request);
/// Whether the server works, but does not accept some sample. Thanos says so with 409.
[[nodiscard]] bool isRefusalOfSamples(const Result<EgressResponse> &response);
/// Fails with the error that the data source returned.
[[nodiscard]] Result<void> remoteWriteResult(const Result<EgressResponse> &response);

} // namespace mdash
