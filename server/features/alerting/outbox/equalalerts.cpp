#include "features/alerting/outbox/equalalerts.h"

#include "features/alerting/states/fingerprint.h"

#include <algorithm>

namespace mdash {

EqualAlerts::EqualAlerts(const std::vector<AlertInstance> &instances, const std::vector<QStringList> &suppressedBy)
    : m_isHidden(instances.size())
{
    std::map<std::string_view, std::vector<std::size_t>> byLabels;
    for (std::size_t i = 0; i < instances.size(); ++i) {
        if (hasPrometheusIdentity(instances[i]))
            byLabels[instances[i].labelsHash].push_back(i);
    }
    // The one that started first, or else ended last. A silence for one rule does not suppress the alert of another.
    const auto rank = [&](std::size_t i) {
        const AlertInstance &one = instances[i];
        const qint64 time = one.isFiring() ? -epochMillisOf(one.startsAt) : epochMillisOf(one.resolvedAt.value_or(TimePoint()));
        return std::tuple(one.isFiring(), suppressedBy[i].isEmpty(), time, one.ruleUid);
    };
    for (const auto &[hash, equal] : byLabels) {
        const std::size_t shown = *std::ranges::max_element(equal, [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
        for (const std::size_t i : equal) {
            m_isHidden[i] = i != shown;
            if (i != shown)
                m_represented.emplace(shown, instanceHashOf(instances[i]));
        }
    }
}

std::optional<quint64> EqualAlerts::heldAs(std::size_t instance, const NotifiedSet &held) const
{
    const auto [first, end] = m_represented.equal_range(instance);
    const auto found = std::find_if(first, end, [&](const auto &each) { return held.has(each.second); });
    return found == end ? std::nullopt : std::optional(found->second);
}

} // namespace mdash
