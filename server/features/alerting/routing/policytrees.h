#pragma once

#include "api/alerting/policytreelabel.h"
#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

// A named policy tree is stored as a child of the default tree's root that matches one hidden label, and its rules have that label.
// Grafana routes in the same way, so group keys are equal, and a release without named trees notifies the same receivers.

inline constexpr QLatin1StringView defaultTreeName("user-defined");

/// Also true for an empty name.
[[nodiscard]] bool isDefaultTreeName(const QString &name);
/// Fails with InvalidInput unless @p name is a DNS subdomain.
[[nodiscard]] Result<void> checkTreeName(const QString &name);
/// The name of this child of the root if it is a named tree, otherwise empty.
[[nodiscard]] QString treeNameOf(const NotificationPolicy &child);
/// Null if there is none.
[[nodiscard]] const NotificationPolicy *findNamedTree(const NotificationPolicy &root, const QString &name);
/// The names that rules can choose, including those within an imported tree.
[[nodiscard]] QStringList treeNamesIn(const NotificationPolicy &root);
/// @p root without its named trees.
[[nodiscard]] NotificationPolicy defaultTreeOf(NotificationPolicy root);
/// @p tree, preceded by the named trees of @p present that it lacks.
[[nodiscard]] NotificationPolicy withNamedTreesOf(const NotificationPolicy &present, NotificationPolicy tree);
/// @p tree as a child of the root. Missing timings get Alertmanager's defaults, because a tree inherits none.
[[nodiscard]] NotificationPolicy asNamedTree(const QString &name, NotificationPolicy tree);
/// Adds the result of asNamedTree(), or replaces the tree with its name.
void putNamedTree(NotificationPolicy &root, NotificationPolicy tree);
/// Call after each edit. Moves the named trees before all policies but those of a shadow run, and completes them.
void arrangeNamedTrees(NotificationDocument &document);

/// Keeps the named trees, and the tree of a shadow run.
void setDefaultTree(NotificationDocument &document, NotificationPolicy tree, const QString &provenance);
/// Also recreates the default contact point if it is missing.
void resetDefaultTree(NotificationDocument &document);

} // namespace mdash
