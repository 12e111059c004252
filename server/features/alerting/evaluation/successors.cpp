#include "features/alerting/evaluation/successors.h"

#include <algorithm>

namespace mdash {

bool hasOutdatedLabels(const PreparedRule &rule, const AlertInstance &one)
{
    return std::ranges::any_of(rule.labelsFor(one.labels, {}), [&](const auto &label) {
        const auto declared = rule.rule.labels.find(label.first), held = one.labels.find(label.first);
        const bool isTemplate = declared != rule.rule.labels.end() && declared->second.find("{{") != std::string::npos;
        return !isTemplate && (held == one.labels.end() || held->second != label.second);
    });
}

Successors::Successors(const PreparedRule &rule, const AlertInstances &instances, TimePoint tick)
{
    const Labels ofRule = rule.labelsFor({}, {});
    for (const auto &[hash, one] : instances) {
        if (one.lastTick != tick || isOfSource(one))
            continue;
        Labels series = one.labels;
        std::erase_if(series, [&](const auto &label) { return ofRule.contains(label.first) || rule.rule.labels.contains(label.first); });
        std::vector<std::string> names;
        for (const auto &[name, value] : series)
            names.push_back(name);
        const AlertInstance *&known = m_bySeries[names][series];
        if (!known || one.state == AlertState::Pending) // a label of the rule can tell two series apart
            known = &one;
    }
}

const AlertInstance *Successors::of(const AlertInstance &earlier) const
{
    const AlertInstance *best = nullptr;
    for (std::size_t matched = 0; const auto &[names, candidates] : m_bySeries) {
        Labels series = earlier.labels;
        std::erase_if(series, [&names = names](const auto &label) { return !std::ranges::binary_search(names, label.first); });
        if (const auto found = candidates.find(series); found != candidates.end() && (!best || names.size() > matched)) {
            best = found->second;
            matched = names.size();
        }
    }
    return best;
}

} // namespace mdash
