#include "simulator/outlet.h"

#include "simulator/simulatednode.h"
#include "simulator/teamcheck.h"

#include <QDateTime>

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
    const QString &uid = attempt->message.integrationUid;
    if (uid == u"hook" && m_world.hasTeamEvent({TeamEvent::Kind::IntegrationFails}, 0ms))
        return end(attempt, DeliveryResult::NotDelivered);
    const std::vector<JsonValue> alerts = attempt->outgoing.payload()["alerts"].elements();
    if (m_world.team && alerts.front()["labels"]["team"].exists()) {
        for (const std::string_view status : {"firing", "resolved"}) { // a successor counts first
            for (const JsonValue &alert : alerts) {
                if (alert["status"].string() == status)
                    m_world.team->add(uid, alert);
            }
        }
        return end(attempt, DeliveryResult::Delivered);
    }
    if (uid != u"pager") // of a cluster that a new node has created, without the users' contact point
        return end(attempt, DeliveryResult::Delivered);
    const Fault *slow = m_world.active(Fault::Kind::SlowReceiver), *failing = m_world.active(Fault::Kind::FailingReceiver);
    const JsonValue alert = alerts.front(), posted = alert["annotations"]["value"];
    const Process &process = *m_world.node(m_node).process;
    Delivery delivery{.name = alert["labels"]["alertname"].text(),
                      .isFiring = alert["status"].string() == "firing",
                      .value = posted.exists() ? posted.text().toInt() : static_cast<int>(alert["values"]["B"].number()),
                      .key = attempt->message.idempotencyKey,
                      .body = attempt->message.payload,
                      .at = m_world.now(),
                      .respondsAt = m_world.now() + (slow ? slow->delay : 50ms),
                      .startedAt = fromEpochMillis(QDateTime::fromString(alert["startsAt"].text(), Qt::ISODateWithMs).toMSecsSinceEpoch()) -
                                   startOfTime,
                      .node = m_node,
                      .isFromCopy = attempt->message.isInOutage,
                      .unansweredBy = failing,
                      .clusterId = attempt->message.isInOutage ? process.copyServer->clusterId : process.member->clusterId,
                      .knownTo = {{m_node, m_world.now()}}};
    if (failing && failing->how != u"drops") {
        m_world.note(u"the receiver %1 %2"_s.arg(failing->how, delivery.text()));
        if (failing->how == u"rejects")
            m_world.rejectedKeys.insert(delivery.key);
        return end(attempt, failing->how == u"rejects" ? DeliveryResult::Rejected : DeliveryResult::NotDelivered);
    }
    m_world.note(u"the receiver gets "_s + delivery.text());
    m_world.outcome.deliveriesHash = qHashMulti(m_world.outcome.deliveriesHash, delivery.at.count(), delivery.text());
    m_open.push_back({attempt, &m_world.deliveries.emplace_back(std::move(delivery))});
}

void Outlet::abort()
{
    for (const Open &open : m_open) {
        open.delivery->unansweredBy = m_world.faultSince({Fault::Kind::SlowReceiver}, open.delivery->at);
        open.delivery->respondsAt = m_world.now();
    }
    record();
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
    std::vector<Delivery *> inTime; // before their leases ended
    std::erase_if(m_open, [&](const Open &open) {
        if (open.delivery->respondsAt > m_world.now())
            return false;
        end(open.attempt, open.delivery->unansweredBy ? DeliveryResult::Ambiguous : DeliveryResult::Delivered);
        if (m_deps.boot.now() < open.attempt->leaseEndsAt.load())
            inTime.push_back(open.delivery);
        return true;
    });
    const DeliveryAttempts complete = m_recorder.record(std::exchange(m_ended, {}));
    for (const DeliveryAttemptPtr &attempt : complete)
        m_sending.erase(m_sending.find(attempt->message.idempotencyKey));
    for (Delivery *delivery : inTime) {
        delivery->isRecorded = !complete.empty() && m_world.now() < delivery->respondsAt + AttemptRecorder::renewalInterval;
        if (!delivery->isFromCopy && !complete.empty())
            delivery->knownTo[sharedDatabase] = m_world.now();
    }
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
