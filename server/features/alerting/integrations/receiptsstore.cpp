#include "features/alerting/integrations/receiptsstore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<ReceiptsStore::Found> ReceiptsStore::find(const ClaimedNotification &message, EarlierReceipt earlier)
{
    Found found;
    if (earlier == EarlierReceipt::None && message.fence <= 1)
        return found;
    bool isFinal = false;
    const auto read = [&](const Row &row) {
        if (isFinal)
            return;
        const QString state = row.text(2);
        const bool isOwn = row.integer(4) == message.seq, isSent = state == "sent"_L1, isUnknown = state == "unknown"_L1;
        found.followsAmbiguousAttempt |= !isSent && (isUnknown || row.integer(3) > 0);
        if (!isOwn && !isSent && (!isUnknown || earlier == EarlierReceipt::Always))
            return;
        found.receipt = row.utf8(0);
        const bool startsAnew =
            earlier == EarlierReceipt::None || (earlier == EarlierReceipt::UnlessReminder && row.text(1) == "repeat"_L1);
        isFinal = !isOwn || startsAnew || !found.receipt.empty();
    };
    TRY(m_database.forEach(
        u"SELECT receipt, kind, state, amb, seq FROM alert_outbox WHERE group_id = ? AND integration_uid = ? AND seq <= ?"
        " AND (seq = ? OR amb > 0 OR state IN ('sent', 'unknown')) ORDER BY seq DESC LIMIT 50"_s,
        {SqlValue::text(message.groupId), message.integrationUid, message.seq, message.seq}, read));
    return found;
}

} // namespace mdash
