#pragma once

#include "panels/upgrade/jsontree.h"

#include <QStringList>

namespace mdash::console {

/// The kinds of parts in the routing document: contact points, policies, mute timings and templates. Each part is a JSON object with a
/// `name`, except the policy tree, which is a single part. A template is `{name, template, provenance}`.
enum class RoutingKind { ContactPoint, Policies, MuteTiming, Template };

inline constexpr std::string_view integrationsKey = "grafana_managed_receiver_configs";

struct RoutingChange
{
    RoutingKind kind = RoutingKind::Policies;
    JsonTree before, after; // before is null for a new part, after for a deleted one
};

[[nodiscard]] QString routingText(const JsonTree &value);
[[nodiscard]] QStringList routingTexts(const JsonTree &array);
[[nodiscard]] JsonTree routingArray(const QStringList &texts);
/// Sets the field, or removes it if @p value is null, false or empty, as the server does.
void setOrSkip(JsonTree &object, std::string_view key, JsonTree value);

[[nodiscard]] QString routingNameOf(const JsonTree &part);
[[nodiscard]] QStringList routingNames(const JsonTree &document, RoutingKind kind);
/// Returns null if the part does not exist.
[[nodiscard]] JsonTree routingPart(const JsonTree &document, RoutingKind kind, const QString &name = {});
/// Renaming a part also updates the references to it.
void applyRoutingChange(JsonTree &document, const RoutingChange &change);

/// Returns `settings.url: a → b` for each value that differs. For secrets, only their presence is compared.
[[nodiscard]] QStringList routingDiffs(const JsonTree &before, const JsonTree &after);
[[nodiscard]] bool bringsSecrets(const JsonTree &part);

/// Returns why @p part is read-only, or an empty string if it is editable.
[[nodiscard]] QString routingReadOnlyReason(const JsonTree &part);
/// Describes the alerts that a policy matches, such as `team = db, severity = high`.
[[nodiscard]] QString policyTitle(const std::vector<QStringList> &matchers, bool isRoot);
[[nodiscard]] QString policyTitle(const JsonTree &policy, bool isRoot);
/// Set if @p policy is the root of a named tree.
[[nodiscard]] std::optional<QString> treeNameOf(const JsonTree &policy);
void setTreeName(JsonTree &policy, const QString &name);
/// Describes everything in @p document that references the part.
[[nodiscard]] QStringList routingUsers(const JsonTree &document, RoutingKind kind, const QString &name);

} // namespace mdash::console
