#pragma once

#include "features/alerting/outbox/notifiedset.h"

#include <QStringList>

namespace mdash {

/// Alertmanager identifies an alert by its labels, so the instances of several Prometheus rules with equal labels are one alert. It fires
/// while any of them fires. Instances are indexes into the list of a group.
class EqualAlerts
{
public:
    EqualAlerts() = default;
    /// @p suppressedBy has an entry for each of @p instances.
    EqualAlerts(const std::vector<AlertInstance> &instances, const std::vector<QStringList> &suppressedBy);

    /// Whether another instance represents this one in notifications.
    [[nodiscard]] bool isHidden(std::size_t instance) const { return m_isHidden[instance]; }
    /// The hash under which @p held has an instance that @p instance represents.
    [[nodiscard]] std::optional<quint64> heldAs(std::size_t instance, const NotifiedSet &held) const;

private:
    std::vector<bool> m_isHidden;
    std::multimap<std::size_t, quint64> m_represented;
};

} // namespace mdash
