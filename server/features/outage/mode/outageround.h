#pragma once

#include "features/outage/mode/observations.h"
#include "features/outage/mode/outagephase.h"

namespace mdash {

/// What the node must do. Each decision starts with none of these.
struct RoundActions
{
    enum class Copy { None, Start, Refresh, Stop };

    std::optional<NotifyMode> notifyMode{}; // of its own set of features
    Copy copy = Copy::None;
    bool keepsJournal = false; // some node may notify from its copy
    bool journalsDeliveries = false; // those that it began with the database have ended
    bool rewindsJournal = false; // the database works again, but may have lost what was written back
    bool writesBack = false;
    bool decidesAgain = false; // a set of features is paused now, and only afterwards can its deliveries be counted
};

/// How the features on the working copy are steered.
struct CopyRole
{
    NotifyMode notifyMode = NotifyMode::Paused;
    Millis notifiesUntil{0};
    CopyAccess access{};
    bool mayMissPostedAlerts = false;
    bool wasConfirmed = false; // by a majority or an operator, at some time
    OutageReport report{};
};

/// What lasts until the incident is over. Times are by the boot clock.
struct IncidentState
{
    std::optional<Millis> pausedAt{}; // of the node's own notifications
    bool isWritingBack = false; // see OutageHeartbeat
    bool suspendsWork = false, freezesAlerting = false;
    bool isYielding = false; // see mustYield()
    Millis yieldsUntil{0}, defersUntil{0}; // for peers that only call: the notifications, and the role of the sender
    std::optional<CopyRole> copy{};
};

struct OutageRound
{
    OutagePhase phase = OutagePhase::Starting;
    PeerStatus status{};
    RoundActions actions{};
    IncidentState incident{};
    bool mayMissPostedAlerts = false; // see OutageControl
    std::optional<Millis> cutOffAt{}; // when another node last did the alerting while this one's database failed

    [[nodiscard]] bool isIncident() const { return phase != OutagePhase::Starting && phase != OutagePhase::Normal; }
};

/// Pure, and the only writer of an OutageRound. Call it after each step of a round, then publish the status and carry out the actions. It
/// decides as much as the steps so far allow.
[[nodiscard]] OutageRound decideRound(const NodeObservations &node, const IncidentObservations &seen, const OutageRound &previous);

} // namespace mdash
