#include "features/identity/invitations/onboardingservice.h"

#include "base/try.h"
#include "platform/net/mailmessage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

UserText whyNotInvitable(const User &user, const QString &email)
{
    if (user.isDisabled)
        return userText("onboarding.disabled", u"%1 is disabled and cannot be invited"_s, user.login);
    if (user.lastSeenAt || !user.external.methods.isEmpty())
        return userText("onboarding.signedIn", u"%1 has already signed in and needs no invitation"_s, user.login);
    if (!mailAddressOf(user.email))
        return userText("onboarding.noAddress", u"%1 has no valid e-mail address and cannot be invited"_s, user.login);
    if (!email.isEmpty() && email.compare(user.email, Qt::CaseInsensitive) != 0)
        return userText("onboarding.otherAddress", u"%1 was not invited: their address is %2, expected %3"_s, user.login, user.email,
                        email);
    return {};
}

} // namespace

Result<OnboardingStatus> OnboardingService::status(const Principal &caller)
{
    const auto users = TRY(m_codes.invitedAddresses(caller.orgId));
    const auto guests = TRY(m_invitations.addresses(caller.orgId, m_mails.areSent()));
    return OnboardingStatus{.createsUsers = caller.isServerAdmin,
                            .sendsMail = m_mails.areSent(),
                            .allowsPasswords = allowsPasswordSignIn(*m_policy.get()),
                            .invitedUsers = {users.begin(), users.end()},
                            .invitedGuests = {guests.begin(), guests.end()}};
}

Result<std::optional<PasswordLink>> OnboardingService::prepare(const User &user, const QString &email)
{
    TRY(requirePasswordResets(*m_policy.get(), ErrorCode::PreconditionFailed));
    TRY(m_resets.requireMail());
    if (const UserText reason = whyNotInvitable(user, email); !reason.isEmpty())
        return fail(ErrorCode::PreconditionFailed, reason);
    const bool isInvited = TRY(m_codes.isInvited(user.id));
    if (isInvited)
        return std::nullopt;
    return m_resets.createLink(user.id).map([](const PasswordLink &link) { return std::optional(link); });
}

Result<void> OnboardingService::noteMailed(const User &user, const PasswordLink &link, UserId author)
{
    return m_codes.markAsInvitation(link.codeHash, user.email, author, m_invitations.validity());
}

} // namespace mdash
