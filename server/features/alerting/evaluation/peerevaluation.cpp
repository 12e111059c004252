#include "features/alerting/evaluation/peerevaluation.h"

#include "features/alerting/states/fieldstream.h"

namespace mdash {

template<>
struct FieldsOf<AlertValue>
{
    static void visit(auto &value, auto &stream) { stream.all(value.refId, value.labels, value.value, value.metric); }
};
template<>
struct FieldsOf<AlertOutcome::Series>
{
    static void visit(auto &one, auto &stream)
    {
        stream.all(one.labelsHash, one.labels, one.values, one.condition, one.isRecovered, one.value, one.replaced);
    }
};
template<>
struct FieldsOf<AlertOutcome::EvaluationError> // only "no data" is passed on
{
    static void visit(auto &error, auto &stream) { stream.all(error.refId, error.datasourceUid); }
};
template<>
struct FieldsOf<AlertOutcome::Server>
{
    static void visit(auto &server, auto &stream) { stream.all(server.id, server.isDown, server.isKnown); }
};
template<>
struct FieldsOf<PeerEvaluation::Evaluated>
{
    static constexpr int format = 1; // raise it when one of these lists changes other than at its end
    static void visit(auto &one, auto &stream)
    {
        stream.all(one.orgId.value, one.ruleUid, one.ruleVersion, one.outcome.tick, one.outcome.series, one.outcome.error);
        if (!stream.hasMore())
            return;
        stream.all(one.outcome.servers, one.outcome.warning);
        for (auto &series : one.outcome.series)
            stream.all(series.verdicts);
    }
};

QByteArray PeerEvaluation::Evaluated::bytes() const
{
    return bytesOfFields(*this);
}

std::optional<PeerEvaluation::Evaluated> PeerEvaluation::Evaluated::fromBytes(const QByteArray &bytes)
{
    return fieldsFromBytes<Evaluated>(bytes);
}

void PeerEvaluation::setPeers(std::map<QString, Reach> peers)
{
    const std::lock_guard lock(m_mutex);
    m_peers = std::move(peers);
    m_failingAtPeers.clear();
    for (const auto &[id, reach] : m_peers) {
        for (const auto &[source, failingSince] : reach) {
            if (failingSince > TimePoint())
                m_failingAtPeers.insert(source);
        }
    }
}

PeerEvaluation::Reach PeerEvaluation::ownReach() const
{
    const std::lock_guard lock(m_mutex);
    return m_own;
}

std::vector<PeerEvaluation::Evaluated> PeerEvaluation::takeOffered()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_offered, {});
}

void PeerEvaluation::receive(Evaluated result)
{
    const std::lock_guard lock(m_mutex);
    m_received.push_back(std::move(result));
}

std::set<AlertSource> PeerEvaluation::reachedOnlyByPeers() const
{
    const std::lock_guard lock(m_mutex);
    std::set<AlertSource> sources;
    for (const auto &[id, reach] : m_peers) {
        for (const auto &[source, failingSince] : reach) {
            if (failingSince == TimePoint() && m_own.contains(source) && m_own.at(source) > TimePoint())
                sources.insert(source);
        }
    }
    return sources;
}

void PeerEvaluation::leaveToPeers(std::set<AlertSource> sources)
{
    const std::lock_guard lock(m_mutex);
    m_leftToPeers = std::move(sources);
}

bool PeerEvaluation::isLeftToPeers(const AlertSource &source) const
{
    const std::lock_guard lock(m_mutex);
    return m_leftToPeers.contains(source);
}

std::vector<PeerEvaluation::Evaluated> PeerEvaluation::takeReceived()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_received, {});
}

/// A peer's success counts only while some node fails. Each node forgets a data source by itself, and would otherwise learn it again.
AlertClusterSnapshot PeerEvaluation::merge(AlertClusterSnapshot snapshot, const QString &owner)
{
    const std::lock_guard lock(m_mutex);
    m_own.clear();
    for (const auto &[source, connectivity] : snapshot.sources) {
        if (connectivity.failing.contains(owner))
            m_own[source] = connectivity.failing.at(owner);
        else if (connectivity.responded.contains(owner))
            m_own[source] = TimePoint();
    }
    for (const auto &[id, reach] : m_peers) {
        snapshot.evaluators.push_back(id);
        for (const auto &[source, failingSince] : reach) {
            if (failingSince > TimePoint())
                snapshot.sources[source].failing[id] = failingSince;
            else if (m_failingAtPeers.contains(source) || (m_own.contains(source) && m_own.at(source) > TimePoint()))
                snapshot.sources[source].responded.insert(id);
        }
    }
    return snapshot;
}

ShardSet PeerEvaluation::shareShards(const QString &id, const std::map<QString, ShardSet> &peers)
{
    ShardSet own, others;
    for (auto shard = static_cast<std::size_t>(std::distance(peers.begin(), peers.lower_bound(id))); shard < own.size();
         shard += peers.size() + 1)
        own.set(shard);
    for (const auto &[peer, shards] : peers)
        others |= shards;
    const std::lock_guard lock(m_mutex);
    m_offeredShards = peers.empty() ? ShardSet() : own;
    m_shardsOfPeers = others & ~own;
    return m_offeredShards;
}

bool PeerEvaluation::failsAtPeer(const PreparedRule &rule) const
{
    return std::ranges::any_of(rule.queries, [&](const PreparedRule::Query &each) {
        return m_failingAtPeers.contains({rule.rule.orgId, each.query.datasourceUid});
    });
}

bool PeerEvaluation::isEvaluatedByPeer(const PreparedRule &rule) const
{
    const std::lock_guard lock(m_mutex);
    return (sharesShards || rule.isBilled) && m_shardsOfPeers[static_cast<std::size_t>(rule.schedule.shard)] && !failsAtPeer(rule);
}

void PeerEvaluation::offer(const PreparedRule &rule, const AlertOutcome &outcome, bool isOrdered)
{
    if (rule.settings.recording)
        return;
    const bool hasFailed = outcome.error && outcome.error->isError;
    const std::lock_guard lock(m_mutex);
    if (((sharesShards || rule.isBilled) && m_offeredShards[static_cast<std::size_t>(rule.schedule.shard)] && !isOrdered) ||
        (!hasFailed && failsAtPeer(rule)))
        m_offered.push_back({rule.rule.orgId, rule.rule.uid, hasFailed ? 0 : rule.rule.version, outcome});
}

} // namespace mdash
