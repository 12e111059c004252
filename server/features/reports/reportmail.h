#pragma once

#include "features/alerting/outbox/outboxstore.h"
#include "features/reports/failedpanels.h"
#include "features/reports/reportsstore.h"
#include "languages/language.h"
#include "platform/net/mailer.h"

#include <QUrl>

namespace mdash {

/// The e-mail for @p run, without recipients and PDF content.
[[nodiscard]] Mail reportMail(const StoredReport &report, const ClaimedNotification &run, const QUrl &rootUrl, const Language &language,
                              const FailedPanels &failed);

/// Derives a run's outcome from the mail server's @p results for @p addresses. Adds the accepted addresses to @p reached. A rejected
/// address does not fail a run that reached other recipients, but the detail names it.
[[nodiscard]] DeliveryReport reportMailOutcome(const QStringList &addresses, const ReceiverResults &results, QStringList &reached);

} // namespace mdash
