#pragma once

#include "features/grafanaimport/grafanaimportrun.h"

namespace mdash {

// Each step depends on what the earlier steps recorded in the run.
Result<void> importOrganisations(GrafanaImportRun &run);
Result<void> importAccounts(GrafanaImportRun &run);
Result<void> importTeams(GrafanaImportRun &run);
Result<void> importTeamSync(GrafanaImportRun &run);
Result<void> importDataSources(GrafanaImportRun &run);
Result<void> importFolders(GrafanaImportRun &run);
Result<void> importLibrary(GrafanaImportRun &run);
Result<void> importDashboards(GrafanaImportRun &run);
// These two come before the rules, which must not notify what Grafana would not.
Result<void> importAlertmanagerChoice(GrafanaImportRun &run);
Result<void> importSilences(GrafanaImportRun &run);
Result<void> importAlerting(GrafanaImportRun &run);
Result<void> importAnnotations(GrafanaImportRun &run);
Result<void> importStars(GrafanaImportRun &run);
Result<void> importPreferences(GrafanaImportRun &run);
Result<void> importPublicLinks(GrafanaImportRun &run);

} // namespace mdash
