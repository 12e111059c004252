#pragma once

#include "features/api/grafanaimport/grafanaimportrun.h"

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
Result<void> importAlerting(GrafanaImportRun &run);

} // namespace mdash
