#pragma once

#include "base/id.h"
#include "features/live/linemetrics.h"

namespace mdash {

class LiveHub;

/// Where measurements in InfluxDB's line protocol go: each to the channel stream/<streamId>/<measurement>.
struct LivePush
{
    OrgId orgId;
    std::string streamId;
    LineForm form = LineForm::LabelsColumn;

    /// Fails with InvalidInput, and then publishes nothing.
    Result<void> publish(LiveHub &hub, std::string_view lines) const;
};

} // namespace mdash
