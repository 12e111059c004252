#include "features/identity/preferences/preferencesfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

void PreferencesWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"preference.home_dashboard_id"});
    references.addColumns(References::Handling::Internal, {"preference.user_id", "preference.team_id"});
    references.addDependants({u"homes"_s, userText("references.homes", u"Home dashboard of"_s)}, Referent::Dashboard,
                             u"SELECT p.home_dashboard_id AS target, COALESCE(u.login, t.name, o.name) AS title FROM preference p"
                             " JOIN org o ON o.id = p.org_id LEFT JOIN user_account u ON u.id = p.user_id"
                             " LEFT JOIN team t ON t.id = p.team_id WHERE p.org_id = ?"_s);
}

} // namespace mdash
