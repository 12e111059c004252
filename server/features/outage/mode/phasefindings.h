#pragma once

#include "features/outage/mode/outageround.h"

namespace mdash {

/// For a node outside an incident. @p self is its current status.
[[nodiscard]] PhaseFinding findIncident(const NodeObservations &node, const PeerStatus &self, std::optional<Millis> cutOffAt);
/// For a node in an incident, before it polls.
[[nodiscard]] PhaseFinding findDatabaseState(const NodeObservations &node, const IncidentObservations &seen);
/// For a node in an incident, once it has fetched the peers' journals.
[[nodiscard]] PhaseFinding findWayBack(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                                       const JournalExchange &exchange, const OutageRound &round);

/// Whether the database has failed for @p time, during which no other node did the alerting. For @p cutOffAt, see OutageRound.
[[nodiscard]] bool isClusterFailingFor(Millis time, const DatabaseVerdict &database, std::optional<Millis> cutOffAt);

} // namespace mdash
