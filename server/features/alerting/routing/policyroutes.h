#pragma once

#include "features/alerting/routing/notificationdocument.h"

// Policies as people write them become routes that alerts take.

namespace mdash {

/// Who is told of a rule's alerts instead of whom the tree names. None: the tree decides.
using OwnRoutes = std::optional<std::vector<NotificationPolicy>>;

/// Marks the alert of a rule whose data source answers nobody. It is in no group: one alert of the source speaks for all its rules.
inline const std::string blindLabel = "__blind__";

[[nodiscard]] NotificationRoute routeTreeOf(const NotificationPolicy &root);
/// @p policy is NotificationRoute::own. Nullopt if it is damaged.
[[nodiscard]] std::optional<NotificationRoute> ownRouteOf(const NotificationConfig &config, std::string_view policy);
/// Every group that an instance with @p labels belongs to; may be none. Pure.
[[nodiscard]] std::vector<AlertGroupKey> groupsOf(const NotificationConfig &config, const Labels &labels, const OwnRoutes &own,
                                                  const QString &ruleUid);

/// In the stored form.
[[nodiscard]] std::string policyText(const NotificationPolicy &policy);
/// As the history keeps them; empty for none.
[[nodiscard]] std::string ownRoutesText(const OwnRoutes &routes);
[[nodiscard]] OwnRoutes ownRoutesIn(std::string_view text);

/// Fails with InvalidInput that names the policy whose group interval would make a storm of messages.
[[nodiscard]] Result<void> checkGroupIntervals(const NotificationPolicy &policy, const QString &place = {});

} // namespace mdash
