#pragma once

#include "features/maintenance/checks/survivalstore.h"
#include "model/principal.h"

#include <QSet>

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
    qint64 confirmed = 0; // integrations that have accepted a notification within a day, under the current settings
    bool isUsed = false; // by a policy, by a rule, or as the fallback of a contact point that is
};

/// What the chain is made of. Data sources and contact points are those of one organisation.
struct ChainFacts : SurvivalFacts
{
    std::vector<ChainSource> sources{};
    std::vector<ChainReceiver> receivers{};
    bool isPartial = false; // the caller may not read those
};

/// Finds what the rules that are not paused use. That reads all rules, so it is repeated only after a change, and rarely if there are many.
/// One per node; thread-safe.
class RuleUsesCache
{
public:
    struct Uses
    {
        QHash<QString, qint64> sources; // the number of rules, by uid
        QSet<QString> receivers; // that rules notify directly
    };
    [[nodiscard]] Result<Uses> of(Database &database, OrgId orgId);

private:
    struct Counted
    {
        qint64 change = 0;
        std::chrono::steady_clock::time_point keptUntil;
        Uses uses;
    };

    std::mutex m_mutex;
    std::map<OrgId, Counted> m_counted; // guarded by m_mutex
};

/// Fails as Unavailable if the node @p selfId, which is running, counts as gone. All nodes look so while commits hang.
[[nodiscard]] Result<void> requireCurrentHeartbeat(const ClusterState &cluster, const QString &selfId);
[[nodiscard]] Result<ChainFacts> readChainFacts(Database &database, RuleUsesCache &ruleUses, const Principal &caller);

} // namespace mdash
