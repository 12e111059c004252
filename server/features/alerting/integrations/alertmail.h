#pragma once

#include "features/alerting/integrations/outgoingmessage.h"
#include "features/compatibility/behaviour.h"
#include "platform/net/mailer.h"

namespace mdash {

/// Why no mail can be sent with @p settings; empty if one can.
[[nodiscard]] QString whyMailFails(const IntegrationSettings &settings, bool hasMailServer);

/// Sends one mail to all addresses, or one after the other to each that an earlier try has not reached. Each try has the same id, so
/// that mail programs fold copies. A refused address does not block the others: the result is then Delivered, and its detail names that
/// address. @p mayBegin is asked as by Mailer::send(), at most once; @p done is called once, on any thread.
/// With Behaviour::Legacy, `singleEmail` is on unless it is set.
void sendAlertMails(Mailer &mailer, const OutgoingMessage &message, Behaviour behaviour, std::function<bool()> mayBegin,
                    std::function<void(SendOutcome)> done);

} // namespace mdash
