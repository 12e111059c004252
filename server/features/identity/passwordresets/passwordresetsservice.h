#pragma once

#include "features/identity/passwordresets/passwordresetsstore.h"
#include "features/identity/preferences/preferredlanguages.h"
#include "features/identity/sessions/loginthrottle.h"
#include "features/identity/users/usersservice.h"
#include "platform/net/mailer.h"

namespace mdash {

struct PasswordLink
{
    QString url; // a secret
    QString codeHash;
};

/// New passwords for those who forgot theirs, by a code that only their mailbox knows. One per worker.
/// A linked user gets no code, even if the method is not enabled: the mailbox would let in someone whom the provider has removed.
class PasswordResetsService
{
public:
    /// @p rootUrl ends in '/'.
    PasswordResetsService(PasswordResetsStore &store, UsersService &users, const CurrentSignInPolicy &policy, LoginThrottle &throttle,
                          Mailer &mailer, PreferredLanguages &languages, QString rootUrl)
        : m_store(store), m_users(users), m_policy(policy), m_throttle(throttle), m_mailer(mailer), m_languages(languages),
          m_rootUrl(std::move(rootUrl))
    {
    }

    /// Fails with PreconditionFailed if SMTP is not configured.
    [[nodiscard]] Result<void> requireMail() const;
    /// Whether send() may be called for them; says nothing about whether there is such a user. Fails with PreconditionFailed if
    /// no mail is sent here, with TooManyRequests.
    [[nodiscard]] Result<void> admit(const QString &loginOrEmail, const std::string &address);
    /// Mails a code to the user, if there is one who may sign in. How long it takes tells whether there is: answer before.
    void send(const QString &loginOrEmail);
    /// Stores a new code, with which the user can choose a password.
    [[nodiscard]] Result<PasswordLink> createLink(UserId userId);

    [[nodiscard]] Result<void> checkPassword(const Secret &password) const;

    // These fail with InvalidInput "Invalid or expired reset password code".
    [[nodiscard]] Result<void> check(const QString &code);
    /// Ends all sessions of the user.
    Result<void> reset(const QString &code, const QString &passwordHash);

private:
    Result<void> mailCode(const User &user);

    PasswordResetsStore &m_store;
    UsersService &m_users;
    const CurrentSignInPolicy &m_policy;
    LoginThrottle &m_throttle;
    Mailer &m_mailer;
    PreferredLanguages &m_languages;
    QString m_rootUrl;
};

} // namespace mdash
