#pragma once

#include "base/json.h"
#include "features/alerting/received/receivedalertsstore.h"

namespace mdash {

/// The good alerts of a list count also if others are wrong: Prometheus sends those of all its rules together, and does not try again.
struct PostedAlerts
{
    std::vector<ReceivedAlert> alerts;
    QString problem; // with the first one that is wrong
};

/// Reads `[{labels, annotations, startsAt, endsAt, generatorURL}]`.
[[nodiscard]] PostedAlerts readPostedAlerts(const JsonValue &list);

} // namespace mdash
