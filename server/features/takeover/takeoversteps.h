#pragma once

#include "features/takeover/takeoverrun.h"

namespace mdash {

// Each relies on what those before it have noted in the run.
Result<void> takeOverOrganisations(TakeoverRun &run);
Result<void> takeOverAccounts(TakeoverRun &run);
Result<void> takeOverTeams(TakeoverRun &run);
Result<void> takeOverDataSources(TakeoverRun &run);
Result<void> takeOverFolders(TakeoverRun &run);
Result<void> takeOverLibrary(TakeoverRun &run);
Result<void> takeOverDashboards(TakeoverRun &run);
Result<void> takeOverAlerting(TakeoverRun &run);

} // namespace mdash
