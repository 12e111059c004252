#include "features/alerting/evaluation/replicaoutcome.h"

#include "base/commontexts.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ReplicaMemory::Data &ReplicaMemory::data()
{
    if (!m_data)
        m_data = std::make_unique<Data>();
    return *m_data;
}

EarlierResults ReplicaMemory::earlier() const
{
    const std::lock_guard lock(m_mutex);
    return m_data ? EarlierResults{m_data->late, m_data->leftOut} : EarlierResults();
}

/// Series count once, so that they do not fill a pending period. An error or no data stands until the next response, as it does without
/// replicas.
std::vector<ServerId> ReplicaMemory::follow(const AlertOutcome &outcome)
{
    const std::lock_guard lock(m_mutex);
    std::vector<ServerId> toAsk;
    for (const AlertOutcome::Server &server : outcome.servers) {
        Data &known = data();
        const bool isCurrent = server.isKnown && !server.isLate;
        if (isCurrent)
            known.knownTo[server.id] = outcome.tick;
        const auto late = known.late.find(server.id);
        const bool wasUsed = late != known.late.end() && late->second->outcome.tick == server.lateTick;
        if (isCurrent || (wasUsed && (!server.isLate || !late->second->outcome.error)))
            known.late.erase(server.id);
        if (server.isDown)
            known.leftOut.insert(server.id);
        else
            known.leftOut.erase(server.id);
        if (server.isLate && known.asked.insert(server.id).second)
            toAsk.push_back(server.id);
    }
    return toAsk;
}

void ReplicaMemory::end(ServerId server, std::shared_ptr<const ServerOutcome> outcome)
{
    const std::lock_guard lock(m_mutex);
    data().asked.erase(server);
    if (outcome && outcome->outcome.tick > data().knownTo[server])
        data().late[server] = std::move(outcome);
}

void ReplicaMemory::recall(const std::string &storedError)
{
    const std::lock_guard lock(m_mutex);
    data().storedError = storedError;
}

void ReplicaMemory::noteSoleSeries(AlertOutcome &outcome)
{
    using enum AlertOutcome::Verdict;
    const std::lock_guard lock(m_mutex);
    const std::string storedError = std::exchange(data().storedError, {});
    outcome.keepsAlerts |= std::ranges::none_of(outcome.servers, &AlertOutcome::Server::isKnown);
    for (std::size_t i = 0; i < outcome.servers.size(); ++i) {
        std::set<std::string> &sole = data().soleSeries[outcome.servers[i].id];
        const UserText notice = userText("evaluation.soleReplica", u"Only server %1 has some series"_s, outcome.servers[i].position + 1);
        const bool isKnown = outcome.servers[i].isKnown;
        if (isKnown)
            sole.clear();
        else if (sole.empty() && storedError.contains(notice.toStdString()))
            sole.emplace(); // which series is not stored, so only this server can end the gap
        for (const AlertOutcome::Series &series : outcome.series) {
            if (!isKnown)
                sole.erase(series.labelsHash);
            else if (series.verdicts[i] != Absent && std::ranges::count(series.verdicts, Absent) + 1 == std::ssize(series.verdicts))
                sole.insert(series.labelsHash);
        }
        if (sole.empty())
            continue;
        outcome.keepsAlerts |= !isKnown;
        outcome.notices = outcome.notices.isEmpty() ? notice : joinTexts({outcome.notices, notice}, u"; "_s);
    }
}

void ReplicaMemory::dropOutcomes()
{
    const std::lock_guard lock(m_mutex);
    if (m_data)
        m_data->late.clear();
}

} // namespace mdash
