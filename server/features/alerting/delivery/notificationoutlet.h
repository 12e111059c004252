#pragma once

#include "features/alerting/delivery/deliveryjournal.h"
#include "features/alerting/delivery/sendslots.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

/// Where Notifier hands over the notifications that it has claimed. Thread-safe.
class NotificationOutlet
{
public:
    virtual ~NotificationOutlet() = default;

    /// The reason why @p integration cannot send as configured, or empty if it can.
    [[nodiscard]] virtual UserText unsendableReason(const Integration &integration) const = 0;
    [[nodiscard]] virtual SendSlots currentSlots() = 0;
    /// Whether it has the notification and has not stored its result yet.
    [[nodiscard]] virtual bool isSending(const std::string &idempotencyKey) const = 0;
    [[nodiscard]] virtual DeliveryJournal &journal() = 0;

    struct Order
    {
        ClaimedNotification message;
        NotificationConfigPtr config; // the current one, so that a corrected URL or credential also applies to queued notifications
    };
    virtual void send(const std::vector<Order> &orders) = 0;
};

} // namespace mdash
