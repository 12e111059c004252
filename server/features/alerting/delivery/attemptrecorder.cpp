#include "features/alerting/delivery/attemptrecorder.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "features/alerting/delivery/notificationsender.h"
#include "features/alerting/delivery/reconciler.h"
#include "features/alerting/delivery/trialdelivery.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/integrations/receiptsstore.h"
#include "features/alerting/outbox/pausesstore.h"
#include "platform/crypto/digest.h"
#include "platform/storage/sqlfailure.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

namespace mdash {
namespace {

constexpr Millis usableLease = OutboxStore::claimDuration - 1s; // leaves time for the last bytes to arrive

OutboxStore::Claims claimsOfAttempts(const DeliveryAttempts &attempts)
{
    OutboxStore::Claims claims;
    for (const DeliveryAttemptPtr &attempt : attempts)
        claims.push_back(&attempt->message);
    return claims;
}

std::vector<FinishedAttempt> resultsOfAttempts(const DeliveryAttempts &attempts)
{
    std::vector<FinishedAttempt> finished;
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (attempt->skipped == DeliveryAttempt::Skipped::No)
            finished.push_back({attempt->message, attempt->outcome.report, attempt->outcome.receipt});
    }
    return finished;
}

/// Skips @p attempt if its receiver allows one connection only, and another attempt in the cluster has it.
Result<void> takeTurn(Database &database, DeliveryAttempt &attempt)
{
    const std::string key = attempt.outgoing.settings.ask(&IntegrationType::exclusiveKey);
    if (key.empty())
        return {};
    const std::string target = sha256Hex(std::to_string(attempt.message.orgId.value) + '\n' + key).toStdString();
    const bool isReserved = TRY(PausesStore(database).reserve(target, 2 * exclusiveRequestTimeout));
    if (isReserved)
        attempt.reservedTarget = target;
    else
        attempt.skipped = DeliveryAttempt::Skipped::NotItsTurn;
    return {};
}

} // namespace

AttemptRecorder::AttemptRecorder(const SenderDependencies &deps, DeliveryJournal &journal)
    : m_deps(deps), m_journal(journal), m_reporter(deps.work, WorkMonitor::Work::Attempts)
{}

Result<OutboxStore> AttemptRecorder::connect()
{
    if (!m_database) {
        auto opened = Database::open(m_deps.database);
        if (!opened)
            return fail(ErrorCode::Unavailable, userText("notifications.databaseUnavailable", u"the database is unavailable"_s));
        m_database = *std::move(opened);
        m_reporter.watch(*m_database);
    }
    return OutboxStore(*m_database, m_deps.owner);
}

template<class Write>
auto AttemptRecorder::writeUnlocked(DeliveryAttempts &attempts, Write write) -> decltype(write())
{
    if (!m_expectsLocks) {
        auto written = write();
        if (written || !isLocked(written.error()))
            return written;
    }
    SqlValues keys;
    for (const DeliveryAttemptPtr &attempt : attempts)
        keys.push_back(SqlValue::text(attempt->message.idempotencyKey));
    const auto locked = TRY(OutboxStore::lockedAmong(*m_database, keys));
    if (locked.empty() && !m_expectsLocks) // the lock is on a table, or on another row
        return tl::unexpected(toError(SqlFailure::LockTimeout));
    m_expectsLocks = true;
    std::erase_if(attempts, [&](const DeliveryAttemptPtr &each) { return locked.contains(each->message.idempotencyKey); });
    return write();
}

void AttemptRecorder::readLeftToOthers()
{
    if (const Millis now = m_deps.boot.now(); now >= m_leftToOthersUntil) {
        m_leftToOthersUntil = now + 2s;
        m_leftToOthers.clear();
        for (const AlertmanagerSource &source : ForwardingStore(*m_database).sources().value_or(std::vector<AlertmanagerSource>())) {
            if (source.receivesAlertsExclusively())
                m_leftToOthers.insert(source.orgId);
        }
    }
}

Result<void> AttemptRecorder::prepare(const DeliveryAttempts &attempts)
{
    if (m_leased.empty())
        m_renewAt = attempts.front()->startedAt + renewalInterval;
    m_leased.insert(attempts.begin(), attempts.end());
    TRY(connect());
    readLeftToOthers();
    SqlValues targets, external;
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (m_leftToOthers.contains(attempt->message.orgId))
            external.push_back(SqlValue::text(attempt->message.idempotencyKey));
        if (const SqlValue target = SqlValue::text(attempt->target); std::ranges::count(targets, target) == 0)
            targets.push_back(target);
    }
    const auto pauses = TRY(PausesStore(*m_database).remaining(targets));
    const auto aboutCluster = TRY(ForwardingStore(*m_database).aboutCluster(external));
    for (const DeliveryAttemptPtr &attempt : attempts) {
        OutgoingNotification &outgoing = attempt->outgoing;
        if (m_leftToOthers.contains(outgoing.claim.orgId) && !aboutCluster.contains(outgoing.claim.idempotencyKey)) {
            attempt->skipped = DeliveryAttempt::Skipped::LeftToOthers;
        } else if (pauses.contains(attempt->target)) {
            attempt->skipped = DeliveryAttempt::Skipped::Paused;
            attempt->outcome.pause = pauses.at(attempt->target);
        } else {
            TRY(takeTurn(*m_database, *attempt));
            auto found = TRY(ReceiptsStore(*m_database).find(outgoing.claim, outgoing.settings.ask(&IntegrationType::earlierReceipt)));
            outgoing.receipt = std::move(found.receipt);
            outgoing.followsAmbiguousAttempt = found.followsAmbiguousAttempt || outgoing.claim.followsOtherSender;
        }
    }
    return {};
}

Result<OutboxStore::Owned> AttemptRecorder::announce(const DeliveryAttempts &attempts, OutboxStore::Owned armed, Millis now)
{
    if (!m_deps.onAttempts)
        return armed;
    const TimePoint time = attempts.front()->databaseTime(now);
    const DeliveryReport report{.result = DeliveryResult::Ambiguous, .armedAt = time, .endedAt = time};
    std::vector<FinishedAttempt> announced;
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (armed.contains(&attempt->message))
            announced.push_back({attempt->message, report});
    }
    TRY(m_deps.onAttempts(announced));
    return armed;
}

void AttemptRecorder::arm(const DeliveryAttempts &attempts)
{
    for (std::size_t i = 0; i < attempts.size(); ++i)
        static_cast<void>(failPoint(FailPoint::NotifyConnected));
    const Millis requestedAt = m_deps.boot.now();
    DeliveryAttempts unlocked = attempts;
    const auto armAll = [&] {
        return connect().and_then(
            [&](OutboxStore outbox) { return outbox.armAll(claimsOfAttempts(unlocked), OutboxStore::claimDuration); });
    };
    const auto armed = writeUnlocked(unlocked, armAll).and_then([&](OutboxStore::Owned owned) {
        return announce(attempts, std::move(owned), requestedAt);
    });
    for (const DeliveryAttemptPtr &attempt : attempts) {
        const bool isOwned = armed && armed->contains(&attempt->message);
        if (isOwned)
            static_cast<void>(failPoint(FailPoint::NotifyArmed));
        attempt->leaseEndsAt = isOwned ? requestedAt + usableLease : 0ms;
        if (const Millis now = m_deps.boot.now(); attempt->mayWrite(now))
            attempt->armedAt = attempt->databaseTime(now);
    }
}

void AttemptRecorder::renew()
{
    const Millis requestedAt = m_deps.boot.now();
    if (m_leased.empty() || requestedAt < m_renewAt)
        return;
    DeliveryAttempts attempts(m_leased.begin(), m_leased.end());
    const auto renewed = writeUnlocked(attempts, [&] {
        return connect().and_then(
            [&](OutboxStore outbox) { return outbox.renewAll(claimsOfAttempts(attempts), OutboxStore::claimDuration); });
    });
    if (!renewed)
        return;
    m_renewAt = requestedAt + renewalInterval;
    for (const DeliveryAttemptPtr &attempt : attempts)
        attempt->leaseEndsAt = renewed->contains(&attempt->message) ? requestedAt + usableLease : 0ms;
}

DeliveryAttempts AttemptRecorder::record(const DeliveryAttempts &ended)
{
    for (const DeliveryAttemptPtr &attempt : ended)
        m_leased.erase(attempt);
    writeJournal(ended);
    if (m_deps.onAttempts && !ended.empty())
        static_cast<void>(m_deps.onAttempts(resultsOfAttempts(ended))); // after a failure they stay ambiguous
    m_deps.countInProgress(-static_cast<int>(ended.size()));
    m_unstored.insert(m_unstored.end(), ended.begin(), ended.end());
    DeliveryAttempts complete = m_unstored;
    const auto stored = writeUnlocked(complete, [&] { return complete.empty() ? Result<void>() : storeOrLog(complete); });
    m_reporter.report(stored);
    if (!stored)
        return {};
    const std::set<DeliveryAttemptPtr> done(complete.begin(), complete.end());
    std::erase_if(m_unstored, [&](const DeliveryAttemptPtr &each) { return done.contains(each); });
    m_expectsLocks &= !isIdle();
    return complete;
}

void AttemptRecorder::writeJournal(const DeliveryAttempts &ended)
{
    std::vector<DeliveryJournal::Delivery> deliveries;
    for (const DeliveryAttemptPtr &attempt : ended) {
        const DeliveryReport &report = attempt->outcome.report;
        if (report.result == DeliveryResult::Delivered || report.result == DeliveryResult::Ambiguous)
            deliveries.push_back({&attempt->message, report.endedAt, attempt->outcome.receipt, report.result == DeliveryResult::Delivered});
    }
    if (deliveries.empty())
        return;
    if (const auto recorded = m_journal.add(deliveries); !recorded) {
        m_deps.metrics.journalErrors.Increment();
        qCWarning(lcNotify).noquote() << "cannot write to the delivery journal; the delivery is recorded in the database only:"
                                      << recorded.error().detail;
    }
    for (const DeliveryJournal::Delivery &delivery : deliveries) {
        if (delivery.isConfirmed)
            static_cast<void>(failPoint(FailPoint::NotifyAnswered));
    }
}

/// Fails only if a later retry may succeed. A result that the database rejects does not affect the others.
Result<void> AttemptRecorder::storeOrLog(const DeliveryAttempts &attempts)
{
    auto stored = store(attempts);
    if (stored || stored.error().code == ErrorCode::Unavailable)
        return stored;
    TRY(requireFaultOfItem(*m_database, stored.error()));
    if (attempts.size() > 1) {
        for (const DeliveryAttemptPtr &attempt : attempts)
            TRY(storeOrLog({attempt}));
        return {};
    }
    stored = store(attempts); // a fault of the database may have ended just before the trial
    if (stored || stored.error().code == ErrorCode::Unavailable)
        return stored;
    qCCritical(lcNotify).noquote() << "the delivery result of notification"
                                   << QString::fromStdString(attempts.front()->message.idempotencyKey)
                                   << "could not be stored:" << stored.error().detail;
    count(*attempts.front(), false);
    return {};
}

Result<void> AttemptRecorder::storePauses(const DeliveryAttempts &attempts)
{
    std::map<std::string, Millis> pauses;
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (!attempt->reservedTarget.empty())
            TRY(PausesStore(*m_database).release(std::exchange(attempt->reservedTarget, {})));
        const Millis left = attempt->outcome.report.endedAt + attempt->outcome.pause - attempt->databaseTime(m_deps.boot.now());
        if (attempt->skipped == DeliveryAttempt::Skipped::No && !attempt->target.empty() && left > 0ms)
            pauses[attempt->target] = std::max(pauses[attempt->target], left);
    }
    for (const auto &[target, duration] : pauses)
        TRY(PausesStore(*m_database).extend(target, duration));
    return {};
}

Result<void> AttemptRecorder::storeSkipped(OutboxStore &outbox, const DeliveryAttempts &attempts)
{
    OutboxStore::Claims leftToOthers, returned, waiting;
    std::map<Millis, OutboxStore::Claims> paused;
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (attempt->skipped == DeliveryAttempt::Skipped::LeftToOthers)
            leftToOthers.push_back(&attempt->message);
        else if (attempt->skipped == DeliveryAttempt::Skipped::Returned)
            returned.push_back(&attempt->message);
        else if (attempt->skipped == DeliveryAttempt::Skipped::NotItsTurn)
            waiting.push_back(&attempt->message);
        else if (attempt->skipped == DeliveryAttempt::Skipped::Paused)
            paused[std::min(attempt->outcome.pause, pauseCheckInterval)].push_back(&attempt->message);
    }
    for (const auto &[delay, claims] : paused)
        TRY(outbox.requeue(claims, delay, userText("notifications.paused", u"the receiver has asked for a pause (Retry-After)"_s)));
    TRY(outbox.requeue(waiting, 100ms, u""_s));
    TRY(outbox.requeue(returned, 0ms, u""_s));
    return outbox.markShadowed(leftToOthers, userText("integrations.externalOnly", u"alerts go to external Alertmanagers only"_s));
}

Result<void> AttemptRecorder::store(const DeliveryAttempts &attempts)
{
    OutboxStore outbox = TRY(connect());
    TRY(storePauses(attempts));
    TRY(storeSkipped(outbox, attempts));
    const std::vector<FinishedAttempt> finished = resultsOfAttempts(attempts);
    const OutboxStore::Owned owned = TRY(outbox.finishAll(finished));
    for (const FinishedAttempt &each : finished) {
        if (each.report.result == DeliveryResult::Delivered && each.report.armedAt && !owned.contains(&each.message))
            TRY(reconcileLateDelivery(*m_database, each.message, each.report.endedAt));
    }
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (attempt->skipped == DeliveryAttempt::Skipped::No)
            count(*attempt, owned.contains(&attempt->message));
    }
    return {};
}

void AttemptRecorder::count(const DeliveryAttempt &attempt, bool isOwned)
{
    const DeliveryReport &report = attempt.outcome.report;
    DeliveryMetrics &metrics = m_deps.metrics;
    if (!isOwned)
        metrics.fenced.Increment();
    if (report.result == DeliveryResult::Delivered) {
        metrics.sent.Increment();
        metrics.decideToSent.Observe(std::chrono::duration<double>(report.endedAt - attempt.message.decidedAt).count());
        static_cast<void>(failPoint(FailPoint::NotifyStored));
        return;
    }
    metrics.failed.Increment();
    if (report.result == DeliveryResult::Rejected)
        metrics.failedPermanently.Increment();
    if (report.result == DeliveryResult::Ambiguous)
        (attempt.message.isAtMostOnce ? metrics.unknown : metrics.possibleDuplicates).Increment();
    qCWarning(lcNotify).noquote() << "notification not delivered"
                                  << "integration" << attempt.message.integrationUid << "message"
                                  << QString::fromStdString(attempt.message.idempotencyKey) << "reason" << report.detail;
}

} // namespace mdash
