#include "features/alerting/evaluation/datasourcemonitor.h"

#include "platform/storage/batchwrite.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::StringLiterals;

namespace mdash {

const DeclaredTables sourceReachTables{{u"alert_source_reach"_s, Copied::Writable, AlertingUse::Inserts}};

namespace {

constexpr Millis sourceProbeInterval{3'000}, peerReportTimeout{14'000}, sourceWatchDuration{600'000};

} // namespace

void DataSourceMonitor::reportFailure(const AlertSource &source, TimePoint tick, OnFailureCause onCause)
{
    std::unique_lock lock(m_mutex);
    Watched &watched = m_watched[source];
    const bool isKnown = watched.cause && (watched.failingSince != TimePoint() || tick <= watched.failedTo);
    if (!isKnown && !m_isIsolated) {
        watched.waiting.emplace_back(tick, std::move(onCause));
        return;
    }
    const FailureCause cause = isKnown ? *watched.cause : FailureCause::Source;
    lock.unlock();
    onCause(cause);
}

void DataSourceMonitor::reportResponse(const AlertSource &source)
{
    const std::lock_guard lock(m_mutex);
    if (const auto watched = m_watched.find(source); watched != m_watched.end())
        watched->second.hasResponded = true;
}

bool DataSourceMonitor::isUnreachable(const AlertSource &source)
{
    const std::lock_guard lock(m_mutex);
    const auto watched = m_watched.find(source);
    return !m_isIsolated && watched != m_watched.end() && watched->second.failingSince > TimePoint() && !watched->second.hasResponded;
}

void DataSourceMonitor::setIsolated(bool isIsolated)
{
    std::unique_lock lock(m_mutex);
    m_isIsolated = isIsolated;
    if (!isIsolated)
        return;
    std::vector<std::pair<TimePoint, OnFailureCause>> waiting;
    for (auto &[source, watched] : m_watched)
        std::ranges::move(std::exchange(watched.waiting, {}), std::back_inserter(waiting));
    lock.unlock();
    for (const auto &[tick, onCause] : waiting)
        onCause(FailureCause::Source);
}

void DataSourceMonitor::recordProbe(Watched &watched, bool isAvailable, TimePoint now, Calls &calls)
{
    const bool wasFailing = watched.failingSince > TimePoint();
    if (!isAvailable && !wasFailing) {
        watched.failingSince = now;
        watched.cause.reset();
    }
    if (!isAvailable)
        return;
    watched.failingSince = TimePoint();
    watched.failedTo = wasFailing ? now : watched.failedTo;
    for (auto &[tick, onCause] : std::exchange(watched.waiting, {}))
        calls.emplace_back(std::bind_front(std::move(onCause), tick <= watched.failedTo ? FailureCause::Source : FailureCause::Query));
}

/// Determines the cause for a data source that this node cannot reach.
void DataSourceMonitor::assignCause(Watched &watched, const SourceConnectivity &connectivity, const AlertClusterSnapshot &snapshot,
                                    const QString &owner, Calls &calls)
{
    const auto isReceived = [&](const QString &node) { return node == owner || connectivity.failing.contains(node); };
    if (connectivity.responded.size() > connectivity.responded.count(owner))
        watched.cause = FailureCause::Node;
    else if (std::ranges::all_of(snapshot.evaluators, isReceived) || snapshot.now - peerReportTimeout >= watched.failingSince)
        watched.cause = FailureCause::Source;
    else
        return;
    for (auto &[tick, onCause] : std::exchange(watched.waiting, {}))
        calls.emplace_back(std::bind_front(std::move(onCause), *watched.cause));
}

Result<void> DataSourceMonitor::run(Database &database, QueryService &queries, const AlertClusterSnapshot &snapshot, const QString &owner,
                                    const std::function<bool(const AlertSource &)> &isQueried)
{
    Calls calls; // called after the lock is released
    std::vector<SqlValues> rows;
    std::unique_lock lock(m_mutex);
    std::erase_if(m_watched, [&](const auto &each) {
        return each.second.waiting.empty() && each.second.probedAt < snapshot.now - sourceWatchDuration;
    });
    for (const auto &[source, connectivity] : snapshot.sources)
        m_watched.try_emplace(source);
    for (auto &[source, watched] : m_watched) {
        const bool isSuspect = snapshot.sources.contains(source);
        const SourceConnectivity connectivity = isSuspect ? snapshot.sources.at(source) : SourceConnectivity();
        if (watched.probe && watched.probe->isFinished()) {
            const Result<UserText> health = watched.probe->resultCount() > 0 ? watched.probe->result() : UserText();
            const bool isSlow = !health && health.error().code == ErrorCode::Timeout && watched.hasResponded;
            const bool isAvailable = health || isSlow || !isConnectivityError(health.error()) || !isQueried(source);
            watched.probe.reset();
            recordProbe(watched, isAvailable, snapshot.now, calls);
            if (isAvailable ? isSuspect && !connectivity.responded.contains(owner) : !connectivity.failing.contains(owner))
                rows.push_back(
                    {source.first, SqlValue::text(source.second), owner, epochMillisOf(watched.failingSince.value_or(TimePoint()))});
        }
        if (watched.failingSince > TimePoint())
            assignCause(watched, connectivity, snapshot, owner, calls);
        const bool matters = isSuspect || watched.failingSince > TimePoint() || !watched.waiting.empty();
        if (matters && !watched.probe && std::chrono::abs(snapshot.now - watched.probedAt) >= sourceProbeInterval) {
            watched.probedAt = snapshot.now;
            watched.hasResponded = false;
            // Only this thread erases entries and touches probes.
            calls.emplace_back([&queries, probe = &watched.probe, requested = source] {
                *probe = queries.checkHealth(requested.first, {{}, requested.second}, withoutSession);
            });
        }
    }
    lock.unlock();
    for (const auto &call : calls)
        call();
    return writeRows(database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.upsert(u"alert_source_reach"_s, {u"org_id"_s, u"source_uid"_s, u"owner"_s}, {u"failing_since"_s}, count);
    });
}

} // namespace mdash
