#pragma once

#include "base/clock.h"
#include "features/alerting/delivery/failednotifications.h"
#include "features/alerting/delivery/notificationhistory.h"
#include "platform/http/router.h"

#include <functional>

namespace mdash {

struct ReadableAlerts;

/// Whether all alerts of @p rules are among the @p readable ones.
[[nodiscard]] bool isReadableNotification(const NotificationHistory::Rules &rules, const ReadableAlerts &readable);
[[nodiscard]] QStringList ruleUidsOf(const std::map<QString, NotificationHistory::Rules> &byNotification);

/// /api/alerting/notifications and /api/alerting/groups: which notifications were sent to whom, and why others were not. One per worker.
class NotificationHistoryRoutes
{
public:
    /// The result is valid only for the given rules, and has no `uids` if the caller sees everything.
    using VisibleRules = std::function<Result<ReadableAlerts>(const Principal &, const QStringList &ruleUids)>;
    using AddWaits = std::function<Result<void>(const Principal &, NotificationDetails &)>;

    NotificationHistoryRoutes(Database &database, const Clock &clock, VisibleRules visibleRules, AddWaits addWaits)
        : m_history(database), m_failed(database), m_clock(clock), m_visibleRules(std::move(visibleRules)), m_addWaits(std::move(addWaits))
    {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> resolve(const Request &request, const Principal &caller);
    Result<Response> retry(const Request &request, const Principal &caller);
    Result<Response> dismiss(const Request &request, const Principal &caller);
    Result<Response> dismissAll(const Request &request, const Principal &caller);
    Result<Response> groups(const Request &request, const Principal &caller);
    Result<NotificationHistory::Filter> filterOf(const Request &request) const;
    /// Fails with NotFound for a notification of rules that the caller may not read.
    Result<NotificationHistory::Found> found(const Request &request, const Principal &caller, QStringList *rules = nullptr);

    NotificationHistory m_history;
    FailedNotifications m_failed;
    const Clock &m_clock;
    const VisibleRules m_visibleRules;
    const AddWaits m_addWaits;
};

} // namespace mdash
