#pragma once

#include "features/alerting/routing/notificationdocument.h"

// Converts user-defined policies to the routes that alerts take.

namespace mdash {

/// A rule's own routes, which override the policy tree. Nullopt means that the tree applies.
using OwnRoutes = std::optional<std::vector<NotificationPolicy>>;

/// Marks the alert of a rule whose data source no node can reach. The alert is in no group, because one alert for the data source covers
/// all its rules.
inline const std::string unreachableSourceLabel = "__blind__";

[[nodiscard]] NotificationRoute routeTreeOf(const NotificationPolicy &root);
/// @p policy is NotificationRoute::own. Returns nullopt if it is corrupt.
[[nodiscard]] std::optional<NotificationRoute> ownRouteOf(const NotificationConfig &config, std::string_view policy);
/// Every group that an instance with @p labels belongs to; may be none. Pure.
[[nodiscard]] std::vector<AlertGroupKey> groupsOf(const NotificationConfig &config, const Labels &labels, const OwnRoutes &own,
                                                  const QString &ruleUid);

/// In the stored format.
[[nodiscard]] std::string policyText(const NotificationPolicy &policy);
/// In the format that the history stores. Empty for nullopt.
[[nodiscard]] std::string ownRoutesText(const OwnRoutes &routes);
[[nodiscard]] OwnRoutes ownRoutesIn(std::string_view text);

/// Fails with InvalidInput that names the policy whose group interval would cause a flood of notifications.
[[nodiscard]] Result<void> checkGroupIntervals(const NotificationPolicy &policy, const QString &place = {});

} // namespace mdash
