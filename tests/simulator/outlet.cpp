#include "simulator/outlet.h"

namespace mdash::simulator {

Outlet::Outlet(World &world, int node, const bool &isFrozen, SenderDependencies deps)
    : m_world(world), m_node(node), m_deps(std::move(deps)), m_fiber(world.scheduler, isFrozen, [this] { run(); })
{}

void Outlet::send(const std::vector<Order> &orders)
{
    m_deps.countInProgress(static_cast<int>(orders.size()));
    for (const auto &[message, config] : orders) {
        const auto attempt = std::make_shared<DeliveryAttempt>(message, *findIntegration(*config, message.integrationUid).second,
                                                               config->templates, m_deps.boot.now());
        m_slots.take({message.orgId, message.integrationUid}, false);
        m_sending.insert(message.idempotencyKey);
        if (m_journal.has(message.idempotencyKey))
            end(attempt, DeliveryResult::Delivered);
        else
            m_accepted.push_back(attempt);
        m_fiber.wake();
    }
}

void Outlet::begin(const DeliveryAttempts &attempts)
{
    const auto prepare = [&](const Error & = {}) { return m_recorder.prepare(attempts); };
    if (prepare().or_else(prepare)) { // a real connection that was cut while idle repeats its read
        m_world.scheduler.sleep(20ms); // connects
        m_recorder.arm(attempts);
        m_world.scheduler.sleep(5ms);
    }
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (attempt->isArmed() && attempt->mayWrite(m_deps.boot.now()))
            deliver(attempt);
        else
            end(attempt, DeliveryResult::NotDelivered);
    }
}

void Outlet::deliver(const DeliveryAttemptPtr &attempt)
{
    Delivery delivery{m_world.now(), m_node, attempt->message.isInOutage};
    QString text = u"the receiver gets from %1%2:"_s.arg(QChar(u'a' + m_node), delivery.isFromCopy ? u" (copy)"_s : QString());
    for (const JsonValue &alert : attempt->outgoing.payload()["alerts"].elements()) {
        const JsonValue posted = alert["annotations"]["value"];
        delivery.alerts.push_back({std::string(alert["labels"]["alertname"].string()), alert["status"].string() == "firing",
                                   posted.exists() ? posted.text().toInt() : static_cast<int>(alert["values"]["B"].number())});
        text += u" %1 %2 (%3)"_s.arg(alert["labels"]["alertname"].text(), alert["status"].text()).arg(delivery.alerts.back().value);
    }
    m_world.note(text);
    const Fault *slow = m_world.active(Fault::Kind::SlowReceiver);
    delivery.respondsAt = m_world.now() + (slow ? slow->delay : 50ms);
    m_open.push_back({attempt, delivery.respondsAt, m_world.deliveries.size()});
    m_world.deliveries.push_back(std::move(delivery));
}

void Outlet::end(const DeliveryAttemptPtr &attempt, DeliveryResult result)
{
    const Millis now = m_deps.boot.now();
    attempt->outcome.report = {.result = result,
                               .detail = result == DeliveryResult::Delivered ? QString() : u"aborted"_s,
                               .armedAt = attempt->isArmed() ? std::optional(attempt->armedAt.load()) : std::nullopt,
                               .endedAt = attempt->databaseTime(now)};
    const auto outcome = result == DeliveryResult::Delivered ? SendSlots::Outcome::Delivered : SendSlots::Outcome::NotAttempted;
    m_slots.release({attempt->message.orgId, attempt->message.integrationUid}, false, outcome, now);
    m_ended.push_back(attempt);
}

void Outlet::record()
{
    std::vector<std::size_t> inTime; // before their leases ended
    std::erase_if(m_open, [&](const Open &open) {
        if (open.respondsAt > m_world.now())
            return false;
        end(open.attempt, DeliveryResult::Delivered);
        if (m_deps.boot.now() < open.attempt->leaseEndsAt.load())
            inTime.push_back(open.delivery);
        return true;
    });
    const DeliveryAttempts complete = m_recorder.record(std::exchange(m_ended, {}));
    for (const DeliveryAttemptPtr &attempt : complete)
        m_sending.erase(m_sending.find(attempt->message.idempotencyKey));
    for (const std::size_t delivery : inTime)
        m_world.deliveries.at(delivery).isConfirmed = !complete.empty();
    if (!complete.empty())
        m_deps.onProgress();
}

void Outlet::run()
{
    for (;;) {
        m_world.scheduler.wait(m_recorder.isIdle() ? 1h : m_ended.empty() ? 250ms : 0ms);
        m_recorder.renew();
        record();
        if (!m_accepted.empty())
            begin(std::exchange(m_accepted, {}));
    }
}

} // namespace mdash::simulator
