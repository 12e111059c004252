#pragma once

#include "simulator/users.h"

namespace mdash::simulator {

/// Compares what the receiver gets, and whom the nodes admit, with the promises of the README and docs/operate/database-outage.md. It knows
/// the faults, and not what the nodes believe.
class Oracle
{
public:
    Oracle(World &world, const Users &users) : m_world(world), m_users(users) {}

    /// Call after each step.
    void check();
    /// Call after the quiet end of a run.
    void checkRecovery();

private:
    struct Incident
    {
        bool isFiring = false;
        int episode = 0; // the newest that has fired
        Millis notifiedAt{0};
        std::optional<int> copyOf; // the node whose copy sent the last notification
        Millis partitionedAt = -1h; // when a copy last sent it during a partition
        std::size_t lastDelivery = 0;
        std::vector<std::size_t> unused; // the deliveries that have not explained a duplicate yet
        std::map<std::pair<int, bool>, std::size_t> deliveries; // the last, by episode and status
    };
    void checkDelivery(std::size_t index);
    [[nodiscard]] bool takeInterruptedDelivery(Incident &incident);
    void checkDuplicate(const Delivery &duplicate, const Delivery &earlier, const QString &name);
    void checkResolution(const Delivery &delivery, const Delivery::Alert &alert, const Signal &signal);
    void checkSilence(const Delivery &delivery, const Delivery::Alert &alert, const Signal &signal);
    void checkAccess(SimulatedNode &node);
    [[nodiscard]] bool isOverwrittenByOtherSide(const Signal &signal);
    void checkProgress(const Signal &signal);
    void checkOutageProgress();
    [[nodiscard]] bool isAnyoneAble(const Signal &signal) const;
    [[nodiscard]] bool hasFreshCopy(const SimulatedNode &node) const;
    [[nodiscard]] bool wasConfused(Millis since) const;
    [[nodiscard]] Millis quietFor() const { return m_world.now() - m_world.disturbedAt; }

    World &m_world;
    const Users &m_users;
    std::size_t m_checked = 0; // deliveries
    std::map<std::string, Incident> m_incidents; // at the receiver, by the alert's name
    std::map<int, Millis> m_lackedDatabaseAt; // by node; also while it did not run
    Millis m_splitAt = -1h; // when a node was last in another cluster than the users' one
    Millis m_servedAt{0}; // the users' database, for any node
    std::map<int, Millis> m_unaware; // by node: when it last could not know that another has the database
};

} // namespace mdash::simulator
