#include "features/datasources/queries/replicamonitor.h"

#include "base/utf8.h"
#include "features/datasources/queries/replicatedbackend.h"

#include <QUrl>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr qint64 replicaProbeTicks = 3, replicaIdleTicks = 60, replicaAvoidanceTicks = 30, replicaRetentionTicks = 600;

/// Removes the replicas that match, unless all do.
void leaveOutUnlessAll(ReplicaMonitor::Replicas &replicas, const std::function<bool(const DataSourceSettings &)> &matches)
{
    if (!std::ranges::all_of(replicas, matches))
        std::erase_if(replicas, matches);
}

} // namespace

bool isConnectivityError(const Error &error)
{
    return error.code == ErrorCode::BadGateway || error.code == ErrorCode::Unavailable || error.code == ErrorCode::Timeout;
}

QString replicaKey(DataSourceId source, std::size_t position)
{
    return u"%1/%2"_s.arg(source.value).arg(position);
}

DataSourceSettings replicaAt(DataSourceSettings source, std::size_t position)
{
    if (position > 0)
        source.url = source.replicas[position - 1];
    source.replicas.clear();
    source.replica = position;
    return source;
}

ReplicaMonitor::Replicas ReplicaMonitor::choose(const DataSourceSettings &source, Choice choice)
{
    if (source.replicas.empty())
        return {source};
    Replicas chosen;
    for (std::size_t i = 0; i <= source.replicas.size(); ++i)
        chosen.push_back(replicaAt(source, i));
    if (source.version == DataSourceSettings::unsaved)
        return chosen;
    const std::lock_guard lock(m_mutex);
    Source &known = m_sources[source.id];
    if (known.states.size() != chosen.size() || known.settings.version < source.version) {
        known = {source, std::vector<State>(chosen.size())};
        known.settings.session = {};
        known.settings.accessToken = known.settings.idToken = {};
    }
    known.keptUntil = std::max(known.keptUntil, m_ticks + replicaRetentionTicks);
    const auto stateOf = [&](const DataSourceSettings &each) -> const State & { return known.states[each.replica]; };
    if (choice == Choice::BestFirst)
        std::ranges::stable_sort(
            chosen, {}, [&](const auto &each) { return std::pair(stateOf(each).isUnwell(), stateOf(each).avoidedUntil > m_ticks); });
    if (choice == Choice::Running || choice == Choice::Prompt)
        leaveOutUnlessAll(chosen, [&](const auto &each) { return stateOf(each).health == Health::Down; });
    if (choice == Choice::Prompt)
        leaveOutUnlessAll(chosen, [&](const auto &each) { return stateOf(each).isUnwell() || stateOf(each).slowUntil > m_ticks; });
    return chosen;
}

ReplicaMonitor::State *ReplicaMonitor::find(const DataSourceSettings &replica)
{
    const auto found = m_sources.find(replica.id);
    const bool isKnown =
        found != m_sources.end() && found->second.settings.version == replica.version && replica.replica < found->second.states.size();
    return isKnown ? &found->second.states[replica.replica] : nullptr;
}

bool ReplicaMonitor::isDown(const DataSourceSettings &replica)
{
    const std::lock_guard lock(m_mutex);
    const State *state = find(replica);
    return state && state->health == Health::Down;
}

bool ReplicaMonitor::suspect(const DataSourceSettings &replica)
{
    const std::lock_guard lock(m_mutex);
    State *state = find(replica);
    if (!state)
        return false;
    state->isSuspect = true;
    return state->isUnwell() && !std::ranges::all_of(m_sources.at(replica.id).states, &State::isUnwell);
}

void ReplicaMonitor::reportResponse(const DataSourceSettings &replica)
{
    const std::lock_guard lock(m_mutex);
    State *state = find(replica);
    if (!state)
        return;
    state->heardAt = m_ticks;
    state->avoidance = 0;
    if (state->health == Health::Untried) {
        state->health = Health::Well;
        state->isSuspect = false;
    }
}

void ReplicaMonitor::reportFailure(const DataSourceSettings &replica)
{
    const std::lock_guard lock(m_mutex);
    State *state = find(replica);
    if (!state)
        return;
    state->failsUntil = m_ticks + replicaAvoidanceTicks;
    if (state->avoidedUntil <= m_ticks) // each new try may cost a panel its whole timeout
        state->avoidance = std::clamp(4 * state->avoidance, replicaAvoidanceTicks, replicaRetentionTicks);
    state->avoidedUntil = m_ticks + std::max(state->avoidance, replicaAvoidanceTicks);
}

/// One costly query does not make a server slow, but several within a short time do.
void ReplicaMonitor::reportLate(const DataSourceSettings &replica)
{
    constexpr qint64 enough = 4, within = 10;
    const std::lock_guard lock(m_mutex);
    State *state = find(replica);
    if (!state)
        return;
    if (m_ticks - state->lateSince > within) {
        state->lateSince = m_ticks;
        state->lateCount = 0;
    }
    if (++state->lateCount >= enough)
        state->slowUntil = m_ticks + replicaAvoidanceTicks;
}

bool ReplicaMonitor::reportRule(const QueriedServer &server, const QString &ruleUid, RuleResult result)
{
    const std::lock_guard lock(m_mutex);
    const auto source = m_sources.find(server.source);
    if (source == m_sources.end() || server.position >= source->second.states.size())
        return false;
    const qint64 expiresAt = m_ticks + 2 * result.interval / 1s + replicaIdleTicks;
    source->second.keptUntil = std::max(source->second.keptUntil, expiresAt);
    State &state = source->second.states[server.position];
    if (result.isUnknown) {
        Streak &streak = state.unknown.try_emplace(ruleUid, Streak{result.tick}).first->second;
        streak = {streak.since, result.tick, streak.count + 1, expiresAt};
        return streak.last - streak.since >= patienceWithUnknown;
    }
    state.unknown.erase(ruleUid);
    if (result.agrees)
        state.agreedAt = result.tick;
    // Healthy replicas see each change at different times, so only what stays different counts.
    auto previous = state.differing.extract(ruleUid);
    Streak streak{result.tick, result.tick, 1, expiresAt, std::move(result.lacks)};
    if (previous)
        std::erase_if(previous.mapped().lacks, [&](const std::string &hash) { return !streak.lacks.contains(hash); });
    if (previous && !previous.mapped().lacks.empty())
        streak = {previous.mapped().since, result.tick, previous.mapped().count + 1, expiresAt, std::move(previous.mapped().lacks)};
    if (!streak.lacks.empty())
        state.differing.emplace(ruleUid, std::move(streak));
    return false;
}

/// The probe waits in the server's queue like any query, so only a failed connection, or a proxy's, shows that the server is down.
void ReplicaMonitor::followProbe(State &state, const DataSourceSettings &source, std::size_t position, const Probe &probe) const
{
    if (!state.probe) {
        if (!state.isSuspect && !state.isUnwell() && m_ticks - std::max(state.heardAt, state.probedAt) < replicaIdleTicks)
            return;
        state.isSuspect = false;
        state.probe = probe(replicaAt(source, position));
        state.probedAt = m_ticks;
        return;
    }
    if (!state.probe->isFinished()) {
        if (m_ticks - state.probedAt >= replicaProbeTicks && state.health != Health::Down)
            state.health = Health::Busy;
        return;
    }
    const Result<UserText> health = state.probe->resultCount() > 0 ? state.probe->result() : UserText();
    state.probe.reset();
    const bool hasResponded = !health && health.error().messageId == "query.upstream"_L1;
    if (const int status = health ? 0 : proxyStatusOf(health.error()); status == 502 || status == 503)
        state.health = Health::Down;
    else if (health || !isConnectivityError(health.error()) || (hasResponded && source.forwardsOAuth)) // a probe has no user's token
        state.health = Health::Well;
    else
        state.health = hasResponded || health.error().code == ErrorCode::Timeout ? Health::Busy : Health::Down;
}

void ReplicaMonitor::addFindings(State &state, const DataSourceSettings &source, std::size_t position)
{
    const auto add = [&](Listed &list) {
        list.keys.append(replicaKey(source.id, position));
        const QString address = QUrl(fromUtf8(replicaAt(source, position).url)).adjusted(QUrl::RemoveUserInfo).authority();
        const UserText name = userText("queries.serverOfSource", u"%1 (server %2 of \"%3\")"_s, address, position + 1, source.name);
        list.names.append(source.orgId.value == 1 ? name
                                                  : userText("work.inOrganisation", u"%1 in organisation %2"_s, name, source.orgId.value));
    };
    const auto hasExpired = [this](const auto &each) { return each.second.expiresAt < m_ticks; };
    std::erase_if(state.unknown, hasExpired);
    std::erase_if(state.differing, hasExpired);
    if (state.isUnwell() || state.failsUntil > m_ticks)
        add(m_findings.failing);
    else if (state.health == Health::Well)
        add(m_findings.reached);
    if (std::ranges::any_of(state.unknown, [](const auto &each) { return each.second.last - each.second.since >= patienceWithUnknown; }))
        add(m_findings.failingRules);
    // A server that agrees on nothing has lost its data.
    const auto differsForLong = [&](const auto &each) {
        const Streak &streak = each.second;
        return streak.count >= 3 && streak.last - streak.since >= (state.agreedAt < streak.since ? 1min : 5min);
    };
    if (std::ranges::any_of(state.differing, differsForLong))
        add(m_findings.differing);
}

ReplicaMonitor::Findings ReplicaMonitor::tick(const Probe &probe)
{
    const std::lock_guard lock(m_mutex);
    ++m_ticks;
    m_findings = {};
    std::erase_if(m_sources, [this](const auto &each) { return m_ticks > each.second.keptUntil; });
    for (auto &[id, source] : m_sources) {
        for (std::size_t i = 0; i < source.states.size(); ++i) {
            followProbe(source.states[i], source.settings, i, probe);
            addFindings(source.states[i], source.settings, i);
        }
    }
    return m_findings;
}

ReplicaMonitor::Findings ReplicaMonitor::findings()
{
    const std::lock_guard lock(m_mutex);
    return m_findings;
}

void ReplicaMonitor::forget(const std::string &uid)
{
    constexpr qint64 longestRequest = 30;
    const std::lock_guard lock(m_mutex);
    for (auto &[id, source] : m_sources) {
        if (source.settings.uid != uid)
            continue;
        std::ranges::fill(source.states, State{.isSuspect = false, .probedAt = m_ticks});
        source.keptUntil = m_ticks + longestRequest; // the entry stays for the requests that are running
    }
}

} // namespace mdash
