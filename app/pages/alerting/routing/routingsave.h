#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "client/clusterclient.h"
#include "models/jobs.h"
#include "pages/alerting/routing/routingparts.h"

namespace mdash::console {

/// The routing document, both as complete JSON for writing back and parsed for display.
struct RoutingDocument
{
    JsonTree whole;
    ListedRouting::Config listed;
};
void readRouting(ClusterClient &client, QObject *context, std::function<void(const Result<RoutingDocument> &)> done);

/// Another user changed a part after it was read.
struct RoutingConflict
{
    JsonTree stored; // null if the part was deleted
    QString message; // describes who changed what
};

/// Applies @p changes to the latest document, as one job and one new version. Concurrent changes to other parts are kept. If a part no
/// longer equals its `before`, nothing is stored, and the callback gets an error and a conflict.
using RoutingSaved = std::function<void(const Result<void> &, const std::optional<RoutingConflict> &)>;
void saveRouting(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<RoutingChange> changes,
                 RoutingSaved done);

} // namespace mdash::console
