#pragma once

#include "api/codec/described.h"

#include <QString>

#include <map>
#include <vector>

// GET /api/alerting/delivery-status: totals over all stored notifications of the organisation, without tests.
//   pending  queued or being sent
//   overdue  the pending ones that had a failed attempt or have waited for more than a minute
//   failed   in state dead or unknown, not dismissed, and no later one of the same group and integration was delivered
// An alert group whose flush is overdue has no notification yet. It counts as one pending and overdue one, and in `overdueFlushes`.
// With `brief=true` the history is not counted: `states` and `nodes` are empty, and `receivers` has only those with undelivered
// notifications. Badges use that form.

namespace mdash {

struct ReceiverDeliveryStatus
{
    QString name; // contact point name
    qint64 pending = 0, overdue = 0, failed = 0;
    QString lastError; // error of the newest overdue or failed notification
    qint64 sent = 0;
    friend bool operator==(const ReceiverDeliveryStatus &, const ReceiverDeliveryStatus &) = default;
};
template<>
inline constexpr auto members<ReceiverDeliveryStatus> =
    MemberList{member("name", &ReceiverDeliveryStatus::name),           member("pending", &ReceiverDeliveryStatus::pending),
               member("overdue", &ReceiverDeliveryStatus::overdue),     member("failed", &ReceiverDeliveryStatus::failed),
               sparse("lastError", &ReceiverDeliveryStatus::lastError), sparse("sent", &ReceiverDeliveryStatus::sent)};

struct NodeDeliveryStatus
{
    QString id, name; // the name is the id once the node has been removed
    qint64 sent = 0, sending = 0, possibleDuplicates = 0;
    friend bool operator==(const NodeDeliveryStatus &, const NodeDeliveryStatus &) = default;
};
template<>
inline constexpr auto members<NodeDeliveryStatus> =
    MemberList{member("id", &NodeDeliveryStatus::id), member("name", &NodeDeliveryStatus::name), member("sent", &NodeDeliveryStatus::sent),
               member("sending", &NodeDeliveryStatus::sending), member("possibleDuplicates", &NodeDeliveryStatus::possibleDuplicates)};

struct DeliveryStatus
{
    qint64 pending = 0, overdue = 0, failed = 0;
    qint64 oldestPendingSeconds = 0;
    std::vector<ReceiverDeliveryStatus> receivers; // by name
    std::vector<NodeDeliveryStatus> nodes;
    std::map<QString, qint64> states; // by NotificationEntry::state
    qint64 now = 0; // epoch ms by the database clock
    qint64 overdueFlushes = 0;
    bool shadowMode = false; // the whole organisation sends nothing

    /// The number of notifications that need attention. Badges show it.
    [[nodiscard]] qint64 problems() const { return overdue + failed; }
    friend bool operator==(const DeliveryStatus &, const DeliveryStatus &) = default;
};
template<>
inline constexpr auto members<DeliveryStatus> = MemberList{member("pending", &DeliveryStatus::pending),
                                                           member("overdue", &DeliveryStatus::overdue),
                                                           member("failed", &DeliveryStatus::failed),
                                                           member("oldestPendingSeconds", &DeliveryStatus::oldestPendingSeconds),
                                                           member("receivers", &DeliveryStatus::receivers),
                                                           member("nodes", &DeliveryStatus::nodes),
                                                           member("states", &DeliveryStatus::states),
                                                           member("now", &DeliveryStatus::now),
                                                           sparse("overdueFlushes", &DeliveryStatus::overdueFlushes),
                                                           sparse("shadowMode", &DeliveryStatus::shadowMode)};

/// POST /api/alerting/notifications/dismiss: all failed notifications that the caller may read.
struct NotificationDismissal
{
    qint64 until = 0; // epoch ms; later failures stay, because the caller has not seen them
    QString receiver; // empty for all contact points
    friend bool operator==(const NotificationDismissal &, const NotificationDismissal &) = default;
};
template<>
inline constexpr auto members<NotificationDismissal> =
    MemberList{member("until", &NotificationDismissal::until), sparse("receiver", &NotificationDismissal::receiver)};

} // namespace mdash
