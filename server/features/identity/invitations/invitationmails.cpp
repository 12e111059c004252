#include "features/identity/invitations/invitationmails.h"

#include "platform/mail/letter.h"
#include "platform/work/continuation.h"

namespace mdash {
namespace {

QString greeting(const Language &language, const QString &name)
{
    return name.isEmpty() ? language.translate("Mail", "Hello,") : language.translate("Mail", "Hello %1,").arg(name);
}

QString nameOf(const User &user)
{
    return user.name.isEmpty() ? user.login : user.name;
}

} // namespace

QFuture<Result<void>> InvitationMails::invite(const Invitation &invitation, const QString &organisation)
{
    const NewInvitation &offer = invitation.offer;
    const Language language = m_languages.of(offer.orgId);
    const QString inviter = invitation.inviterName.isEmpty() ? invitation.inviterLogin : invitation.inviterName;
    const QString invites =
        inviter.isEmpty()
            ? language.translate("Mail", "You are invited to view the dashboards of %1 at %2.").arg(organisation, m_rootUrl)
            : language.translate("Mail", "%1 invited you to view the dashboards of %2 at %3.").arg(inviter, organisation, m_rootUrl);
    const Mail mail = letter({offer.email, offer.name}, language.translate("Mail", "Invitation to %1").arg(organisation),
                             {{greeting(language, offer.name)},
                              {invites},
                              {language.translate("Mail", "Choose a password to accept the invitation"), linkOf(invitation)},
                              {language.translate("Mail", "Anyone who has this link can use it, but only once.")}},
                             language.tag());
    return sendInvitation(mail);
}

QFuture<Result<void>> InvitationMails::inviteUser(const User &user, const QString &inviter, const QString &link)
{
    const Language language = m_languages.of(user.orgId, user.id);
    const QString created = language.translate("Mail", "%1 invited you to view the dashboards at %2. Your user name is %3.");
    return sendInvitation(letter({user.email, user.name}, language.translate("Mail", "Your account is ready"),
                                 {{greeting(language, user.name)},
                                  {created.arg(inviter, m_rootUrl, user.login)},
                                  {language.translate("Mail", "Choose a password to accept the invitation"), link},
                                  {language.translate("Mail", "Anyone who has this link can use it, but only once.")}},
                                 language.tag()));
}

QFuture<Result<void>> InvitationMails::sendInvitation(const Mail &mail)
{
    // The inviter gets the reason before the request times out, which it does after 120 s by default.
    const MailHooks hooks{.keepsWaiting = [](Millis elapsed) { return elapsed < std::chrono::seconds(100); }};
    return whenFinished(m_mailer.sendToAll(mail, hooks), [](const Result<ReceiverResults> &results) {
        return results.and_then([](const ReceiverResults &all) { return all.front(); });
    });
}

void InvitationMails::tellMember(const User &user, const QString &organisation, const QString &inviter)
{
    const Language language = m_languages.of(user.orgId, user.id);
    const QString added =
        language.translate("Mail", "%1 added you to the organisation %2. Sign in with your existing account to view its dashboards.");
    static_cast<void>(m_mailer.send(letter({user.email, nameOf(user)}, language.translate("Mail", "You were added to %1").arg(organisation),
                                           {{greeting(language, nameOf(user))},
                                            {added.arg(inviter, organisation)},
                                            {language.translate("Mail", "Open the dashboards"), m_rootUrl}},
                                           language.tag())));
}

void InvitationMails::greet(const User &user)
{
    if (!m_greets || !areSent())
        return;
    const Language language = m_languages.of(user.orgId, user.id);
    static_cast<void>(m_mailer.send(letter({user.email, nameOf(user)}, language.translate("Mail", "Welcome"),
                                           {{greeting(language, nameOf(user))},
                                            {language.translate("Mail", "You can now sign in. Your user name is %1.").arg(user.login)},
                                            {language.translate("Mail", "Open the dashboards"), m_rootUrl}},
                                           language.tag())));
}

} // namespace mdash
