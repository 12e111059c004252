#pragma once

#include "features/maintenance/checks/survivalstore.h"
#include "model/principal.h"

#include <mutex>

namespace mdash {

struct ChainSource
{
    DataSourceId id;
    QString uid, name;
    QStringList addresses; // host and port of its URL and of each replica
    qint64 rules = 0; // that query it and are not paused
    QStringList unreachedBy{}; // node ids
};

struct ChainReceiver
{
    QString name;
    qint64 integrations = 0, problems = 0; // the latter are overdue or failed notifications
    QStringList fallbacks{}; // the contact points that its integrations fall back to
};

/// What the chain is made of. Data sources and contact points are those of one organisation.
struct ChainFacts : SurvivalFacts
{
    std::vector<ChainSource> sources{};
    std::vector<ChainReceiver> receivers{};
    bool isPartial = false; // the caller may not read those
};

/// Counts the rules that query each data source. That reads all rules, so it is repeated only after a change, and rarely if there are many.
/// One per node; thread-safe.
class SourceRuleCounts
{
public:
    using ByUid = QHash<QString, qint64>;
    [[nodiscard]] Result<ByUid> of(Database &database, OrgId orgId);

private:
    struct Counted
    {
        qint64 change = 0;
        std::chrono::steady_clock::time_point keptUntil;
        ByUid rules;
    };

    std::mutex m_mutex;
    std::map<OrgId, Counted> m_counted; // guarded by m_mutex
};

/// Fails as Unavailable if the node @p selfId, which is running, counts as gone. All nodes look so while commits hang.
[[nodiscard]] Result<void> requireCurrentHeartbeat(const ClusterState &cluster, const QString &selfId);
[[nodiscard]] Result<ChainFacts> readChainFacts(Database &database, SourceRuleCounts &counts, const Principal &caller);

} // namespace mdash
