#include "features/identity/references/ownedkind.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "platform/net/mailmessage.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<void> OffboardingChange::check(const std::optional<OffboardingItem> &item) const
{
    if (!item)
        return fail(ErrorCode::NotFound,
                    userText("offboarding.itemNotFound", u"The user has no such item with the id \"%1\". Reload the list."_s, id.left(80)));
    if (successor ? item->canTransfer : item->canRevoke)
        return {};
    return fail(ErrorCode::Conflict,
                successor ? userText("offboarding.cannotTransfer", u"\"%1\" cannot be transferred. %2"_s, item->name, item->detail)
                          : userText("offboarding.cannotRevoke", u"\"%1\" cannot be revoked. %2"_s, item->name, item->detail));
}

Result<void> OffboardingChange::requireConfirmation(const UserText &reason) const
{
    return mayWidenAccess ? Result<void>() : fail(ErrorCode::Conflict, reason, u"offboarding.widensAccess"_s);
}

Result<QStringList> OffboardingChange::appliedTo(QStringList addresses) const
{
    addresses.removeIf([&](const QString &address) { return isAddressOf(leaver, address); });
    if (!successor || addresses.contains(successor->email, Qt::CaseInsensitive))
        return addresses;
    if (!mailAddressOf(successor->email))
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"toUserId"_s, userText("offboarding.noAddress", u"%1 has no valid e-mail address"_s, successor->login)));
    TRY(requireConfirmation(
        userText("offboarding.newRecipient", u"%1 will receive these e-mails, regardless of their permissions."_s, successor->email)));
    addresses.append(successor->email);
    return addresses;
}

bool isAddressOf(const Leaver &user, const QString &address)
{
    return address.compare(user.email, Qt::CaseInsensitive) == 0 || address.compare(user.login, Qt::CaseInsensitive) == 0 ||
           user.formerAddresses.contains(address, Qt::CaseInsensitive);
}

} // namespace mdash
