#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

// Grafana 13 stores templates and additional policy trees outside `alertmanager_config`. This server has a single tree, so each additional
// tree becomes a top-level policy. It matches this label, which the import adds to the tree's rules.

constexpr std::string_view policyTreeLabel = "policy_tree";

/// Returns the alert_configuration @p stored with `managed_templates` merged into `template_files` and `managed_routes` merged into
/// `route`. Appends the names of templates that are not of the Grafana kind to @p skipped.
[[nodiscard]] std::string withManagedParts(const JsonValue &stored, QStringList &skipped);

} // namespace mdash
