#pragma once

#include "base/json.h"
#include "features/grafanaimport/grafanaimportrun.h"

#include <QStringList>

namespace mdash {

// Grafana 13 stores templates and additional policy trees outside `alertmanager_config`. An organisation may have each such tree as a
// policy that matches this label. It keeps that form, because a change of labels would give each alert a new identity.
constexpr std::string_view policyTreeLabel = "policy_tree";

/// Returns the alert_configuration @p stored with `managed_templates` merged into `template_files` and `managed_routes` merged into
/// `route`. Appends the names of templates that are not of the Grafana kind to @p skipped.
[[nodiscard]] std::string withManagedParts(const JsonValue &stored, std::string_view treeLabel, QStringList &skipped);

/// The label that selects the trees of the alert_configuration @p stored: policyTreeLabel, or that of named trees.
[[nodiscard]] Result<std::string_view> treeLabelFor(GrafanaImportRun &run, OrgId orgId, const std::string &stored);

} // namespace mdash
