#include "features/identity/invitations/invitationsservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "platform/crypto/random.h"
#include "platform/net/mailmessage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestInvitedName = 190;
constexpr std::size_t CodeLength = 32;

tl::unexpected<Error> noSuchInvitation()
{
    return fail(ErrorCode::NotFound, userText("invitations.notFound", u"Invite not found"_s));
}

Result<void> checkOffer(const QString &email, const QString &name)
{
    if (!mailAddressOf(email) || email.size() > longestInvitedName)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"loginOrEmail"_s,
                              userText("invitations.invalidInvitee", u"expected a user, or an e-mail address of at most %1 characters"_s,
                                       longestInvitedName)));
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
    return checkOffer(loginOrEmail, name)
        .and_then([&] { return m_store.insert({caller.orgId, loginOrEmail, name, role, caller.userId}, code); })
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

/// Takes the invitation away first, so that it serves once.
Result<User> InvitationsService::accept(const Invitation &invitation, const UserProfile &profile, const QString &passwordHash)
{
    TRY(requireInvitations(*m_policy.get()));
    const NewInvitation &offer = invitation.offer;
    if (const auto taken = revoke(offer.orgId, invitation.code); !taken)
        return tl::unexpected(taken.error());
    auto made = m_users.create(profile, passwordHash, offer.orgId, offer.role);
    if (!made) {
        if (const auto returned = m_store.insert(offer, invitation.code); !returned)
            return tl::unexpected(returned.error());
    }
    return made;
}

} // namespace mdash
