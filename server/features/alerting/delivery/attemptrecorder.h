#pragma once

#include "features/alerting/delivery/deliveryattempt.h"
#include "platform/cluster/workmonitor.h"

#include <set>

namespace mdash {

class DeliveryJournal;
struct SenderDependencies;

/// The database and journal work of NotificationSender. Each step takes all attempts that are waiting for it, so that they share their
/// statements and commits. Create, use and destroy it on one thread.
class AttemptRecorder
{
public:
    static constexpr Millis renewalInterval{3'000};
    /// A pause is checked again after this time, because the integration may have got another URL.
    static constexpr Millis pauseCheckInterval{30'000};

    AttemptRecorder(const SenderDependencies &deps, DeliveryJournal &journal);

    /// Reads the stored data that the requests depend on, and marks the attempts that must be skipped.
    Result<void> prepare(const DeliveryAttempts &attempts);
    /// Records that the bodies may arrive. Aborts the attempts for which that fails.
    void arm(const DeliveryAttempts &attempts);
    /// Renews the leases of all attempts between prepare() and record(), if that is due.
    void renew();
    /// Writes the results of @p ended, and earlier ones that found the database unavailable. Returns the attempts that are now complete.
    DeliveryAttempts record(const DeliveryAttempts &ended);
    /// Whether renew() and record() have nothing left to do.
    [[nodiscard]] bool isIdle() const { return m_leased.empty() && m_unstored.empty(); }

private:
    [[nodiscard]] Result<OutboxStore> connect();
    /// Calls @p write. Once that has met a locked row, it first removes those of @p attempts whose rows are locked, so that they block only
    /// themselves.
    template<class Write>
    auto writeUnlocked(DeliveryAttempts &attempts, Write write) -> decltype(write());
    void readLeftToOthers();
    Result<OutboxStore::Owned> announce(const DeliveryAttempts &attempts, OutboxStore::Owned armed, Millis now);
    void writeJournal(const DeliveryAttempts &ended);
    Result<void> storePauses(const DeliveryAttempts &attempts);
    Result<void> storeSkipped(OutboxStore &outbox, const DeliveryAttempts &attempts);
    Result<void> store(const DeliveryAttempts &attempts);
    Result<void> storeOrLog(const DeliveryAttempts &attempts);
    void count(const DeliveryAttempt &attempt, bool isOwned);

    const SenderDependencies &m_deps;
    DeliveryJournal &m_journal;
    WorkMonitor::Reporter m_reporter;
    std::unique_ptr<Database> m_database;
    std::set<DeliveryAttemptPtr> m_leased;
    Millis m_renewAt{0};
    DeliveryAttempts m_unstored;
    bool m_expectsLocks = false; // until it is idle
    std::set<OrgId> m_leftToOthers; // organisations whose alerts go only to external Alertmanagers
    Millis m_leftToOthersUntil{0};
};

} // namespace mdash
