#include "features/alerting/evaluation/grouporder.h"

#include <algorithm>

namespace mdash {
namespace {

/// For each metric, the first stage after all accesses of one kind so far. 0 if there was none.
class MetricAccesses
{
public:
    void add(const SelectedMetrics &metrics, std::size_t stage)
    {
        const auto raise = [stage](std::size_t &after) { after = std::max(after, stage + 1); };
        for (const std::string &name : metrics.names)
            raise(m_byName[name]);
        if (metrics.hasUnnamed)
            raise(m_afterUnnamed);
        if (!metrics.isEmpty())
            raise(m_afterAll);
    }

    [[nodiscard]] std::size_t stageAfter(const SelectedMetrics &metrics) const
    {
        std::size_t stage = metrics.hasUnnamed ? m_afterAll : 0;
        for (const std::string &name : metrics.names) {
            const auto found = m_byName.find(name);
            stage = std::max({stage, m_afterUnnamed, found == m_byName.end() ? 0 : found->second});
        }
        return stage;
    }

private:
    std::map<std::string, std::size_t> m_byName;
    std::size_t m_afterUnnamed = 0, m_afterAll = 0;
};

SelectedMetrics metricWrittenBy(const PreparedRule &rule)
{
    return {{rule.settings.recording ? rule.settings.recording->metric : std::string(alertsMetric)}};
}

} // namespace

std::vector<GroupPosition> orderInGroup(const std::vector<PreparedRulePtr> &rules)
{
    std::vector<GroupPosition> positions(rules.size());
    MetricAccesses reads, writes;
    for (std::size_t i = 0; i < rules.size(); ++i) {
        if (rules[i]->kind != RuleKind::Prometheus)
            continue;
        const SelectedMetrics written = metricWrittenBy(*rules[i]);
        const std::size_t stage = std::max(writes.stageAfter(rules[i]->selected), reads.stageAfter(written));
        reads.add(rules[i]->selected, stage);
        writes.add(written, stage);
        positions[i].stage = stage;
    }
    for (std::size_t i = 0; i < rules.size(); ++i) {
        if (!positions[i].stage)
            continue;
        positions[i].readsGroup = writes.stageAfter(rules[i]->selected) > 0;
        if (!positions[i].readsGroup && reads.stageAfter(metricWrittenBy(*rules[i])) == 0)
            positions[i].stage.reset();
    }
    return positions;
}

} // namespace mdash
