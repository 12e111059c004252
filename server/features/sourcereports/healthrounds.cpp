#include "features/sourcereports/healthrounds.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<void> publishHealthEvent(Database &database, QLatin1StringView topic, const QStringList &words)
{
    return database.transact([&](Transaction &transaction) {
        transaction.publish(topic, words.join(u' ').left(1'000).remove(QChar::Null));
        return Result<void>();
    });
}

QFuture<SourceHealthReport> HealthRounds::begin(const QString &round, const std::map<QString, QString> &nodes,
                                                std::chrono::seconds patience)
{
    const std::lock_guard lock(m_mutex);
    Round &made = m_rounds[round];
    made.awaited = nodes;
    made.deadline = std::chrono::steady_clock::now() + patience;
    made.promise.start();
    return made.promise.future();
}

void HealthRounds::note(const QString &round, const QString &nodeId, bool isWell, const QString &message, const SourceLoads::Load &load)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_rounds.find(round);
    if (found == m_rounds.end())
        return;
    if (const auto node = found->second.awaited.extract(nodeId))
        found->second.report.nodes.push_back(
            {node.mapped(), isWell ? u"OK"_s : u"ERROR"_s, message, load.queries, load.errors, load.p95Ms});
    if (found->second.awaited.empty()) {
        found->second.finish();
        m_rounds.erase(found);
    }
}

void HealthRounds::endLate()
{
    const auto now = std::chrono::steady_clock::now();
    const std::lock_guard lock(m_mutex);
    for (auto &[id, round] : m_rounds) {
        if (round.deadline <= now)
            round.finish();
    }
    std::erase_if(m_rounds, [now](const auto &entry) { return entry.second.deadline <= now; });
}

void HealthRounds::Round::finish()
{
    for (const auto &[id, name] : awaited)
        report.nodes.push_back({name, u"SILENT"_s, u"The node did not answer: it is busy, cut off, or of an older release."_s});
    std::ranges::sort(report.nodes, {}, &SourceHealthAtNode::name);
    promise.addResult(std::move(report));
    promise.finish();
}

} // namespace mdash
