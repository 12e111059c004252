#pragma once

#include "features/alerting/outbox/outboxstore.h"

namespace mdash {

/// A message that somebody had sent to see whether an integration works.
struct TestMessage
{
    ClaimedMessage claim;
    QString receiver, title;
    DeliveryReport report;
};

/// Notes @p message, whose one attempt by @p owner is over, in the ledger as kind `test`.
Result<void> recordTestMessage(Database &database, const QString &owner, const TestMessage &message);

} // namespace mdash
