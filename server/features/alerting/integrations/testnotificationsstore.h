#pragma once

#include "features/alerting/outbox/outboxstore.h"

namespace mdash {

/// A notification that a user sent to test an integration.
struct TestNotification
{
    ClaimedNotification claim;
    QString receiver, title;
    DeliveryReport report;
};

/// Records @p message and its single finished attempt by @p owner in the notification log, with kind `test`.
Result<void> recordTestNotification(Database &database, const QString &owner, const TestNotification &message);

} // namespace mdash
