#pragma once

#include "api/codec/described.h"

#include <QString>
#include <QStringList>

#include <map>
#include <optional>
#include <vector>

// Types of GET /api/alerting/notifications, its sub-paths and GET /api/alerting/groups. Times are epoch ms by the database clock.

namespace mdash {

struct NotifiedRule
{
    QString uid, title; // A uid in brackets denotes received alerts or a data source. The title is empty if it is no longer known.
    friend bool operator==(const NotifiedRule &, const NotifiedRule &) = default;
};
template<>
inline constexpr auto members<NotifiedRule> = MemberList{member("uid", &NotifiedRule::uid), member("title", &NotifiedRule::title)};

/// A notification about the alerts of one group, sent to one integration.
struct NotificationEntry
{
    QString idempotencyKey, groupId, integration, receiver, title; // `integration` is a uid, and `receiver` is its contact point
    QString kind; // firing, resolved, repeat or test
    QString state; // queued, claimed, sending, sent, unknown, dead, superseded or withheld
    qint64 firing = 0, resolved = 0;
    qint64 decidedAt = 0;
    std::optional<qint64> finishedAt;
    qint64 attempts = 0; // finished attempts, including those that could not connect
    bool isRepeatPossible = false; // the receiver may have got a duplicate
    QString node; // the node that is sending it, or sent it last
    QString error; // error of the last attempt
    QString fallbackFor; // for a fallback: the contact point that failed
    QString integrationName{}; // "Email", or "Webhook 2" among several of one type; empty if no longer known
    QString problem{}; // "overdue" or "failed", as defined in api/alerting/deliverystatus.h
    QString dismissedBy{};
    std::vector<NotifiedRule> rules{}; // the first ten
    qint64 ruleCount = 0;
    friend bool operator==(const NotificationEntry &, const NotificationEntry &) = default;
};
template<>
inline constexpr auto members<NotificationEntry> = MemberList{member("nkey", &NotificationEntry::idempotencyKey),
                                                              member("groupId", &NotificationEntry::groupId),
                                                              member("integration", &NotificationEntry::integration),
                                                              member("receiver", &NotificationEntry::receiver),
                                                              member("title", &NotificationEntry::title),
                                                              member("kind", &NotificationEntry::kind),
                                                              member("state", &NotificationEntry::state),
                                                              member("firing", &NotificationEntry::firing),
                                                              member("resolved", &NotificationEntry::resolved),
                                                              member("decidedAt", &NotificationEntry::decidedAt),
                                                              member("finishedAt", &NotificationEntry::finishedAt),
                                                              member("attempts", &NotificationEntry::attempts),
                                                              member("repeatPossible", &NotificationEntry::isRepeatPossible),
                                                              sparse("node", &NotificationEntry::node),
                                                              sparse("error", &NotificationEntry::error),
                                                              sparse("inPlaceOf", &NotificationEntry::fallbackFor),
                                                              sparse("integrationName", &NotificationEntry::integrationName),
                                                              sparse("problem", &NotificationEntry::problem),
                                                              sparse("dismissedBy", &NotificationEntry::dismissedBy),
                                                              sparse("rules", &NotificationEntry::rules),
                                                              sparse("ruleCount", &NotificationEntry::ruleCount)};

/// Newest first.
struct NotificationList
{
    std::vector<NotificationEntry> notifications;
    std::optional<QString> next; // `cursor` of the next page; absent on the last page
    QString query{}; // the search that was applied
    friend bool operator==(const NotificationList &, const NotificationList &) = default;
};
template<>
inline constexpr auto members<NotificationList> =
    MemberList{member("notifications", &NotificationList::notifications), member("next", &NotificationList::next),
               sparse("query", &NotificationList::query)};

struct NotificationAttempt
{
    QString node; // node name
    qint64 fence = 0, attempt = 0;
    std::optional<qint64> armedAt, endedAt; // armedAt: when the request body was released for sending; absent if it never was
    // delivered, failed, rejected or unsure; lost if the node stopped, or abandoned if it stopped before sending; settled if a user
    // resolved it
    QString outcome;
    QString detail;
    friend bool operator==(const NotificationAttempt &, const NotificationAttempt &) = default;
};
template<>
inline constexpr auto members<NotificationAttempt> =
    MemberList{member("node", &NotificationAttempt::node),       member("fence", &NotificationAttempt::fence),
               member("attempt", &NotificationAttempt::attempt), member("armedAt", &NotificationAttempt::armedAt),
               member("endedAt", &NotificationAttempt::endedAt), member("outcome", &NotificationAttempt::outcome),
               sparse("detail", &NotificationAttempt::detail)};

/// An alert instance as it was listed in a notification.
struct NotifiedAlert
{
    std::map<QString, QString> labels;
    qint64 startsAt = 0;
    std::optional<qint64> resolvedAt;
    friend bool operator==(const NotifiedAlert &, const NotifiedAlert &) = default;
};
template<>
inline constexpr auto members<NotifiedAlert> =
    MemberList{member("labels", &NotifiedAlert::labels), member("startsAt", &NotifiedAlert::startsAt),
               member("resolvedAt", &NotifiedAlert::resolvedAt)};

/// A period before the delivery of a notification, and its cause.
struct NotificationWait
{
    qint64 from = 0, to = 0;
    QString reason; // docs/reference/notification-details.md lists the reasons
    UserText message;
    friend bool operator==(const NotificationWait &, const NotificationWait &) = default;
};
template<>
inline constexpr auto members<NotificationWait> =
    MemberList{member("from", &NotificationWait::from), member("to", &NotificationWait::to), member("reason", &NotificationWait::reason),
               member("message", &NotificationWait::message)};

/// The sum of a notification's waits that have one cause.
struct WaitTotal
{
    qint64 durationMs = 0;
    QString reason;
    UserText message;
    friend bool operator==(const WaitTotal &, const WaitTotal &) = default;
};
template<>
inline constexpr auto members<WaitTotal> =
    MemberList{member("durationMs", &WaitTotal::durationMs), member("reason", &WaitTotal::reason), member("message", &WaitTotal::message)};

/// Everything that is known about one notification.
struct NotificationDetails
{
    NotificationEntry notification;
    QStringList rules; // uids
    std::vector<NotificationAttempt> attempts;
    UserTextList explanation; // why it was created, its outcome, failovers, and why it may be a duplicate
    RawJson payload; // what the receiver got
    std::vector<NotifiedAlert> alerts{}; // the first 50
    UserText retryRejection{}; // in state dead or unknown: why a retry would be rejected now
    std::vector<NotificationWait> waits{}; // each starts where the one before it ends; the last ends at the delivery, failure or present
    std::map<QString, QString> waitingAlert{}; // labels of the alert that `waits` follows; empty if they start at the creation
    std::vector<WaitTotal> waitTotals{}; // the longest first
    friend bool operator==(const NotificationDetails &, const NotificationDetails &) = default;
};
template<>
inline constexpr auto members<NotificationDetails> = MemberList{member("notification", &NotificationDetails::notification),
                                                                member("rules", &NotificationDetails::rules),
                                                                member("attempts", &NotificationDetails::attempts),
                                                                member("explanation", &NotificationDetails::explanation),
                                                                member("payload", &NotificationDetails::payload),
                                                                sparse("alerts", &NotificationDetails::alerts),
                                                                sparse("retryRefusal", &NotificationDetails::retryRejection),
                                                                sparse("waits", &NotificationDetails::waits),
                                                                sparse("waitingAlert", &NotificationDetails::waitingAlert),
                                                                sparse("waitTotals", &NotificationDetails::waitTotals)};

/// A user's manual resolution of a notification whose delivery status is unknown.
struct NotificationResolution
{
    QString as;
    friend bool operator==(const NotificationResolution &, const NotificationResolution &) = default;
};
template<>
inline constexpr auto members<NotificationResolution> = MemberList{member("as", &NotificationResolution::as, "sent|resend")};

/// What the last flush of a group decided for an integration.
struct FlushedIntegration
{
    QString integration; // uid
    QString
        // A notification was created: fires, resolved, repeats, rerouted. None was created: unchanged, waits, muted, inactive, suppressed,
        // notWanted.
        reason;
    UserText message; // the reason as readable text
    QStringList detail; // names of mute timings or ids of silences
    std::optional<QString> idempotencyKey; // idempotency key of the notification
    friend bool operator==(const FlushedIntegration &, const FlushedIntegration &) = default;
};
template<>
inline constexpr auto members<FlushedIntegration> =
    MemberList{member("integration", &FlushedIntegration::integration), member("reason", &FlushedIntegration::reason),
               member("sentence", &FlushedIntegration::message), sparse("detail", &FlushedIntegration::detail),
               member("nkey", &FlushedIntegration::idempotencyKey)};

struct NotificationGroup
{
    QString groupId;
    std::map<QString, QString> labels;
    qint64 alerts = 0; // alerts that are firing, or whose resolution is not notified yet
    std::optional<qint64> flushedAt, nextFlushAt; // absent if the group was never flushed, and if there is nothing to notify, respectively
    std::vector<FlushedIntegration> integrations;
    friend bool operator==(const NotificationGroup &, const NotificationGroup &) = default;
};
template<>
inline constexpr auto members<NotificationGroup> =
    MemberList{member("groupId", &NotificationGroup::groupId),        member("labels", &NotificationGroup::labels),
               member("alerts", &NotificationGroup::alerts),          member("lookedAt", &NotificationGroup::flushedAt),
               member("nextLookAt", &NotificationGroup::nextFlushAt), member("integrations", &NotificationGroup::integrations)};

struct NotificationGroupList
{
    std::vector<NotificationGroup> groups;
    friend bool operator==(const NotificationGroupList &, const NotificationGroupList &) = default;
};
template<>
inline constexpr auto members<NotificationGroupList> = MemberList{member("groups", &NotificationGroupList::groups)};

} // namespace mdash
