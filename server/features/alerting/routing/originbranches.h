#pragma once

#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

/// Hidden label of imported rules and received alerts. An imported tree that stands beside people's takes its alerts by it.
inline constexpr char originLabel[] = "__origin__";

[[nodiscard]] bool hasOrigin(const Labels &labels, const QString &origin);
/// Whose imported tree this child of the root is; empty if it is none.
[[nodiscard]] QString originOfBranch(const NotificationPolicy &policy);
/// @p tree, beginning with those imported trees of @p present that it lacks.
[[nodiscard]] NotificationPolicy withBranchesOf(const NotificationPolicy &present, NotificationPolicy tree);
/// The same for the tree of a running trial alone: without it, people's own policies would tell of its alerts.
[[nodiscard]] NotificationPolicy withTrialOf(const NotificationDocument &present, NotificationPolicy tree);

} // namespace mdash
