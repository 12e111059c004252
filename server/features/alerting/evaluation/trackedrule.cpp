#include "features/alerting/evaluation/trackedrule.h"

#include "features/alerting/rules/alertruledefinition.h"

#include <QLoggingCategory>

namespace mdash {

Q_LOGGING_CATEGORY(lcEvaluation, "mdash.evaluation")

namespace {

NormalInstances normalOf(const AlertInstances &instances)
{
    NormalInstances normal;
    for (const auto &[hash, one] : instances) {
        if (one.state == AlertState::Normal)
            normal.labels.push_back(one.labels);
    }
    normal.count = static_cast<qint64>(normal.labels.size());
    return normal;
}

/// All that decides which instances a rule has, and when they fire.
std::string meaningOf(const PreparedRule &prepared)
{
    AlertRule rule = prepared.rule;
    rule.annotations = prepared.labelsFor({}, {});
    rule.otherSettings = std::to_string(rule.id);
    return definitionOf(rule);
}

} // namespace

PreparedRulePtr TrackedRule::rule() const
{
    const std::lock_guard lock(m_mutex);
    return m_rule;
}

void TrackedRule::change(PreparedRulePtr rule)
{
    const std::lock_guard lock(m_mutex);
    if (meaningOf(*rule) != meaningOf(*m_rule))
        m_meansSameSince = rule->rule.version;
    m_rule = std::move(rule);
    m_results.clear();
    m_begunTick = 0;
}

TrackedRule::Begin TrackedRule::begin(qint64 tick)
{
    const std::lock_guard lock(m_mutex);
    if (tick <= m_begunTick || m_rule->rule.isPaused)
        return Begin::Done;
    m_begunTick = tick;
    return std::exchange(m_isRunning, true) ? Begin::Busy : Begin::Now;
}

void TrackedRule::add(const PreparedRulePtr &rule, AlertOutcome outcome)
{
    const std::lock_guard lock(m_mutex);
    m_isRunning = false;
    if (rule == m_rule)
        m_results.push_back(std::move(outcome));
}

void TrackedRule::drop()
{
    const std::lock_guard lock(m_mutex);
    m_isRunning = false;
}

void TrackedRule::hold(std::optional<AlertRuleState> state, qint64 evaluatedTo)
{
    Held held;
    if (state)
        held.state = std::move(*state);
    const qint64 appliedTo = std::max(held.state.lastTick, evaluatedTo);
    for (AlertInstance &one : held.state.instances) {
        one.lastTick = std::max(one.lastTick, appliedTo); // quiet evaluations wrote nothing
        if (one.state != AlertState::Normal)
            held.instances.emplace(one.labelsHash, std::move(one));
    }
    for (const Labels &labels : held.state.normal.labels) {
        AlertInstance one;
        one.orgId = held.state.orgId;
        one.ruleUid = held.state.ruleUid;
        one.labelsHash = labelsHashOf(labels);
        one.labels = labels;
        one.since = one.lastTick = appliedTo;
        held.instances.emplace(one.labelsHash, std::move(one));
    }
    held.state.instances.clear();
    const std::lock_guard lock(m_settling);
    m_held = std::move(held);
    m_appliedTo = appliedTo;
    m_isHeld = true;
}

bool TrackedRule::release()
{
    const std::unique_lock lock(m_settling, std::try_to_lock);
    if (!lock)
        return false;
    m_held.reset();
    m_isHeld = false;
    return true;
}

qint64 TrackedRule::recordedTo() const
{
    const PreparedRulePtr known = rule();
    if (known->rule.isPaused)
        return std::numeric_limits<qint64>::max();
    return m_isHeld ? known->grid.newest(m_appliedTo) + known->grid.interval - 1 : 0;
}

void TrackedRule::forget(qint64 now, qint64 evaluatedTo)
{
    constexpr qint64 comparedFor = 30'000; // with what the holder wrote
    const std::lock_guard lock(m_mutex);
    while (!m_results.empty() &&
           (m_results.front().tick < now - resultsKeptFor.count() || m_results.front().tick < evaluatedTo - comparedFor))
        m_results.pop_front();
}

std::optional<bool> TrackedRule::agrees(qint64 tick, const std::string &labelsHash, AlertState written) const
{
    const std::lock_guard lock(m_mutex);
    const auto result = std::ranges::find(m_results, tick, &AlertOutcome::tick);
    if (result == m_results.end() || result->trouble)
        return std::nullopt;
    const auto series = std::ranges::find(result->series, labelsHash, &AlertOutcome::Series::labelsHash);
    if (series != result->series.end() && series->isRecovered)
        return std::nullopt; // depends on what was the case before
    const bool fires = series != result->series.end() && series->verdict == AlertOutcome::Verdict::Alerting;
    if (written == AlertState::Pending || written == AlertState::Alerting)
        return fires;
    return written == AlertState::Normal || written == AlertState::Recovering ? std::optional(!fires) : std::nullopt;
}

std::optional<AlertOutcome> TrackedRule::takeResult()
{
    const std::lock_guard lock(m_mutex);
    if (m_results.empty())
        return std::nullopt;
    AlertOutcome first = std::move(m_results.front());
    m_results.pop_front();
    return first;
}

std::optional<AlertOutcome> TrackedRule::takeDueResult(const AlertRule &rule)
{
    while (auto outcome = takeResult()) {
        if (outcome->tick <= m_appliedTo)
            continue;
        if (outcome->tick >= m_held->retryAt || rule.version != m_held->failedVersion)
            return outcome;
        m_appliedTo = outcome->tick; // the other rules of the shard must not wait for this one
    }
    return std::nullopt;
}

std::shared_ptr<const WrittenSeries> TrackedRule::written() const
{
    const std::lock_guard lock(m_mutex);
    return m_written;
}

void TrackedRule::setWritten(std::shared_ptr<const WrittenSeries> written)
{
    const std::lock_guard lock(m_mutex);
    m_written = std::move(written);
}

bool TrackedRule::isWorthRecording(const Writing &writing, const AlertProgress &progress, qint64 tick) const
{
    const AlertRuleState &state = m_held->state;
    if (state.version == 0 || !progress.transitions.empty() || progress.health != state.health ||
        state.ruleVersion != writing.rule->rule.version || m_held->failures > 0)
        return true;
    const auto isActive = [](const auto &entry) { return entry.second.state != AlertState::Normal; };
    if (writing.config.version > state.configVersion && std::ranges::any_of(progress.instances, isActive))
        return true;
    const bool hasNews = m_held->hasNews || progress.hasOtherNormal || !progress.changed.empty() || progress.error != state.lastError ||
                         progress.errorReason != state.errorReason;
    return hasNews && tick - state.lastTick >= valuesWrittenEvery.count();
}

/// False if the node is fenced.
Result<bool> TrackedRule::apply(const Writing &writing, AlertProgress progress, qint64 tick)
{
    Held &held = *m_held;
    const AlertRule &rule = writing.rule->rule;
    const bool isRecorded = isWorthRecording(writing, progress, tick);
    held.unwritten.insert(progress.changed.begin(), progress.changed.end());
    held.hasNews = held.hasNews || progress.hasOtherNormal || !progress.changed.empty();
    if (isRecorded) {
        AlertRecord record{rule.orgId,
                           rule.uid,
                           rule.version,
                           tick,
                           held.state.version,
                           progress.health,
                           progress.error,
                           normalOf(progress.instances),
                           {},
                           std::move(progress.transitions),
                           held.state.version > 0 &&
                               (writing.config.version > held.state.configVersion || rule.version != held.state.ruleVersion),
                           writing.rule->settings.routes,
                           writing.rule->settings.missingEvaluations == 1,
                           progress.errorReason};
        for (const std::string &hash : held.unwritten) {
            if (const auto one = progress.instances.find(hash); one != progress.instances.end())
                record.instances.push_back(&one->second);
        }
        const auto written = writing.recorder.record(writing.hold, record, writing.config);
        if (!written || !*written)
            return written;
        held.unwritten.clear();
        held.hasNews = false;
        held.refusals = held.failures = 0;
        held.state = {record.orgId,
                      record.ruleUid,
                      record.version + 1,
                      writing.hold.epoch,
                      tick,
                      record.ruleVersion,
                      writing.config.version,
                      std::move(record.health),
                      std::move(record.error),
                      {},
                      {},
                      std::move(record.errorReason)};
    }
    held.instances = std::move(progress.instances);
    m_appliedTo = tick;
    return true;
}

TrackedRule::Settled TrackedRule::ended(const Result<bool> &applied)
{
    if (!applied)
        return Settled::Later;
    if (*applied)
        return Settled::Done;
    m_held.reset();
    m_isHeld = false;
    return Settled::Fenced;
}

/// A statement that always times out also looks like an unavailable database, so that counts as the rule's failure if other writes succeed.
TrackedRule::Settled TrackedRule::ended(const Writing &writing, const Result<bool> &applied, qint64 tick)
{
    constexpr int mostRefusals = 3;
    if (applied)
        return ended(applied);
    if (applied.error().code == ErrorCode::Unavailable) {
        const AlertRule &rule = writing.rule->rule;
        m_held->refusals = writing.recorder.isWritable(rule.orgId, rule.uid) ? m_held->refusals + 1 : 0;
        if (m_held->refusals < mostRefusals)
            return Settled::Later;
    }
    return backOff(*writing.rule, writing.hold, writing.recorder, applied.error(), tick);
}

TrackedRule::Settled TrackedRule::backOff(const PreparedRule &prepared, const ShardHold &hold, AlertRecorder &recorder, const Error &error,
                                          qint64 tick)
{
    constexpr int mostDoublings = 5;
    const AlertRule &rule = prepared.rule;
    AlertRuleState &state = m_held->state;
    const std::string text = "The state of the rule cannot be stored: " + error.detail.toStdString();
    const AlertRecord record{rule.orgId, rule.uid, state.ruleVersion, tick, state.version, "error", text, normalOf(m_held->instances)};
    const auto written = recorder.recordHealth(hold, record, state.configVersion);
    if (written ? !*written : written.error().code == ErrorCode::Unavailable)
        return ended(written);
    if (written) {
        ++state.version;
        state.lastTick = tick;
        state.health = record.health;
        state.lastError = text;
        state.errorReason.clear();
    }
    const qint64 pause = std::min<qint64>(longestBackoff.count(), prepared.grid.interval << std::min(m_held->failures++, mostDoublings));
    m_held->retryAt = tick + pause;
    m_held->failedVersion = rule.version;
    m_appliedTo = tick;
    qCCritical(lcEvaluation).noquote() << "the state of an alert rule cannot be stored"
                                       << "org" << rule.orgId.value << "rule" << rule.uid << "retry_seconds" << pause / 1'000 << "reason"
                                       << error.detail;
    return Settled::Failed;
}

TrackedRule::Settled TrackedRule::reject(const ShardHold &hold, AlertRecorder &recorder, const Error &error)
{
    const std::lock_guard lock(m_settling);
    const PreparedRulePtr known = rule();
    const auto outcome = m_held && hold.epoch != 0 ? takeDueResult(known->rule) : std::nullopt;
    return outcome ? backOff(*known, hold, recorder, error, outcome->tick) : Settled::Done;
}

TrackedRule::Settled TrackedRule::settle(const ShardHold &hold, AlertRecorder &recorder, const NotificationConfig &config, qint64 now)
{
    const std::lock_guard lock(m_settling);
    const Writing writing{rule(), hold, recorder, config};
    if (!m_held || hold.epoch == 0)
        return Settled::Done;
    if (writing.rule->rule.isPaused) {
        AlertProgress progress = endAll(m_held->instances, now, "Paused");
        return progress.transitions.empty() ? Settled::Done : ended(writing, apply(writing, std::move(progress), now), now);
    }
    const auto isChanged = [&] { return m_held->state.version > 0 && m_held->state.ruleVersion < m_meansSameSince; };
    while (auto outcome = takeDueResult(writing.rule->rule)) {
        const auto go = isChanged() ? advanceChanged : advance;
        const auto applied = apply(writing, go(*writing.rule, m_held->instances, *outcome), outcome->tick);
        if (const Settled settled = ended(writing, applied, outcome->tick); settled != Settled::Done) {
            const std::lock_guard results(m_mutex);
            if (writing.rule == m_rule && settled != Settled::Failed)
                m_results.push_front(std::move(*outcome));
            return settled;
        }
    }
    return Settled::Done;
}

} // namespace mdash
