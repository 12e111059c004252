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
    void start();
    void stop();
    void tick();
    void onLook(const NodeLook &look);
    [[nodiscard]] bool isBusy() const { return hub.clientCount() > 0; }

    [[nodiscard]] LiveFigures figures() const;

    /// For words between nodes that no client hears. @p topic has no slash and no white space; @p listener runs on the relay's thread,
    /// and must be quick. Before start().
    void listen(const std::string &topic, std::function<void(const std::string &)> listener) { m_listeners[topic] = std::move(listener); }
    /// Any thread. May be lost; @p text has no line breaks.
    void tellOthers(const std::string &topic, const std::string &text);

    LiveHub hub;
    LivePresence presence;

private:
    void take(const std::string &topic, const std::string &text);

    NodeBase &m_node;
    std::map<std::string, std::function<void(const std::string &)>> m_listeners;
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
          service(needs.get<LiveNode>().hub, needs.get<LiveNode>().presence, needs.get<DashboardsWorker>().service,
                  needs.get<ContentWorker>().dashboards, needs.get<PeopleWorker>().users, callers, needs.get<SessionsNode>().lifetimes,
                  {needs.get<QueriesWorker>().service, needs.get<PermissionsWorker>().authorizer(), worker.node.clock}),
          routes(needs.get<LiveNode>().hub, service)
    {}
    void declare(Router &router) { routes.declare(router); }

    LiveCallersStore callers;
    LiveService service;
    LiveRoutes routes;
};

} // namespace mdash
