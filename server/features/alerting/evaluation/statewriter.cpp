#include "features/alerting/evaluation/statewriter.h"

#include "features/alerting/evaluation/trialalert.h"
#include "platform/storage/sqlfailure.h"

namespace mdash {

StateWriter::StateWriter(ShardCoordinator::Caches caches, EvaluationContext &context, const BootClock &clock)
    : m_caches(caches), m_context(context), m_clock(clock)
{
    m_reporter.watch(*context.database);
}

bool StateWriter::worksForOthers(const QString &suspect)
{
    const auto tried = tryStoringAlert(*m_context.database, suspect);
    m_reporter.report(tried);
    m_nextTrialAt = m_clock.now() + (tried ? timers::shardPoll : Millis(500));
    return tried.has_value();
}

std::optional<StateWriter::Pending> StateWriter::begin(const std::shared_ptr<TrackedRule> &rule)
{
    const ShardLease lease{rule->shard(), m_caches.shards.epochOf(rule->shard())};
    if (m_caches.shared.isDatabaseAvoided || lease.epoch == 0 || m_reporter.isWaiting()) {
        rule->putOff();
        return std::nullopt;
    }
    const OrgId orgId = rule->rule()->rule.orgId;
    const auto config = m_caches.shared.configs.find(orgId, m_context.configs);
    auto write = rule->beginWrite(lease, config ? *config : m_caches.shared.configs.lastKnown(orgId));
    if (!write)
        return std::nullopt;
    Pending pending{rule, *std::move(write)};
    if (config)
        return pending;
    if (config.error().code == ErrorCode::Unavailable) {
        m_reporter.report(config);
        rule->abandonWrite();
    } else {
        blame(pending, config.error());
    }
    return std::nullopt;
}

void StateWriter::blame(const Pending &pending, const Error &error)
{
    const std::optional<StateWrite> health = pending.rule->blame(pending.write, error, m_clock.now());
    if (!health)
        return pending.rule->abandonWrite();
    m_caches.metrics.countRecordFailure();
    if (isLocked(error))
        m_caches.shared.work->hasSkippedLockedRows = true;
    const auto claims = m_context.recorder.recordAll({&*health});
    pending.rule->endWrite(*health, claims ? claims->front() : StateClaim::Locked);
}

void StateWriter::handleFailure(std::span<Pending> batch, const Error &error)
{
    if (isDatabaseError(error) && !worksForOthers(batch.size() == 1 ? batch.front().write.record.ruleUid : QString()))
        return store(batch); // which now puts them off
    if (batch.size() == 1)
        return blame(batch.front(), error);
    store(batch.first(batch.size() / 2));
    store(batch.subspan(batch.size() / 2));
}

void StateWriter::store(std::span<Pending> batch)
{
    if (m_reporter.isWaiting() || batch.empty()) {
        for (const Pending &each : batch)
            each.rule->abandonWrite();
        return;
    }
    std::vector<const StateWrite *> writes;
    for (const Pending &each : batch)
        writes.push_back(&each.write);
    const auto claims = m_context.recorder.recordAll(writes);
    if (!claims)
        return handleFailure(batch, claims.error());
    for (std::size_t i = 0; i < batch.size(); ++i) {
        const StateClaim claim = claims->at(i);
        claim == StateClaim::Locked ? blame(batch[i], toError(SqlFailure::LockTimeout)) : batch[i].rule->endWrite(batch[i].write, claim);
        if (claim == StateClaim::Fenced) {
            m_caches.metrics.countFenced();
            m_caches.shared.configs.forget(); // the cached policies may be what is stale
        }
    }
}

bool StateWriter::run()
{
    // While the other connection waits, this one shows whether that is the fault of a single rule.
    const bool isAnyWaiting = m_caches.shared.work->isWaiting(WorkMonitor::Work::States);
    if (isAnyWaiting && (m_clock.now() >= m_nextTrialAt ? !worksForOthers({}) : m_reporter.isWaiting()))
        return false;
    const auto rules = m_caches.shared.unstored.take();
    std::vector<Pending> batch;
    for (const auto &rule : *rules) {
        if (auto pending = begin(rule))
            batch.push_back(*std::move(pending));
    }
    store(batch);
    return !rules->empty();
}

} // namespace mdash
