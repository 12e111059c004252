#include "features/alerting/evaluation/sourcewatch.h"

#include "features/alerting/evaluation/severalrows.h"
#include "platform/storage/dialect.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr qint64 sourceProbedEvery = 3'000, otherNodesHeardWithin = 14'000, sourceWatchedFor = 600'000;

} // namespace

bool isNoAnswer(const Error &error)
{
    return error.code == ErrorCode::BadGateway || error.code == ErrorCode::Unavailable || error.code == ErrorCode::Timeout;
}

void SourceWatch::doubt(const AlertSource &source, qint64 tick, OnBlame onBlame)
{
    std::unique_lock lock(m_mutex);
    Watched &watched = m_watched[source];
    if (!watched.blame || (watched.failingSince == 0 && tick > watched.failedTo)) {
        watched.waiting.emplace_back(tick, std::move(onBlame));
        return;
    }
    const Blame blame = *watched.blame;
    lock.unlock();
    onBlame(blame);
}

void SourceWatch::hear(Watched &watched, bool answers, qint64 now, Calls &calls)
{
    const bool wasFailing = watched.failingSince > 0;
    if (!answers && !wasFailing) {
        watched.failingSince = now;
        watched.blame.reset();
    }
    if (!answers)
        return;
    watched.failingSince = 0;
    watched.failedTo = wasFailing ? now : watched.failedTo;
    for (auto &[tick, onBlame] : std::exchange(watched.waiting, {}))
        calls.emplace_back(std::bind_front(std::move(onBlame), tick <= watched.failedTo ? Blame::Source : Blame::Query));
}

/// Of a source that fails this node.
void SourceWatch::judge(Watched &watched, const SourceReach &reach, const AlertClusterLook &look, const QString &owner, Calls &calls)
{
    const auto isHeard = [&](const QString &node) { return node == owner || reach.failing.contains(node); };
    if (reach.answered.size() > reach.answered.count(owner))
        watched.blame = Blame::Node;
    else if (std::ranges::all_of(look.evaluators, isHeard) || look.now - otherNodesHeardWithin >= watched.failingSince)
        watched.blame = Blame::Source;
    else
        return;
    for (auto &[tick, onBlame] : std::exchange(watched.waiting, {}))
        calls.emplace_back(std::bind_front(std::move(onBlame), *watched.blame));
}

Result<void> SourceWatch::run(Database &database, QueryService &queries, const AlertClusterLook &look, const QString &owner,
                              const std::function<bool(const AlertSource &)> &isAsked)
{
    Calls calls; // made without the lock
    std::vector<SqlValues> rows;
    std::unique_lock lock(m_mutex);
    std::erase_if(m_watched,
                  [&](const auto &each) { return each.second.waiting.empty() && each.second.probedAt < look.now - sourceWatchedFor; });
    for (const auto &[source, reach] : look.sources)
        m_watched.try_emplace(source);
    for (auto &[source, watched] : m_watched) {
        const bool isDoubted = look.sources.contains(source);
        const SourceReach reach = isDoubted ? look.sources.at(source) : SourceReach();
        if (watched.probe && watched.probe->isFinished()) {
            const Result<std::string> health = watched.probe->resultCount() > 0 ? watched.probe->result() : std::string();
            const bool answers = health || !isNoAnswer(health.error()) || !isAsked(source);
            watched.probe.reset();
            hear(watched, answers, look.now, calls);
            if (answers ? isDoubted && !reach.answered.contains(owner) : !reach.failing.contains(owner))
                rows.push_back({source.first, SqlValue::text(source.second), owner, watched.failingSince.value_or(0)});
        }
        if (watched.failingSince > 0)
            judge(watched, reach, look, owner, calls);
        const bool matters = isDoubted || watched.failingSince > 0 || !watched.waiting.empty();
        if (matters && !watched.probe && std::abs(look.now - watched.probedAt) >= sourceProbedEvery) {
            watched.probedAt = look.now;
            // Only this thread erases entries and touches probes.
            calls.emplace_back([&queries, probe = &watched.probe, asked = source] {
                *probe = queries.checkHealth(asked.first, {{}, asked.second});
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
