#pragma once

#include "features/alerting/delivery/outboxstore.h"
#include "platform/net/mailmessage.h"

namespace mdash {

/// The addresses of an e-mail integration: separated by commas, semicolons or lines.
[[nodiscard]] QStringList mailAddresses(const Integration &integration);

/// The mail that says what @p message says. Each try has the same id, so that mail programs fold copies. Fails with InvalidInput if there
/// is nobody to send it to.
[[nodiscard]] Result<Mail> alertMail(const ClaimedMessage &message, const Integration &integration);

/// What the result of Mailer::send() says of the message.
[[nodiscard]] DeliveryReport mailReport(const Result<void> &sent);

} // namespace mdash
