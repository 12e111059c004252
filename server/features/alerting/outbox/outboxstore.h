#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "features/alerting/outbox/flush.h"
#include "platform/storage/columns.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// The result of a finished delivery attempt.
enum class DeliveryResult {
    Delivered,
    NotDelivered, // certainly not: no byte of the body was sent, or the receiver did not accept it
    Rejected, // permanently; a retry would fail too
    Ambiguous,
};

struct DeliveryReport
{
    DeliveryResult result = DeliveryResult::NotDelivered;
    UserText detail; // error message; empty on success
    std::optional<TimePoint> armedAt{}; // when the request body was released, by this node's estimate of the database's clock
    TimePoint endedAt{};
    Millis retryAfter{0};
    bool isTimeout = false; // the receiver did not respond in time
    UserText reason{}; // as Error::reason
};

/// A notification that can be claimed: it is queued, or its claim has expired.
struct PendingNotification
{
    std::string idempotencyKey;
    OrgId orgId;
    QString integrationUid;
    NotificationState state = NotificationState::Queued;
    int fence = 0;
    qint64 configVersion = 0; // the organisation's latest
};

struct FinishedAttempt
{
    const ClaimedNotification &message;
    const DeliveryReport &report;
    std::string_view receipt{}; // stored unless empty
};

/// Writes alert_outbox. Each delivery step takes any number of rows in one commit, and checks that the node may still take the step, so a
/// node that hung or lost its lease changes nothing.
class OutboxStore
{
public:
    static constexpr int maxFound = 1'024;
    static constexpr Millis claimDuration{10'000};
    using Claims = std::vector<const ClaimedNotification *>;
    using Owned = std::set<const ClaimedNotification *>; // those of the given claims that have not been lost

    /// @p owner is "node id/incarnation". @p queue names the tables: `alert`, or `report` for report_outbox and report_attempt.
    /// The owner may be omitted for the changes that need no claim.
    explicit OutboxStore(Database &database, QString owner = {}, const QString &queue = QStringLiteral("alert"))
        : m_database(database), m_owner(std::move(owner)), m_messages(queue + QStringLiteral("_outbox")),
          m_attempts(queue + QStringLiteral("_attempt"))
    {}

    /// Due notifications. Organisations and integrations take turns. Includes those with an expired claim if @p mayTakeOver.
    /// @p condition is SQL that restricts the rows further.
    [[nodiscard]] Result<std::vector<PendingNotification>> findDue(bool mayTakeOver, const QString &condition = {});
    /// Notifications claimed by previous incarnations of this node, which have certainly stopped.
    [[nodiscard]] Result<std::vector<PendingNotification>> findOfPreviousIncarnations(const QString &condition = {});
    /// Those of @p keys whose rows another transaction has locked.
    [[nodiscard]] static Result<std::set<std::string>> lockedAmong(Database &database, const SqlValues &keys);
    /// Omits notifications for which another node was faster. Also omits those that may have been sent and must not be resent, and sets
    /// their state to unknown.
    [[nodiscard]] Result<std::vector<ClaimedNotification>> claimAll(const std::vector<PendingNotification> &messages);
    /// Extends the claims to @p lease from now.
    [[nodiscard]] Result<Owned> renewAll(const Claims &claims, Millis lease);
    /// Records that the bodies are about to be sent, and allows @p lease for that. No byte may be sent for a lost claim.
    [[nodiscard]] Result<Owned> armAll(const Claims &claims, Millis lease);
    /// Writes the results and the attempts. For a lost claim, writes only the attempt.
    Result<Owned> finishAll(const std::vector<FinishedAttempt> &attempts);
    /// Gives up the claims without an attempt. The notifications are due again after @p delay.
    Result<void> requeue(const Claims &claims, Millis delay, const QString &reason);
    /// Finishes the notifications without an attempt, because another system sends them.
    Result<void> markShadowed(const Claims &claims, const QString &reason);

    // The steps for one notification. False means that the claim has been lost.
    [[nodiscard]] Result<std::optional<ClaimedNotification>> claim(const PendingNotification &message);
    [[nodiscard]] Result<bool> renew(const ClaimedNotification &message, Millis lease);
    [[nodiscard]] Result<bool> arm(const ClaimedNotification &message, Millis lease);
    Result<bool> finish(const ClaimedNotification &message, const DeliveryReport &report);

    // Changes that need no claim. In a transaction, those that return nothing may be deferred.
    Result<void> insert(const std::vector<ColumnValues> &rows);
    Result<void> insertOrReplace(const ColumnValues &row);
    Result<void> supersede(const SqlValues &keys);
    /// Supersedes what is queued or in flight.
    Result<void> supersedePending(const std::string &groupId, const QString &integrationUid);
    /// Fails those that are still queued.
    Result<void> cancel(const SqlValues &keys, const QString &reason);
    /// The same, because their alerts have ended.
    Result<void> cancelLapsed(const SqlValues &keys);
    Result<void> markPossibleDuplicates(const SqlValues &keys);
    Result<void> setNotifiedSet(const std::string &key, const NotifiedSet &notifiedSet);
    /// Stores that the attempt under the claim @p fence was delivered.
    Result<void> confirm(const std::string &key, int fence, const std::string &receipt);
    /// Stores that its body may have left, which whoever takes it over must know.
    Result<void> markSending(const std::string &key, int fence);
    /// Queues a failed notification again. Returns false if it is in another state.
    Result<bool> retry(const QString &key);
    /// Returns false unless its delivery status was unknown.
    Result<bool> markDelivered(OrgId orgId, const QString &key);
    /// Returns the number of failed notifications that were not dismissed yet.
    Result<qint64> dismiss(OrgId orgId, const QStringList &keys, const QString &who);
    /// With their attempts.
    Result<void> remove(const SqlValues &keys);

private:
    struct Claimable;
    [[nodiscard]] Result<std::vector<PendingNotification>> find(const QString &where, const QString &condition, const SqlValues &values);
    [[nodiscard]] Result<std::vector<Claimable>> lockClaimable(const std::vector<PendingNotification> &messages);
    Result<void> countAbandonedAttempts(std::vector<ClaimedNotification> &claimed);
    Result<qint64> updateOwned(const Claims &claims, const QString &change, const SqlValues &values, const QString &condition);
    [[nodiscard]] Result<Owned> findOwned(const Claims &claims, const QString &condition);
    Result<Owned> writeResults(const std::vector<FinishedAttempt> &attempts);

    Database &m_database;
    const QString m_owner;
    const QString m_messages, m_attempts; // tables
};

/// The state of a notification after @p attempt.
[[nodiscard]] NotificationState stateAfter(const FinishedAttempt &attempt);
/// The row of the attempts table. @p isOwned is false if another node had taken over.
[[nodiscard]] ColumnValues finishedAttemptRow(const FinishedAttempt &attempt, const QString &owner, bool isOwned);

/// The delay after a notification has failed the given number of times: 1 s, doubling up to a minute, with ±20% jitter.
[[nodiscard]] Millis deliveryBackoff(int attempts);

} // namespace mdash
