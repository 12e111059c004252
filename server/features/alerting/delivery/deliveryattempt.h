#pragma once

#include "features/alerting/integrations/outgoingnotification.h"
#include "platform/work/work.h"

#include <future>

namespace mdash {

/// An attempt to deliver a claimed notification. Passed between its network thread and the sender's database thread. Instants of the type
/// Millis are by the boot clock.
struct DeliveryAttempt
{
    DeliveryAttempt(ClaimedNotification claim, const Integration &integration, const TemplateLibrary::Files &templates, Millis now)
        : outgoing(std::move(claim), integration, templates), startedAt(now)
    {}

    [[nodiscard]] bool isMail() const { return outgoing.settings.type().isMail(); }
    /// Whether the request body was released.
    [[nodiscard]] bool isArmed() const { return armedAt.load() > TimePoint(); }
    [[nodiscard]] TimePoint databaseTime(Millis now) const { return message.claimedAt + (now - startedAt); }
    /// Call before each write of the body. Once it has returned false, the attempt counts as aborted.
    [[nodiscard]] bool mayWrite(Millis now)
    {
        if (now >= leaseEndsAt.load())
            isAborted = true;
        return !isAborted;
    }

    OutgoingNotification outgoing;
    const ClaimedNotification &message = outgoing.claim;
    const Millis startedAt;
    const Work work = Work::current(); // for its label

    // Set before the network is used:
    std::string target; // in PausesStore; empty if the receiver cannot ask for a pause
    std::string reservedTarget; // in PausesStore, for IntegrationType::exclusiveKey
    bool isClaimedAhead = false, isDispatched = false; // see SendSlots::start()
    bool hasFixedTarget = false; // all notifications of the integration have that target
    QFuture<Result<std::string>> image; // finished without a result if no image is wanted
    std::shared_ptr<BodyGate> gate; // for an HTTP request
    std::promise<void> armingEnded; // for an e-mail

    std::atomic<TimePoint> connectedAt{TimePoint()}, armedAt{TimePoint()}; // by the database's clock; zero until then
    std::atomic<Millis> leaseEndsAt{Millis(0)};
    std::atomic<bool> isAborted{false}; // by this node, through no fault of the receiver

    // Set when it ends:
    std::atomic<bool> hasEnded{false};
    enum class Skipped { No, Paused, LeftToOthers, Returned, NotItsTurn };
    Skipped skipped = Skipped::No;
    SendOutcome outcome;
};

using DeliveryAttemptPtr = std::shared_ptr<DeliveryAttempt>;
using DeliveryAttempts = std::vector<DeliveryAttemptPtr>;

} // namespace mdash
