#include "features/identity/serviceaccounts/serviceaccountsservice.h"

#include "features/identity/organisations/organisationsservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestAccountName = 150; // the login made of it must fit too

Result<void> checkAccountName(const QString &name)
{
    if (name.isEmpty() || name.size() > longestAccountName)
        return fail(ErrorCode::InvalidInput,
                    userText("orgs.invalidNameLength", u"name must have 1 to %1 characters"_s, longestAccountName));
    return {};
}

QString loginFor(OrgId orgId, const QString &name)
{
    return u"sa-%1-%2"_s.arg(orgId.value).arg(name.toLower().replace(u' ', u'-'));
}

} // namespace

Result<ServiceAccount> ServiceAccountsService::find(const Principal &caller, UserId id, const QString &action, Right least)
{
    const auto found = m_store.find(caller.orgId, id);
    if (!found)
        return tl::unexpected(found.error());
    if (!*found)
        return fail(ErrorCode::NotFound, userText("serviceAccounts.retrieveFailed", u"Failed to retrieve service account"_s));
    return m_permissions.require(caller, SecuredObject::serviceAccount(id), least, action).map([&] { return **found; });
}

Result<ServiceAccountsService::Page> ServiceAccountsService::list(const Principal &caller, ServiceAccountsStore::Filter filter)
{
    if (caller.role != OrgRole::Admin && !caller.userId.isSet())
        return Page{};
    if (caller.role != OrgRole::Admin)
        filter.givenTo = caller.userId;
    return m_store.list(caller.orgId, filter);
}

Result<ServiceAccount> ServiceAccountsService::create(const Principal &caller, const QString &name, OrgRole role, bool isDisabled)
{
    if (const auto good = checkAccountName(name); !good)
        return tl::unexpected(good.error());
    if (const auto allowed = mayAssign(caller, role); !allowed)
        return tl::unexpected(allowed.error());
    const auto id = m_store.insert(caller.orgId, name, loginFor(caller.orgId, name), role, isDisabled);
    if (!id && id.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::InvalidInput,
                    userText("serviceAccounts.exists", u"Failed to create service account: service account already exists"_s));
    return id.and_then([&](UserId made) { return find(caller, made, u"serviceaccounts:read"_s); });
}

Result<ServiceAccount> ServiceAccountsService::change(const Principal &caller, UserId id, const ServiceAccountChange &change)
{
    const QString action = u"serviceaccounts:write"_s;
    auto account = find(caller, id, action);
    if (!account)
        return account;
    if (change.role) {
        if (const auto allowed = mayAssign(caller, *change.role); !allowed)
            return tl::unexpected(allowed.error());
    }
    account->name = change.name.value_or(account->name).trimmed();
    account->role = change.role.value_or(account->role);
    account->isDisabled = change.isDisabled.value_or(account->isDisabled);
    if (const auto good = checkAccountName(account->name); !good)
        return tl::unexpected(good.error());
    return m_store.update(*account).and_then([&] { return find(caller, id, action); });
}

Result<void> ServiceAccountsService::remove(const Principal &caller, UserId id)
{
    return find(caller, id, u"serviceaccounts:delete"_s, Right::Admin).and_then([&](const ServiceAccount &) {
        return m_store.remove(caller.orgId, id);
    });
}

} // namespace mdash
