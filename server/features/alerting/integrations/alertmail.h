#pragma once

#include "features/alerting/integrations/outgoingnotification.h"
#include "platform/net/mailer.h"

namespace mdash {

/// The reason why no e-mail can be sent with @p settings, or empty if one can.
[[nodiscard]] UserText mailConfigError(const IntegrationSettings &settings, bool hasMailServer);

/// Sends one e-mail to all addresses, or one after another to each address that no earlier attempt reached. Every attempt uses the same
/// message id, so that mail clients merge duplicates. A rejected address does not block the others: the result is then Delivered, and its
/// detail names that address. @p mayBegin is called as in MailHooks, by one thread at a time. @p done is called once, on any thread.
/// @p timeout limits the whole attempt, in addition to the timeouts of the mailer.
void sendAlertMails(Mailer &mailer, const OutgoingNotification &message, std::function<bool()> mayBegin,
                    std::function<void(SendOutcome)> done, std::optional<Millis> timeout = {});

} // namespace mdash
