#pragma once

#include "features/alerting/evaluation/rulestamps.h"
#include "features/alerting/evaluation/trackedrule.h"

#include <QHash>
#include <QSet>

namespace mdash {

/// The rules loaded on this node. One thread updates the registry, and any thread may read it.
class RuleRegistry
{
public:
    using Rules = std::vector<std::shared_ptr<TrackedRule>>;

    /// Rules with an interval below @p minimum are evaluated at that interval. On the local copy, the shipped heartbeat counts as paused.
    /// With @p isOnlyForPanels, rules other than the legacy alerts of panels are not loaded, so their states stay as they are.
    explicit RuleRegistry(std::chrono::seconds minimum = {}, bool isOnCopy = false, bool isOnlyForPanels = false)
        : m_minimum(minimum), m_isOnCopy(isOnCopy), m_isOnlyForPanels(isOnlyForPanels), m_rules(std::make_shared<const Rules>())
    {}

    /// Rules and their states are read this many at a time.
    static constexpr qsizetype pageSize = 1'024;

    using BeforePage = std::function<Result<void>()>;
    using BeforeUse = std::function<Result<void>(const PreparedRule &)>;
    /// Loads the new and changed rules of @p shards, and drops all others. Changed rules keep their tracked state. Returns false if more
    /// are left, so that the first ones need not wait for them.
    Result<bool> update(Database &database, ShardSet shards, const BeforePage &beforePage, const BeforeUse &beforeUse);
    /// Has the next update() load the rules whose rows differ from what was loaded, whatever their stamps say.
    Result<void> markDiffering(Database &database);
    [[nodiscard]] std::shared_ptr<const Rules> rules() const;
    /// Returns null if not found.
    [[nodiscard]] std::shared_ptr<TrackedRule> find(OrgId orgId, const QString &uid) const;
    /// Equal on nodes that have loaded the same versions of the same rules.
    [[nodiscard]] quint32 hash() const { return m_hash; }

private:
    using Key = std::pair<qint64, QString>; // organisation and UID
    struct Entry
    {
        RuleStamp stamp;
        std::shared_ptr<TrackedRule> tracked;
        qint64 rowHash = 0; // see ruleHashSql()
    };
    struct Loaded
    {
        qint64 rowHash = 0;
        PreparedRulePtr rule{}; // null if it has not changed
    };
    [[nodiscard]] Result<QHash<Key, Loaded>> loadChanged(Database &database, const std::vector<RuleStamp> &stamps,
                                                         const BeforePage &beforePage, const BeforeUse &beforeUse) const;

    const std::chrono::seconds m_minimum;
    const bool m_isOnCopy, m_isOnlyForPanels;
    std::atomic<quint32> m_hash{0};
    QSet<Key> m_differing; // used by the updating thread
    mutable std::mutex m_mutex; // guards the members below; the updating thread reads them without it
    QHash<Key, Entry> m_byUid;
    std::shared_ptr<const Rules> m_rules;
};

} // namespace mdash
