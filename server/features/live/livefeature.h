#pragma once

#include "features/dashboards/dashboardsfeature.h"
#include "features/live/liveroutes.h"
#include "features/queries/queriesfeature.h"
#include "features/sessions/sessionsfeature.h"
#include "platform/cluster/messagerelay.h"
#include "platform/cluster/nodemembership.h"

namespace mdash {

struct LiveWorker;

/// What a node does for its live clients: tells them of events, carries what they say to the other nodes, looks whether they may stay, and
/// sends them away when it leaves.
class LiveNode
{
public:
    using Worker = LiveWorker;

    explicit LiveNode(NodeBase &node);
    void follow(EventBus &bus);
    void attach(PostTo<Worker> post);
    void tick();
    void onLook(const NodeLook &look);
    [[nodiscard]] bool isBusy() const { return hub.clientCount() > 0; }

    LiveHub hub;

private:
    NodeBase &m_node;
    std::unique_ptr<MessageRelay> m_relay; // null on SQLite, where there is only one node
    prometheus::Gauge &m_clients;
    prometheus::Counter &m_lost;
    int m_ticks = 0;
    bool m_wasAway = false; // the database, at the last tick
};

struct LiveWorker
{
    using Needs = Uses<SessionsNode, LiveNode, PeopleWorker, ContentWorker, PermissionsWorker, DashboardsWorker, QueriesWorker>;
    LiveWorker(WorkerBase &worker, Needs needs)
        : callers(worker.database),
          service(needs.get<LiveNode>().hub, needs.get<DashboardsWorker>().service, needs.get<ContentWorker>().dashboards,
                  needs.get<PeopleWorker>().users, callers, needs.get<SessionsNode>().lifetimes,
                  {needs.get<QueriesWorker>().service, needs.get<PermissionsWorker>().authorizer(), worker.node.clock}),
          routes(needs.get<LiveNode>().hub, service, worker.node.clock)
    {}
    void declare(Router &router) { routes.declare(router); }

    LiveCallersStore callers;
    LiveService service;
    LiveRoutes routes;
};

} // namespace mdash
