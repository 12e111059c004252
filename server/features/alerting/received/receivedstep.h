#pragma once

#include "features/alerting/evaluation/alertprogress.h"
#include "features/alerting/received/receivedalertsstore.h"

namespace mdash {

/// What has to be written when received alerts are as somebody says at an instant. Plain value.
struct ReceivedStep
{
    qint64 now = 0, tick = 0;
    ReceivedAlerts changed{}, ended{};
    std::vector<AlertInstance> instances{};
    std::vector<AlertTransition> transitions{};

    /// @p before is null if the alert is new.
    void follow(const std::string &hash, const ReceivedAlert *before, ReceivedAlert alert);
};

} // namespace mdash
