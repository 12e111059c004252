#pragma once

#include "features/identity/invitations/onboardingservice.h"
#include "platform/http/router.h"
#include "platform/work/workers.h"

namespace mdash {

/// The routes with which a client invites the users that it has imported. One per worker.
class OnboardingRoutes
{
public:
    OnboardingRoutes(OnboardingService &onboarding, UsersService &users, InvitationMails &mails, Worker &worker)
        : m_onboarding(onboarding), m_users(users), m_mails(mails), m_worker(worker)
    {}
    void declare(Router &router);

private:
    Result<Response> status(const Request &request, const Principal &caller);
    Reply invite(const Request &request, const Principal &caller);

    OnboardingService &m_onboarding;
    UsersService &m_users;
    InvitationMails &m_mails;
    Worker &m_worker;
};

} // namespace mdash
