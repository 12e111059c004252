#pragma once

#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

/// Hidden label of imported rules and received alerts. An imported tree next to the user's policies matches its alerts by this label.
inline constexpr char originLabel[] = "__origin__";

[[nodiscard]] bool hasOrigin(const Labels &labels, const QString &origin);
/// The origin of this child of the root if it is an imported tree, otherwise empty.
[[nodiscard]] QString originOfBranch(const NotificationPolicy &policy);
/// @p tree, preceded by the imported and named trees of @p present that it lacks.
[[nodiscard]] NotificationPolicy withBranchesOf(const NotificationPolicy &present, NotificationPolicy tree);
/// The same, but only for the tree of an active shadow run. Without that tree, the user's own policies would send notifications for its
/// alerts.
[[nodiscard]] NotificationPolicy withShadowOf(const NotificationDocument &present, NotificationPolicy tree);

[[nodiscard]] bool isShadowBranch(const NotificationDocument &present, const NotificationPolicy &branch);
/// @p tree as a child of the root that inherits no timings.
[[nodiscard]] NotificationPolicy asSeparateTree(LabelMatcher matcher, NotificationPolicy tree);

} // namespace mdash
