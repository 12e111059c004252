#include "pages/access/accountchanges.h"

#include "models/peoplerows.h"
#include "pages/access/accesstexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

using Tokens = std::vector<TokenReport>;

QString serviceAccountPath(const ServiceAccountReport &account, const QString &below = {})
{
    return u"/api/serviceaccounts/"_s + QString::number(account.id) + below;
}

AccessChange patchOfAccount(const ServiceAccountReport &account, const QString &what, const QString &field, const QJsonValue &value,
                            const std::function<Result<void>(const ServiceAccountReport &)> &compare = {})
{
    const QString path = serviceAccountPath(account);
    AccessChange change{path + u' ' + field, account.name, what, {stepOf(updateRequest("PATCH", path, {{field, value}}))}};
    if (compare)
        change.steps.push_front(lookupStep<ServiceAccountReport>(path, compare));
    return change;
}

/// Returns 0 if no token has that name.
qint64 idOfToken(const Tokens &tokens, const QString &name)
{
    const auto found = std::ranges::find(tokens, name, &TokenReport::name);
    return found == tokens.end() ? 0 : found->id;
}

} // namespace

AccessChange serviceAccountCreation(const QString &name, const QString &role)
{
    const QString search = u"/api/serviceaccounts/search?query="_s + queryValueOf(name);
    const auto hasIt = [name](const ServiceAccountPage &found) {
        return std::ranges::find(found.serviceAccounts, name, &ServiceAccountReport::name) != found.serviceAccounts.end();
    };
    return {search,
            name,
            AccessTexts::tr("Add service account"),
            {stepOf(creationRequest(u"/api/serviceaccounts"_s, {{u"name"_s, name}, {u"role"_s, role}},
                                    existenceCheckBy<ServiceAccountPage>(search, hasIt)))}};
}

AccessChange serviceAccountRenaming(const ServiceAccountReport &account, const QString &name, const Conflicts &conflicts)
{
    const auto change = [&account](const QString &from, const QString &to, const Conflicts &notified) {
        return patchOfAccount(account, AccessTexts::tr("Rename to %1").arg(to), u"name"_s, to, [=](const ServiceAccountReport &stored) {
            return notified.check({{AccessTexts::tr("Name"), from, to, stored.name}});
        });
    };
    return change(account.name, name, conflicts).undoneBy(change(name, account.name, {}));
}

MaybeChange serviceAccountRoleChange(const ServiceAccountReport &account, const QString &role)
{
    const auto change = [&account](const QString &from, const QString &to) {
        const auto compare = [from, to, conflicts = Conflicts()](const ServiceAccountReport &stored) {
            return conflicts.check({{AccessTexts::tr("Role"), roleText(from), roleText(to), roleText(stored.role)}});
        };
        return patchOfAccount(account, AccessTexts::tr("Role: %1 → %2").arg(roleText(from), roleText(to)), u"role"_s, to, compare);
    };
    if (account.role == role)
        return {};
    return change(account.role, role).undoneBy(change(role, account.role));
}

MaybeChange serviceAccountSwitch(const ServiceAccountReport &account, bool isDisabled)
{
    const auto change = [&account](bool disables) {
        return patchOfAccount(account, disables ? AccessTexts::tr("Disable") : AccessTexts::tr("Enable"), u"isDisabled"_s, disables);
    };
    if (account.isDisabled == isDisabled)
        return {};
    return change(isDisabled).urgent().undoneBy(change(!isDisabled).urgent());
}

AccessChange serviceAccountDeletion(const ServiceAccountReport &account)
{
    const QString path = serviceAccountPath(account);
    return {path,
            account.name,
            AccessTexts::tr("Delete service account"),
            {stepOf(removalRequest("DELETE", path))},
            AccessTexts::tr("This cannot be undone."),
            u"/api/orgs/%1/users/%2/usage"_s.arg(account.orgId).arg(account.id),
            true};
}

AccessChange tokenCreation(const ServiceAccountReport &account, const QString &name, int days,
                           const std::function<void(const Secret &)> &showKey)
{
    const QString path = serviceAccountPath(account, u"/tokens"_s);
    const auto isShown = std::make_shared<bool>(false);
    const auto lost = std::make_shared<qint64>();
    WriteRequest create =
        creationRequest(path, {{u"name"_s, name}, {u"secondsToLive"_s, qint64{days} * 86'400}},
                        existenceCheckBy<Tokens>(path, [name](const Tokens &tokens) { return idOfToken(tokens, name) != 0; }));
    create.onResponse = [isShown, showKey](const ApiResponse &response) {
        return parseResponse<CreatedToken>(response).map([&](const CreatedToken &created) {
            *isShown = true;
            showKey(created.key);
        });
    };
    const auto findLost = lookupStep<Tokens>(path, [name, lost](const Tokens &tokens) {
        *lost = idOfToken(tokens, name);
        return Result<void>();
    });
    const auto deleteLost = [path, lost] { return removalRequest("DELETE", path + u'/' + QString::number(*lost)); };
    WriteRequest recreate = create;
    recreate.existenceCheck.reset(); // if the key is lost again, report an error
    AccessChange change{path + u' ' + name, account.name, AccessTexts::tr("Add the token %1").arg(name), {stepOf(create)}};
    for (const AccessChange::Step &step : AccessChange::Steps{findLost, deleteLost, stepOf(recreate)})
        change.steps.push_back([isShown, step] { return *isShown ? std::nullopt : step(); });
    return change;
}

AccessChange tokenDeletion(const ServiceAccountReport &account, const TokenReport &token)
{
    const QString path = serviceAccountPath(account, u"/tokens/%1"_s.arg(token.id));
    return {path,
            account.name,
            AccessTexts::tr("Revoke the token %1").arg(token.name),
            {stepOf(removalRequest("DELETE", path))},
            AccessTexts::tr("Programs that use it lose access immediately. This cannot be undone."),
            {},
            true,
            {},
            true};
}

} // namespace mdash::console
