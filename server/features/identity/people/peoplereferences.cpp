#include "features/identity/people/peoplefeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

Result<std::vector<PossibleCaller>> enabledAccountsOf(Database &database, OrgId orgId)
{
    return database.select(
        u"SELECT u.id, u.login, u.name, u.is_service_account, m.role FROM org_user m"
        " JOIN user_account u ON u.id = m.user_id WHERE m.org_id = ? AND u.is_disabled = 0 ORDER BY u.is_service_account, u.login"_s,
        {orgId}, [](const Row &row) {
            return PossibleCaller{{.kind = row.truth(3) ? u"serviceAccount"_s : u"user"_s,
                                   .id = row.integer(0),
                                   .name = row.text(1),
                                   .fullName = row.text(2)},
                                  row.id<UserId>(0),
                                  parseRole(row.text(4)).value_or(OrgRole::None)};
        });
}

} // namespace

void PeopleWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"org_user.user_id"});
    references.addColumns(References::Handling::Internal,
                          {"user_identifier.user_id", "user_identity.user_id", "identity_conflict.user_id", "identity_group.user_id",
                           "password_reset.user_id", "password_reset.invited_by", "quota.user_id"});
    references.addDependants({u"members"_s, userText("references.members", u"Members"_s)}, Referent::Organisation,
                             u"SELECT m.org_id AS target, u.login FROM org_user m JOIN user_account u ON u.id = m.user_id"_s);
    references.addDependants({u"onlyAdmin"_s, userText("references.onlyAdmin", u"Organisations without another Admin"_s)}, Referent::User,
                             u"SELECT MIN(u.id) AS target, o.name FROM org o JOIN org_user m ON m.org_id = o.id"
                             " JOIN user_account u ON u.id = m.user_id WHERE o.id = ? AND m.role = 'Admin'"
                             " AND u.is_service_account = 0 GROUP BY o.name HAVING COUNT(*) = 1"_s);
    references.addCallers(std::bind_front(enabledAccountsOf, std::ref(references.database())));
}

} // namespace mdash
