#include "simulator/knowledge.h"

#include "simulator/simulatednode.h"

namespace mdash::simulator {

bool Knowledge::canLearn(int learner, int from) const
{
    if (learner == sharedDatabase || from == sharedDatabase)
        return m_world.node(learner == sharedDatabase ? from : learner).hasWorkingDatabase();
    const auto takesPart = [](const SimulatedNode &node) { return node.isRunning() && !node.isAstray() && !node.hasWorkingDatabase(); };
    return takesPart(m_world.node(learner)) && takesPart(m_world.node(from)) && m_world.reaches(learner, from);
}

/// After lost commits, only the sender's journal is left. `restore` and `migrate` set that aside too.
void Knowledge::forget(const Fault &fault)
{
    for (Delivery &delivery : m_world.deliveries) {
        const auto stored = delivery.knownTo.find(sharedDatabase);
        const bool isSafe = stored != delivery.knownTo.end() && stored->second < fault.from - fault.delay - 10s;
        const auto isLost = [&](const auto &each) {
            if (fault.kind == Fault::Kind::DataLoss)
                return fault.concerns(each.first);
            if (fault.kind != Fault::Kind::Older || (fault.how == u"migrate" && delivery.name == databaseAlert))
                return false;
            return fault.how == u"migrate" ||
                   (!isSafe && (each.first != delivery.node || (fault.how == u"restore" && !delivery.isFromCopy)));
        };
        if (std::erase_if(delivery.knownTo, isLost) > 0 && (delivery.knownTo.empty() || fault.kind == Fault::Kind::Older))
            delivery.forgottenBy = &fault;
    }
}

void Knowledge::spread(Delivery &delivery, int learner, int from)
{
    const auto known = delivery.knownTo.find(from);
    const bool isOfRetiredCluster = delivery.forgottenBy && delivery.forgottenBy->how == u"migrate";
    if (known == delivery.knownTo.end() || delivery.knownTo.contains(learner) || (isOfRetiredCluster && learner == sharedDatabase))
        return;
    // A node exchanges journals only in outage mode, and writes them back at its end.
    const Millis connection = from == sharedDatabase ? 2 * timers::copyInterval : timers::maxPeerWait;
    const Millis passing = from == sharedDatabase ? 2 * timers::copyInterval : timers::sendPermit;
    if (m_world.now() > m_apartAt[{learner, from}] + connection && m_world.now() > std::max(known->second, delivery.respondsAt) + passing)
        delivery.knownTo[learner] = m_world.now();
}

void Knowledge::step()
{
    for (; m_faults < m_world.faults.size(); ++m_faults)
        forget(m_world.faults[m_faults]);
    const Fault *migration =
        m_world.findFault([](const Fault &fault) { return fault.kind == Fault::Kind::Older && fault.how == u"migrate"; });
    for (Delivery &delivery : m_world.deliveries) { // the copies of a retired cluster send until their nodes join the new one
        if (migration && delivery.clusterId != m_world.database->usersCluster && delivery.name != databaseAlert && !delivery.forgottenBy)
            delivery.forgottenBy = migration;
    }
    for (int learner = sharedDatabase; learner < std::ssize(m_world.nodes); ++learner) {
        for (int from = sharedDatabase; from < std::ssize(m_world.nodes); ++from) {
            if (learner == from || !canLearn(learner, from) || !m_apartAt.contains({learner, from})) {
                m_apartAt[{learner, from}] = m_world.now();
                continue;
            }
            for (Delivery &delivery : m_world.deliveries)
                spread(delivery, learner, from);
        }
    }
}

} // namespace mdash::simulator
