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

// The decisions of a round, in their order. They are pure, and the only writers of an OutageRound. After each, publish the status and carry
// out the actions. A decision may be repeated with newer observations. Only a node in an incident goes on after the first.

/// Whether there is an incident, and whether the way back begins.
[[nodiscard]] OutageRound decideBeforePoll(const NodeObservations &node, const IncidentObservations &seen, OutageRound round);
/// Whether to pause the node's own notifications, and to start or refresh the working copy.
[[nodiscard]] OutageRound decideAfterPoll(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                                          OutageRound round);
/// Whether the working copy sends and serves, and whether the incident is over.
[[nodiscard]] OutageRound decideAfterExchange(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                                              const JournalExchange &exchange, OutageRound round);

} // namespace mdash
