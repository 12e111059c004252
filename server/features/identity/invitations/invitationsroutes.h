#pragma once

#include "features/identity/invitations/invitationmails.h"
#include "features/identity/invitations/invitationsservice.h"
#include "features/identity/sessions/sessioncookies.h"
#include "features/identity/sessions/sessionsservice.h"
#include "platform/crypto/passwordhasher.h"
#include "platform/http/router.h"
#include "platform/work/workers.h"

namespace mdash {

/// `/api/org/invites`, and how an invited person becomes a user. One per worker.
class InvitationsRoutes
{
public:
    InvitationsRoutes(InvitationsService &invitations, OrganisationsService &organisations, InvitationMails mails, SessionsService &sessions,
                      const SessionCookies &cookies, PasswordHasher &hasher, Worker &worker)
        : m_invitations(invitations), m_organisations(organisations), m_mails(std::move(mails)), m_sessions(sessions), m_cookies(cookies),
          m_hasher(hasher), m_worker(worker)
    {
    }
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Reply invite(const Request &request, const Principal &caller);
    Reply mail(const Invitation &invitation, const QString &organisation);
    Result<Response> revoke(const Request &request, const Principal &caller);
    Result<Response> find(const Request &request, const Principal &caller);
    Result<Response> join(const Invitation &invitation, const User &account);
    Reply accept(const Request &request, const Principal &caller);
    Result<Response> signIn(const User &user, const Request &request);

    InvitationsService &m_invitations;
    OrganisationsService &m_organisations;
    InvitationMails m_mails;
    SessionsService &m_sessions;
    const SessionCookies &m_cookies;
    PasswordHasher &m_hasher;
    Worker &m_worker;
};

} // namespace mdash
