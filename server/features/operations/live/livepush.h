#pragma once

#include "base/id.h"
#include "features/operations/live/linemetrics.h"

namespace mdash {

class LiveHub;

/// Publishes measurements in InfluxDB line protocol, each to the channel stream/<streamId>/<measurement>.
struct LivePush
{
    OrgId orgId;
    std::string streamId;
    LineForm form = LineForm::LabelsColumn;

    /// Fails with InvalidInput, in which case nothing is published.
    Result<void> publish(LiveHub &hub, std::string_view lines) const;
};

} // namespace mdash
