#pragma once

#include "features/alerting/delivery/attemptrecorder.h"
#include "features/alerting/delivery/notificationsender.h"
#include "simulator/world.h"

namespace mdash::simulator {

/// Takes the place of NotificationSender's threads and network. The steps of an attempt are those of the product's AttemptRecorder.
class Outlet final : public NotificationOutlet
{
public:
    Outlet(World &world, int node, const bool &isFrozen, SenderDependencies deps);

    [[nodiscard]] UserText unsendableReason(const Integration &) const override { return {}; }
    [[nodiscard]] SendSlots currentSlots() override { return m_slots; }
    [[nodiscard]] bool isSending(const std::string &idempotencyKey) const override { return m_sending.contains(idempotencyKey); }
    [[nodiscard]] DeliveryJournal &journal() override { return m_journal; }
    void send(const std::vector<Order> &orders) override;
    [[nodiscard]] bool isIdle() const { return m_accepted.empty() && m_open.empty(); }
    /// As NotificationSender does when it has waited long enough for the responses. Call from outside the fibers.
    void abort();

private:
    struct Open
    {
        DeliveryAttemptPtr attempt;
        Delivery *delivery;
    };
    void run();
    void begin(const DeliveryAttempts &attempts);
    void deliver(const DeliveryAttemptPtr &attempt);
    void end(const DeliveryAttemptPtr &attempt, DeliveryResult result);
    void record();

    World &m_world;
    const int m_node;
    const SenderDependencies m_deps;
    DeliveryJournal m_journal{m_deps.dataFolder, m_deps.clock};
    AttemptRecorder m_recorder{m_deps, m_journal};
    SendSlots m_slots;
    std::multiset<std::string> m_sending;
    DeliveryAttempts m_accepted, m_ended;
    std::vector<Open> m_open;
    Fiber m_fiber;
};

} // namespace mdash::simulator
