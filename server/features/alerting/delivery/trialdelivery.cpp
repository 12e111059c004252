#include "features/alerting/delivery/trialdelivery.h"

#include "base/try.h"
#include "features/alerting/delivery/groupflusher.h"
#include "features/alerting/evaluation/trialalert.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> tryDelivery(Database &database)
{
    return tryStoringAlert(database, {}, [&](const NotificationConfigPtr &config, const std::string &groupId) -> Result<void> {
        const FlushNode node{.owner = u"trial/1"_s,
                             .rootUrl = "/",
                             .configOf = [&](OrgId, qint64) { return config; },
                             .unsendableReason = [](const Integration &) { return QString(); },
                             .takeSlot = [](OrgId, const Integration &) { return false; }};
        const FlushedGroups flushed = TRY(GroupFlusher(database, node).flushAll({&groupId, 1}));
        OutboxStore outbox(database, node.owner);
        const auto claimed = TRY(outbox.claimAll(flushed.queued));
        for (const ClaimedNotification &each : claimed) {
            TRY(outbox.arm(each, OutboxStore::claimDuration));
            TRY(outbox.finish(each, {.result = DeliveryResult::Delivered, .armedAt = each.claimedAt, .endedAt = each.claimedAt}));
        }
        return {};
    });
}

Result<void> requireFaultOfItem(Database &database, const Error &error)
{
    return isDatabaseError(error) ? tryDelivery(database) : Result<void>();
}

} // namespace mdash
