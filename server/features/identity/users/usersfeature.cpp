#include "features/identity/users/usersfeature.h"

#include "platform/config/protections.h"

#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Physical memory in bytes, used to lower the hashing cost on small machines.
quint64 memoryOfMachine()
{
    const long pages = sysconf(_SC_PHYS_PAGES), size = sysconf(_SC_PAGESIZE);
    return pages > 0 && size > 0 ? static_cast<quint64>(pages) * static_cast<quint64>(size) : 0;
}

Argon2Cost hashingCost(const Settings &settings)
{
    return settings.text(u"security"_s, u"password_hashing"_s) == "light"_L1 ? Argon2Cost() : Argon2Cost::forMemory(memoryOfMachine());
}

FirstStart::Options firstStartOptions(const Settings &settings)
{
    return {!settings.boolean(u"security"_s, u"disable_initial_admin_creation"_s), settings.text(u"security"_s, u"admin_user"_s),
            settings.secret(u"security"_s, u"admin_password"_s), settings.text(u"security"_s, u"admin_email"_s),
            requireWholeProtections(settings)};
}

} // namespace

NewUserPolicy newUserPolicy(const Settings &settings)
{
    return {settings.boolean(u"users"_s, u"auto_assign_org"_s), OrgId{settings.integer(u"users"_s, u"auto_assign_org_id"_s)},
            parseRole(settings.text(u"users"_s, u"auto_assign_org_role"_s)).value_or(OrgRole::Viewer),
            settings.boolean(u"auth.basic"_s, u"password_policy"_s)};
}

UsersNode::UsersNode(NodeBase &node)
    : hasher(hashingCost(*node.settings)), newUsers(newUserPolicy(*node.settings)),
      firstStart(hasher, firstStartOptions(*node.settings), [&node](const QString &login, const QString &password) {
          node.notifyOperator(u"sign in as %1 with the password %2 (shown this once)"_s.arg(login, password));
      })
{}

UsersWorker::UsersWorker(WorkerBase &worker, Dependencies deps)
    : service(deps.get<PeopleWorker>().users, deps.get<PeopleWorker>().organisations, deps.get<PeopleWorker>().members,
              deps.get<UsersNode>().newUsers),
      routes(service, deps.get<OrganisationsWorker>().service, worker.node.clock),
      adminRoutes(service, deps.get<PeopleWorker>().signInPolicy, deps.get<UsersNode>().hasher, worker.worker),
      signedInRoutes(service, deps.get<OrganisationsWorker>().service, deps.get<UsersNode>().hasher, worker.worker)
{}

void UsersWorker::declare(Router &router)
{
    signedInRoutes.declare(router);
    routes.declare(router);
    adminRoutes.declare(router);
}

} // namespace mdash
