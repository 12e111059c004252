#pragma once

namespace mdash {

class EventBus;
class LiveHub;

/// Tells live clients what the cluster's events say: dashboards that were saved or deleted, and rights, sessions and accounts that
/// may have ended. Costs nothing while nobody is connected. Call before the bus starts.
void followEvents(EventBus &bus, LiveHub &hub);

/// Looks whether those who are connected may stay, for what no event tells: call each 30 s, and when LiveHub::isReviewDue.
void reviewClients(LiveHub &hub, bool checksDashboards);

} // namespace mdash
