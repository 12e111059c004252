#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/states/alertinstance.h"

#include <span>

// What the replicas of a data source together say about one alert. Pure.
//
// 1. Each server gives the alert a value, from its own data alone. A witness is a server that has seen it true since it was last normal,
//    and has not since found it false three times in a row while another found it true.
//
//    | the server's result                                                    | value    |
//    |------------------------------------------------------------------------|----------|
//    | none: it is down, or has given this rule only errors for five minutes  | left out |
//    | an error, a partial result or no response                              | unknown  |
//    | meets the condition, or has not reached the recovery threshold         | true     |
//    | lacks the series that it last saw true, for fewer evaluations than     |          |
//    | missing_series_evals_to_resolve                                        | unknown  |
//    | anything else                                                          | false    |
//
// 2. The first matching row gives the alert's value.
//
//    | condition                                                              | value    |
//    |------------------------------------------------------------------------|----------|
//    | a server says true                                                     | true     |
//    | the alert fires, and a server says unknown                             | unknown  |
//    | it is pending, and a server that last saw it true says unknown         | unknown  |
//    | it has witnesses among one data source's servers, and all are left out | unknown  |
//    | otherwise                                                              | false    |
//
// Unknown keeps the state: it neither ends an alert or a pending period, nor starts a recovery period, nor lets a pending alert fire.
namespace mdash {

enum class Truth { False, Unknown, True };

/// One evaluation, as it concerns one alert that is pending or firing.
struct ReplicaEvidence
{
    std::span<const AlertOutcome::Server> servers;
    std::span<const AlertOutcome::Verdict> verdicts; // one for each server, or empty if none has the series
    qint64 missingEvaluations = 1;
};

[[nodiscard]] Truth joinVerdicts(const AlertInstance &alert, const ReplicaEvidence &evidence);
/// Whether @p alert has witnesses, of which none has a result.
[[nodiscard]] bool lacksAllWitnesses(const AlertInstance &alert, const ReplicaEvidence &evidence);
/// Adds the evaluation to the witnesses of @p alert. Returns true if what is stored of them has changed.
bool updateWitnesses(AlertInstance &alert, const ReplicaEvidence &evidence);

} // namespace mdash
