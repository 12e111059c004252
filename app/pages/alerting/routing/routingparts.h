#pragma once

#include "panels/upgrade/jsontree.h"

#include <QStringList>

namespace mdash::console {

/// The parts of the one document that holds contact points, policies, timings and templates. Each is JSON with a `name`, but for the tree
/// of policies, which is one part. A template is `{name, template, provenance}`.
enum class RoutingKind { ContactPoint, Policies, Timing, Template };

inline constexpr std::string_view integrationsKey = "grafana_managed_receiver_configs";

struct RoutingChange
{
    RoutingKind kind = RoutingKind::Policies;
    JsonTree before, after; // null: the part is new, or is deleted
};

[[nodiscard]] QString routingText(const JsonTree &value);
[[nodiscard]] QStringList routingTexts(const JsonTree &array);
[[nodiscard]] JsonTree routingArray(const QStringList &texts);
/// Leaves the member out if @p value is null, false or empty, as nodes do.
void setOrLeaveOut(JsonTree &object, std::string_view key, JsonTree value);

[[nodiscard]] QString routingNameOf(const JsonTree &part);
[[nodiscard]] QStringList routingNames(const JsonTree &document, RoutingKind kind);
/// Null if there is none.
[[nodiscard]] JsonTree routingPart(const JsonTree &document, RoutingKind kind, const QString &name = {});
/// Whatever names a renamed part follows it.
void applyRoutingChange(JsonTree &document, const RoutingChange &change);

/// `settings.url: a → b` for each value that differs. Of secrets only whether they are there.
[[nodiscard]] QStringList routingDifferences(const JsonTree &before, const JsonTree &after);
[[nodiscard]] bool bringsSecrets(const JsonTree &part);

/// Why @p part cannot be changed here; empty if it can.
[[nodiscard]] QString whyRoutingPartIsFixed(const JsonTree &part);
/// What a policy takes: `team = db, severity = high`.
[[nodiscard]] QString policyTitle(const std::vector<QStringList> &matchers, bool isRoot);
[[nodiscard]] QString policyTitle(const JsonTree &policy, bool isRoot);
/// What in @p document names the part, in words.
[[nodiscard]] QStringList routingUsers(const JsonTree &document, RoutingKind kind, const QString &name);

} // namespace mdash::console
