#pragma once

#include "simulator/duplicates.h"
#include "simulator/knowledge.h"
#include "simulator/paging.h"

namespace mdash::simulator {

/// Compares what the receiver gets, and whom the nodes admit, with the promises of the README and docs/operate/database-outage.md.
class Oracle
{
public:
    Oracle(World &world, const Users &users) : m_world(world), m_users(users) {}

    /// Call after each step.
    void check();
    /// Call after the quiet end of a run.
    void checkRecovery();

private:
    void checkSilence(const Delivery &delivery, const Signal &signal);
    void checkAccess(SimulatedNode &node);
    void checkService();

    World &m_world;
    const Users &m_users;
    Knowledge m_knowledge{m_world};
    PagingCheck m_paging{m_world, m_users};
    DuplicateCheck m_duplicates{m_world, m_users};
    std::size_t m_checked = 0; // deliveries
    int m_brokenSilence = 0; // the value of the last one
    std::map<int, Millis> m_lackedDatabaseAt; // by node; also while it did not run
    Millis m_servedAt{0}; // the users' database, for any node
    Millis m_lackedMajorityAt{0};
    std::map<int, Millis> m_unaware; // by node: when it last could not know that another has the database
};

} // namespace mdash::simulator
