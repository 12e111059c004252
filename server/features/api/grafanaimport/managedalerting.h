#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

// Grafana 13 stores templates and further policy trees beside `alertmanager_config`. Here there is one tree: each further tree becomes a
// policy at its top, which matches the label that the import gives to the tree's rules.

constexpr std::string_view policyTreeLabel = "policy_tree";

/// @p stored, an alert_configuration, with `managed_templates` among its `template_files` and `managed_routes` in its `route`.
/// The names of templates that are not of Grafana's own kind are appended to @p leftOut.
[[nodiscard]] std::string withManagedParts(const JsonValue &stored, QStringList &leftOut);

} // namespace mdash
