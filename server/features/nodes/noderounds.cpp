#include "features/nodes/noderounds.h"

#include "platform/crypto/random.h"

namespace mdash {

QString NodeRounds::begin(std::set<QString> nodeIds, Done done)
{
    QString id = randomUid();
    const std::lock_guard lock(m_mutex);
    m_rounds[id] = {std::move(nodeIds), {}, std::chrono::steady_clock::now() + std::chrono::seconds(5), std::move(done)};
    return id;
}

void NodeRounds::note(const QString &round, const QString &nodeId, std::string_view answer)
{
    std::unique_lock lock(m_mutex);
    const auto found = m_rounds.find(round);
    if (found == m_rounds.end() || found->second.awaited.erase(nodeId) == 0)
        return;
    found->second.answers[nodeId] = answer;
    if (!found->second.awaited.empty())
        return;
    Round whole = std::move(found->second);
    m_rounds.erase(found);
    lock.unlock();
    whole.done(std::move(whole.answers));
}

void NodeRounds::endLate()
{
    const Instant now = std::chrono::steady_clock::now();
    std::vector<Round> late;
    {
        const std::lock_guard lock(m_mutex);
        for (auto &[id, round] : m_rounds) {
            if (round.deadline <= now)
                late.push_back(std::move(round));
        }
        std::erase_if(m_rounds, [now](const auto &entry) { return entry.second.deadline <= now; });
        std::erase_if(m_heardAt, [now](const auto &entry) { return now - entry.second > std::chrono::seconds(10); });
    }
    for (Round &round : late)
        round.done(std::move(round.answers));
}

void NodeRounds::hear(const QString &nodeId)
{
    const std::lock_guard lock(m_mutex);
    m_heardAt[nodeId] = std::chrono::steady_clock::now();
}

QStringList NodeRounds::heard() const
{
    const std::lock_guard lock(m_mutex);
    QStringList ids;
    for (const auto &[id, at] : m_heardAt)
        ids.append(id);
    return ids;
}

} // namespace mdash
