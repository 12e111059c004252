#pragma once

#include "api/onboarding.h"
#include "features/identity/invitations/invitationmails.h"
#include "features/identity/invitations/invitationsstore.h"
#include "features/identity/passwordresets/passwordresetsservice.h"

namespace mdash {

/// Invitations for accounts that an administrator has created, and that nobody has signed in to yet. One per worker.
class OnboardingService
{
public:
    OnboardingService(InvitationsStore &invitations, PasswordResetsStore &codes, PasswordResetsService &resets,
                      const InvitationMails &mails, const CurrentSignInPolicy &policy)
        : m_invitations(invitations), m_codes(codes), m_resets(resets), m_mails(mails), m_policy(policy)
    {}

    [[nodiscard]] Result<OnboardingStatus> status(const Principal &caller);
    /// Returns the link to mail, or nullopt if the user already has a valid one. Fails with PreconditionFailed if they cannot be invited,
    /// or if @p email is neither empty nor their address.
    [[nodiscard]] Result<std::optional<PasswordLink>> prepare(const User &user, const QString &email);
    /// Call it only after the mail server has accepted the link, so that a failed invitation is sent again.
    Result<void> noteMailed(const User &user, const PasswordLink &link, UserId author);

private:
    InvitationsStore &m_invitations;
    PasswordResetsStore &m_codes;
    PasswordResetsService &m_resets;
    const InvitationMails &m_mails;
    const CurrentSignInPolicy &m_policy;
};

} // namespace mdash
