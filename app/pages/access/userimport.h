#pragma once

#include "api/accesslists.h"
#include "api/administration.h"
#include "api/onboarding.h"
#include "pages/access/accesschange.h"
#include "pages/access/allpeople.h"
#include "pages/access/usersfile.h"

namespace mdash::console {

/// The state of the cluster that a file is compared with.
struct UserImportTarget
{
    OrganisationHit organisation;
    People people = {};
    std::vector<TeamReport> teams = {};
    OnboardingStatus onboarding = {};
};

struct UserImportPlan
{
    std::vector<Row> rows; // one for each user in the file
    AccessChanges changes;
    QStringList problems; // nothing may be applied while there are any
    QStringList missingTeams;
    int added = 0, changed = 0, invited = 0;
    int uninvited = 0; // users who need an invitation and are not mailed one
};

/// Users missing from @p target are added, and the others are updated where they differ. No user is removed. With @p sendsMail, those who
/// have never signed in and have no valid invitation get one.
[[nodiscard]] UserImportPlan planUserImport(const std::vector<ListedUser> &listed, const UserImportTarget &target, bool sendsMail);
[[nodiscard]] std::vector<Column> userImportColumns();

} // namespace mdash::console
