#include "features/alerting/integrations/receiptsstore.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<std::string> ReceiptsStore::find(const ClaimedNotification &message, bool mayEdit)
{
    if (!mayEdit && message.fence <= 1)
        return {};
    struct Found
    {
        std::string receipt;
        bool isReminder = false;
    };
    const auto newest = m_database.select(u"SELECT receipt, kind FROM alert_outbox WHERE group_id = ? AND integration_uid = ? AND seq <= ?"
                                          " AND (seq = ? OR state IN ('sent', 'unknown')) ORDER BY seq DESC LIMIT 2"_s,
                                          {SqlValue::text(message.groupId), message.integrationUid, message.seq, message.seq},
                                          [](const Row &row) { return Found{row.utf8(0), row.text(1) == "repeat"_L1}; });
    return newest.map([&](const std::vector<Found> &rows) {
        if (rows.empty())
            return std::string();
        return mayEdit && rows.front().receipt.empty() && !rows.front().isReminder ? rows.back().receipt : rows.front().receipt;
    });
}

} // namespace mdash
