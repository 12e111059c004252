#pragma once

#include "features/identity/preferences/preferredlanguages.h"
#include "features/identity/sessions/loginthrottle.h"
#include "platform/http/router.h"
#include "platform/net/mailer.h"

namespace mdash {

/// Confirms an e-mail address that a user has entered, by a link that is mailed to it. One per worker.
///
/// The link works only for that user. The owner of the mailbox therefore cannot confirm a stranger's claim to it by opening the link.
class AddressConfirmation
{
public:
    /// @p rootUrl ends in '/'.
    AddressConfirmation(Database &database, LoginThrottle &throttle, Mailer &mailer, PreferredLanguages &languages, QString rootUrl)
        : m_database(database), m_throttle(throttle), m_mailer(mailer), m_languages(languages), m_rootUrl(std::move(rootUrl))
    {}
    void declare(Router &router);

    /// Does nothing if the address is confirmed, or SMTP is not configured. Failures are only logged.
    void mailLink(UserId userId);

private:
    Result<void> sendLink(UserId userId);
    Result<Response> confirm(const Request &request, const Principal &caller);

    Database &m_database;
    LoginThrottle &m_throttle;
    Mailer &m_mailer;
    PreferredLanguages &m_languages;
    QString m_rootUrl;
};

} // namespace mdash
