#pragma once

#include "api/codec/described.h"

#include <QStringList>

namespace mdash {

/// GET /api/org/onboarding: how the caller can bring new users into the organisation.
struct OnboardingStatus
{
    bool createsUsers = false; // otherwise, an account is created when its invitation is accepted
    bool sendsMail = false;
    bool allowsPasswords = false; // if not, nobody can accept an invitation
    QStringList invitedUsers; // addresses of members who were mailed a link that is still valid
    QStringList invitedGuests; // addresses with a pending invitation to the organisation, which was mailed if `sendsMail`
};
template<>
inline constexpr auto members<OnboardingStatus> =
    MemberList{member("createsUsers", &OnboardingStatus::createsUsers), member("sendsMail", &OnboardingStatus::sendsMail),
               member("allowsPasswords", &OnboardingStatus::allowsPasswords), member("invitedUsers", &OnboardingStatus::invitedUsers),
               member("invitedGuests", &OnboardingStatus::invitedGuests)};

} // namespace mdash
