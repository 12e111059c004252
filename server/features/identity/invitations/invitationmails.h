#pragma once

#include "features/identity/invitations/invitation.h"
#include "features/identity/people/user.h"
#include "features/identity/preferences/preferredlanguages.h"
#include "platform/net/mailer.h"

namespace mdash {

/// What is written to people who come into an organisation, in their language. One per worker.
class InvitationMails
{
public:
    /// @p rootUrl ends in '/': links begin with it. @p greets: write to those who accepted, too.
    InvitationMails(Mailer &mailer, PreferredLanguages &languages, QString rootUrl, bool greets)
        : m_mailer(mailer), m_languages(languages), m_rootUrl(std::move(rootUrl)), m_greets(greets)
    {}

    [[nodiscard]] bool areSent() const { return m_mailer.isOn(); }
    /// Where the invitation is accepted.
    [[nodiscard]] QString linkOf(const Invitation &invitation) const { return m_rootUrl + QStringLiteral("invite/") + invitation.code; }

    /// Fails as Mailer::send().
    [[nodiscard]] QFuture<Result<void>> invite(const Invitation &invitation, const QString &organisation);
    /// Invites someone whose account already exists to choose a password at @p link. Fails as Mailer::send().
    [[nodiscard]] QFuture<Result<void>> inviteUser(const User &user, const QString &inviter, const QString &link);
    // What fails of these is only in the log.
    /// A user was made a member by @p inviter.
    void tellMember(const User &user, const QString &organisation, const QString &inviter);
    /// An invitation was accepted.
    void greet(const User &user);

private:
    [[nodiscard]] QFuture<Result<void>> sendInvitation(const Mail &mail);

    Mailer &m_mailer;
    PreferredLanguages &m_languages;
    QString m_rootUrl;
    bool m_greets;
};

} // namespace mdash
