#pragma once

#include "features/alerting/delivery/messageledger.h"

namespace mdash {

/// Sentences for people, each from what was recorded: why a notification was created, what became of it, which node took over from
/// which, and why it may have arrived twice.
[[nodiscard]] QStringList explain(const MessageLedger::Found &message, const std::vector<NotificationAttempt> &attempts);

/// The first 50 alert instances that @p payload lists.
[[nodiscard]] std::vector<NotifiedAlert> alertsInPayload(std::string_view payload);

} // namespace mdash
