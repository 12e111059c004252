#include "features/datasources/queries/replicamonitor.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 replicaProbeTicks = 3, replicaAvoidanceTicks = 30, replicaRetentionTicks = 600;

DataSourceSettings replicaAt(DataSourceSettings source, std::size_t position)
{
    if (position > 0)
        source.url = source.replicas[position - 1];
    source.replicas.clear();
    source.replica = position;
    return source;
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

ReplicaMonitor::Replicas ReplicaMonitor::choose(const DataSourceSettings &source, Choice choice)
{
    if (source.replicas.empty())
        return {source};
    Replicas chosen;
    for (std::size_t i = 0; i <= source.replicas.size(); ++i)
        chosen.push_back(replicaAt(source, i));
    const std::lock_guard lock(m_mutex);
    Source &known = m_sources[source.id];
    if (known.states.size() != chosen.size() || known.settings.version < source.version) {
        known = {source, std::vector<State>(chosen.size())};
        known.settings.session = {};
        known.settings.accessToken = known.settings.idToken = {};
    }
    known.usedAt = m_ticks;
    const auto isDown = [&](const DataSourceSettings &each) { return known.states[each.replica].isDown; };
    const auto rank = [&](const DataSourceSettings &each) {
        return std::pair(isDown(each), known.states[each.replica].avoidedUntil > m_ticks);
    };
    if (choice == Choice::BestFirst)
        std::ranges::stable_sort(chosen, {}, rank);
    else if (choice == Choice::Reachable && !std::ranges::all_of(chosen, isDown))
        std::erase_if(chosen, isDown);
    return chosen;
}

ReplicaMonitor::Source *ReplicaMonitor::find(const DataSourceSettings &replica)
{
    const auto found = m_sources.find(replica.id);
    const bool isKnown =
        found != m_sources.end() && found->second.settings.version == replica.version && replica.replica < found->second.states.size();
    return isKnown ? &found->second : nullptr;
}

bool ReplicaMonitor::suspect(const DataSourceSettings &replica)
{
    const std::lock_guard lock(m_mutex);
    Source *source = find(replica);
    if (!source)
        return false;
    source->states[replica.replica].isSuspect = true;
    return source->states[replica.replica].isDown && !std::ranges::all_of(source->states, &State::isDown);
}

void ReplicaMonitor::reportFailure(const DataSourceSettings &replica)
{
    const std::lock_guard lock(m_mutex);
    if (Source *source = find(replica))
        source->states[replica.replica].avoidedUntil = m_ticks + replicaAvoidanceTicks;
}

/// A probe has no user's token, so a server that needs one is up if it responds at all.
void ReplicaMonitor::readProbe(State &state, const DataSourceSettings &source) const
{
    if (!state.probe->isFinished()) {
        state.isDown |= m_ticks - state.probedAt >= replicaProbeTicks;
        return;
    }
    const Result<UserText> health = state.probe->resultCount() > 0 ? state.probe->result() : UserText();
    state.isDown =
        !health && isConnectivityError(health.error()) && !(source.forwardsOAuth && health.error().messageId == "query.upstream"_L1);
    state.probe.reset();
}

UserTextList ReplicaMonitor::tick(const Probe &probe)
{
    UserTextList failing;
    const std::lock_guard lock(m_mutex);
    ++m_ticks;
    m_failing.clear();
    std::erase_if(m_sources, [this](const auto &each) { return m_ticks - each.second.usedAt > replicaRetentionTicks; });
    for (auto &[id, source] : m_sources) {
        for (std::size_t i = 0; i < source.states.size(); ++i) {
            State &state = source.states[i];
            if (state.probe) {
                readProbe(state, source.settings);
            } else if (std::exchange(state.isSuspect, false) || state.isDown) {
                state.probe = probe(replicaAt(source.settings, i));
                state.probedAt = m_ticks;
            }
            if (!state.isDown && state.avoidedUntil <= m_ticks)
                continue;
            m_failing.append(replicaKey(id, i));
            failing.append(userText("queries.replicaOfSource", u"server %1 of \"%2\" in organisation %3"_s, i + 1, source.settings.name,
                                    source.settings.orgId.value));
        }
    }
    return failing;
}

QStringList ReplicaMonitor::failing()
{
    const std::lock_guard lock(m_mutex);
    return m_failing;
}

void ReplicaMonitor::forget(const std::string &uid)
{
    const std::lock_guard lock(m_mutex);
    for (auto &[id, source] : m_sources) { // the entry stays for the requests that are running
        if (source.settings.uid == uid)
            std::ranges::fill(source.states, State());
    }
}

} // namespace mdash
