#include "features/identity/references/references.h"
#include "features/identity/teams/teamsfeature.h"

using namespace Qt::StringLiterals;

namespace mdash {

void TeamsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"team_member.user_id", "team_member.team_id", "team_group.team_id"});
    const DependantKind teams{u"teams"_s, userText("references.teams", u"Teams"_s)};
    references.addDependants(teams, Referent::Organisation, u"SELECT org_id AS target, name FROM team"_s);
    references.addDependants(teams, Referent::User,
                             u"SELECT m.user_id AS target, t.name FROM team_member m JOIN team t ON t.id = m.team_id WHERE m.org_id = ?"_s);
    references.addDependants({u"members"_s, userText("references.members", u"Members"_s)}, Referent::Team,
                             u"SELECT m.team_id AS target, u.login FROM team_member m JOIN user_account u ON u.id = m.user_id"_s);
    references.addDependants({u"groups"_s, userText("references.groups", u"Synchronised groups"_s)}, Referent::Team,
                             u"SELECT team_id AS target, group_id FROM team_group"_s);
}

} // namespace mdash
