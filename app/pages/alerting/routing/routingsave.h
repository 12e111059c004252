#pragma once

#include "api/alertmanageranswers.h"
#include "client/clusterclient.h"
#include "models/jobs.h"
#include "pages/alerting/routing/routingparts.h"

namespace mdash::console {

/// The document whole, so that it can go back, and as lists read it.
struct RoutingDocument
{
    JsonTree whole;
    ListedRouting::Config listed;
};
void readRouting(ClusterClient &client, QObject *context, std::function<void(const Result<RoutingDocument> &)> done);

/// Somebody changed a part after it was read.
struct RoutingConflict
{
    JsonTree stored; // null: it is deleted
    QString sentence; // who changed what
};

/// Applies @p changes to the newest document, as one job and one new version. What others changed in other parts stays. Nothing is stored
/// if one of the parts is no longer as in `before`: the result is then an error, and there is a conflict.
using RoutingSaved = std::function<void(const Result<void> &, const std::optional<RoutingConflict> &)>;
void saveRouting(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<RoutingChange> changes,
                 RoutingSaved done);

} // namespace mdash::console
