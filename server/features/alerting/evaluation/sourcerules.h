#pragma once

#include "features/alerting/evaluation/evaluationcontext.h"
#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// What the rules of a data source mean for one of its built-in alerts.
struct SourceRules
{
    std::string sourceName{};
    std::size_t count = 0;
    std::set<int> shards{};
    Millis shortestInterval = Millis::max(), shortestPending = Millis::max();
    Labels labels{}; // that the alerts of all these rules would share
    /// A route to each contact point that one of those alerts would notify, and the shortest pending period among them.
    std::map<QString, std::pair<NotificationPolicy, Millis>> receivers{};

    /// The routes for a problem that has @p lasted so long.
    [[nodiscard]] std::vector<NotificationPolicy> routesAfter(Millis lasted) const;
};

/// Reads SourceRules from the database, because a node may hold only some of the rules. Very many take several rounds.
class SourceRulesReader
{
public:
    SourceRulesReader(AlertSource source, std::string_view alertName) : m_source(std::move(source)), m_alertName(alertName) {}

    /// Continues, or starts again if the rules or policies have changed. Returns true if result() is new.
    Result<bool> update(EvaluationContext &context, const AlertClusterSnapshot &snapshot, const NotificationConfig &config);
    /// Of the last complete reading.
    [[nodiscard]] const std::optional<SourceRules> &result() const { return m_result; }

private:
    void add(const PreparedRule &rule, const NotificationConfig &config);
    void addRoute(const NotificationRoute &route, Millis pending);

    const AlertSource m_source;
    const std::string m_alertName;
    std::optional<std::pair<qint64, qint64>> m_changes; // of the rules and the policies when the reading began
    std::vector<SqlValues> m_pages; // left to read, the first one last
    SourceRules m_next;
    std::optional<SourceRules> m_result;
};

} // namespace mdash
