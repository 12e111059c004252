#include "features/identity/invitations/invitationsservice.h"

#include "base/try.h"
#include "platform/crypto/random.h"
#include "platform/net/mailmessage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestInvitedName = 190;
constexpr std::size_t CodeLength = 32;

Result<void> checkOffer(const QString &email, const QString &name)
{
    if (!mailAddressOf(email) || email.size() > longestInvitedName)
        return fail(ErrorCode::InvalidInput,
                    userText("invitations.unknownInvitee", u"\"%1\" is neither a user nor an e-mail address of at most %2 characters"_s,
                             email.left(longestInvitedName), longestInvitedName));
    if (name.size() > longestInvitedName)
        return fail(ErrorCode::InvalidInput,
                    userText("invitations.nameTooLong", u"name must have at most %1 characters"_s, longestInvitedName));
    return {};
}

/// Accepting an invitation sets a local password and starts a session, which would bypass the provider.
Result<void> requireInvitations(const SignInPolicy &policy)
{
    if (allowsPasswordSignIn(policy))
        return {};
    return fail(ErrorCode::InvalidInput,
                userText("invitations.passwordsDisabled",
                         u"New users cannot join by invitation while password sign-in is off: use single sign-on"_s));
}

} // namespace

Result<InvitationsService::Outcome> InvitationsService::invite(const Principal &caller, const QString &loginOrEmail, const QString &name, OrgRole role)
{
    if (const auto allowed = mayAssign(caller, role); !allowed)
        return tl::unexpected(allowed.error());
    const auto added = m_organisations.addMember(caller, caller.orgId, loginOrEmail, role);
    if (added)
        return Outcome(*added);
    if (added.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::PreconditionFailed, added.error().detail);
    if (added.error().code != ErrorCode::NotFound)
        return tl::unexpected(added.error());
    TRY(requireInvitations(*m_policy.get()));
    const QString code = QString::fromStdString(randomAlphanumeric(CodeLength));
    const TokenId apiKey = caller.userId.isSet() ? TokenId() : caller.tokenId;
    return checkOffer(loginOrEmail, name)
        .and_then([&] { return m_store.insert({caller.orgId, loginOrEmail.trimmed(), name, role, caller.userId, apiKey}, code); })
        .and_then([&] { return find(code); })
        .map([](const Invitation &made) { return Outcome(made); });
}

Result<Invitation> InvitationsService::find(const QString &code)
{
    return m_store.find(code).and_then([](const std::optional<Invitation> &found) -> Result<Invitation> {
        if (!found)
            return noSuchInvitation();
        return *found;
    });
}

Result<void> InvitationsService::revoke(OrgId orgId, const QString &code)
{
    return m_store.remove(orgId, code).and_then([](bool wasThere) -> Result<void> {
        if (!wasThere)
            return noSuchInvitation();
        return {};
    });
}

Result<std::optional<User>> InvitationsService::accountOf(const Invitation &invitation)
{
    return m_users.findByConfirmedName(invitation.offer.email);
}

Result<UserProfile> InvitationsService::checkSignUp(const Invitation &invitation, UserProfile wanted, const Secret &password) const
{
    const QString &invited = invitation.offer.email;
    for (const QString &address : {wanted.email, wanted.login.contains(u'@') ? wanted.login : QString()}) {
        if (!address.isEmpty() && address.trimmed().compare(invited, Qt::CaseInsensitive) != 0)
            return fail(
                ErrorCode::InvalidInput,
                userText("invitations.otherAddress", u"This invitation is for %1, so it cannot be accepted as %2"_s, invited, address));
    }
    TRY(m_users.checkPassword(password, userText("users.passwordMissing", u"Password is missing or too short"_s)));
    wanted.email = invited;
    return UsersService::checkedProfile(wanted);
}

Result<User> InvitationsService::accept(const Invitation &invitation, const UserProfile &profile, const QString &passwordHash)
{
    TRY(requireInvitations(*m_policy.get()));
    return m_users.create(profile, passwordHash, invitation.offer.orgId, invitation.offer.role, [&] { return m_store.take(invitation); });
}

} // namespace mdash
