#pragma once

#include "features/alerting/outbox/toldset.h"
#include "features/alerting/routing/suppression.h"

namespace mdash {

/// Of a message: a row of alert_outbox. Superseded and Dead ones were not delivered, or nobody knows.
enum class MessageState { Queued, Claimed, Sending, Sent, Unknown, Dead, Superseded, Withheld };
[[nodiscard]] QLatin1StringView nameOf(MessageState state); // as stored and as the API says it
[[nodiscard]] MessageState messageStateOf(QStringView name); // Dead for what is no name

/// The newest message that an integration had of a group.
struct LastMessage
{
    std::string nkey;
    MessageState state = MessageState::Queued;
    int fence = 0; // how often somebody took it to send it; 0 and Dead: it cannot be sent as long as the configuration says so
    int doubts = 0; // events after which it may have arrived although nobody knows
    qint64 configVersion = 0, decidedAt = 0;
    ToldSet tells;
    qint64 waitingSince = 0; // when it was decided, or the first of those that it superseded
};

/// What one integration knows of a group: a row of alert_told and of the message it names.
struct ToldIntegration
{
    QString integrationUid;
    qint64 seq = 0;
    ToldSet told; // before the last message
    qint64 toldAt = 0;
    std::optional<LastMessage> last;

    /// The last message is sent now.
    [[nodiscard]] bool isBusy() const { return last && (last->state == MessageState::Claimed || last->state == MessageState::Sending); }
    /// It has arrived, or nobody will know; or the old system has told it, beside which this one is on trial.
    [[nodiscard]] bool isTold() const
    {
        return last && (last->state == MessageState::Sent || last->state == MessageState::Unknown || last->state == MessageState::Withheld);
    }
    /// What the receiver holds as firing.
    [[nodiscard]] ToldSet held() const;
    [[nodiscard]] qint64 lastToldAt() const { return isTold() ? last->decidedAt : toldAt; }
};

/// Everything that decide() looks at. What is referred to outlives the answer.
struct FlushQuestion
{
    const NotificationConfig &config;
    const NotificationRoute &route;
    std::vector<AlertInstance> instances; // of the group
    std::vector<ToldIntegration> told;
    std::vector<Silence> silences; // that hold
    std::vector<Labels> firingLabels; // of the whole organisation; needed only with inhibit rules
    qint64 gridFrom = 0; // flushes are at gridFrom + k * group interval
    qint64 instant = 0;
    qint64 slotAt = 0; // before it, only fallbacks are decided
    std::vector<Silence> acknowledgements; // also those that have ended

    /// Sorts @p all into those that matter at the instant.
    void takeSilences(const std::vector<Silence> &all);
};

enum class FlushReason {
    // a message is written:
    Fires,
    Resolved,
    Repeats,
    Rerouted,
    // none is:
    Unchanged, // it knows
    Waits, // its last message is under way, or will be tried again
    Muted,
    Inactive, // timings; `detail` names one
    Suppressed, // all that is new is silenced or inhibited; `detail` names the silences
    NotWanted, // something resolved, and it does not want to hear of that
    StandsBy, // it is the fallback of one that does not fail
};
[[nodiscard]] QLatin1StringView nameOf(FlushReason reason);

/// A message to be written. Instances by their place in the question.
struct MessageContent
{
    std::vector<std::size_t> firing, resolved;
    ToldSet tells; // what the receiver holds once it has the message
    [[nodiscard]] bool isResolved() const { return firing.empty(); }
};

/// What a flush decides for one integration.
struct IntegrationFlush
{
    QString integrationUid;
    FlushReason reason = FlushReason::Unchanged;
    QStringList detail;
    std::optional<MessageContent> message;
    bool supersedesLast = false; // that message is queued and out of date
    std::optional<ToldSet> told; // to be stored as what it knew before `message`
    qint64 toldAt = 0;
    QString inPlaceOf; // the contact point whose integration fails
    QStringList notes; // what people read first in `message`

    /// Of `message`: "firing", "resolved" or "repeat".
    [[nodiscard]] QString kind() const;
};

struct FlushAnswer
{
    std::vector<IntegrationFlush> integrations;
    QStringList removedIntegrations; // no contact point has them any more: their queued messages end
    std::vector<std::size_t> settled; // instances that resolved and that nobody holds as firing: they leave the group
    qint64 nextFlushAt = 0;
    std::optional<qint64> fallbackLookAt; // before that: a message is open that somebody stands by for
};

/// What is to be told of a group at an instant, to whom and why. Pure: each node gives the same answer to the same rows.
[[nodiscard]] FlushAnswer decide(const FlushQuestion &question);

/// The first slot of a group's grid after @p instant.
[[nodiscard]] qint64 nextSlot(const NotificationRoute &route, qint64 gridFrom, qint64 instant);

constexpr qint64 latestLook = 5'000; // ms by which nodes may be late for a slot; a repetition does not wait a whole interval for that
constexpr qint64 flushAgainAfter = 5'000; // ms, while a message is under way
constexpr qint64 neverFlushed = std::numeric_limits<qint64>::max(); // alert_group.next_flush_at of an idle group

} // namespace mdash
