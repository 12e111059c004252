#pragma once

#include "features/alerting/evaluation/trackedrule.h"

namespace mdash {

/// The rules loaded on this node. One thread updates the registry, and any thread may read it.
class RuleRegistry
{
public:
    using Rules = std::vector<std::shared_ptr<TrackedRule>>;

    /// Rules with an interval below @p minimum are evaluated at that interval.
    explicit RuleRegistry(std::chrono::seconds minimum = {}) : m_minimum(minimum), m_rules(std::make_shared<const Rules>()) {}

    /// Replaces the rules with those from the database. Changed rules keep their tracked state.
    void update(std::vector<AlertRule> rules);
    [[nodiscard]] std::shared_ptr<const Rules> rules() const;
    /// Returns null if not found. Call on the updating thread.
    [[nodiscard]] std::shared_ptr<TrackedRule> find(OrgId orgId, const QString &uid) const;
    /// Equal on nodes that have loaded the same versions of the same rules.
    [[nodiscard]] quint32 hash() const { return m_hash; }

private:
    const std::chrono::seconds m_minimum;
    std::map<std::pair<OrgId, QString>, std::shared_ptr<TrackedRule>> m_byUid; // used only by the updating thread
    std::atomic<quint32> m_hash{0};
    mutable std::mutex m_mutex; // guards m_rules
    std::shared_ptr<const Rules> m_rules;
};

} // namespace mdash
