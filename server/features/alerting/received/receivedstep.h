#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/received/receivedalertsstore.h"

namespace mdash {

/// The writes needed to bring received alerts to their reported state at one time. A plain value.
struct ReceivedStep
{
    TimePoint now{}, tick{};
    ReceivedAlerts changed{}, ended{};
    std::vector<AlertInstance> instances{};
    std::vector<AlertTransition> transitions{};

    /// @p before is null if the alert is new.
    void follow(const std::string &hash, const ReceivedAlert *before, ReceivedAlert alert);
};

} // namespace mdash
