#pragma once

#include "features/alerting/evaluation/trackedrule.h"

namespace mdash {

/// The rules that this node knows. One thread updates it, any may read it.
class AlertBook
{
public:
    using Rules = std::vector<std::shared_ptr<TrackedRule>>;

    /// Rules whose interval is shorter than @p least are evaluated as often as that.
    explicit AlertBook(std::chrono::seconds least = {}) : m_least(least), m_rules(std::make_shared<const Rules>()) {}

    /// Follows what the database has: rules that were changed go on with what is known of them.
    void update(std::vector<AlertRule> rules);
    [[nodiscard]] std::shared_ptr<const Rules> rules() const;
    /// Null if there is none. On the thread that updates.
    [[nodiscard]] std::shared_ptr<TrackedRule> find(OrgId orgId, const QString &uid) const;
    /// Equal on nodes that know the same rules in the same versions.
    [[nodiscard]] quint32 hash() const { return m_hash; }

private:
    const std::chrono::seconds m_least;
    std::map<std::pair<OrgId, QString>, std::shared_ptr<TrackedRule>> m_byUid; // of the thread that updates
    std::atomic<quint32> m_hash{0};
    mutable std::mutex m_mutex; // guards m_rules
    std::shared_ptr<const Rules> m_rules;
};

} // namespace mdash
