#pragma once

#include "features/alerting/integrations/notificationpayload.h"
#include "features/alerting/templates/templatevalue.h"

namespace mdash {

/// One alert as receivers see it: with its links, and without labels and annotations that start with `__`.
struct NotificationAlert
{
    /// @p of must outlive this object. @p rootUrl ends in '/'.
    NotificationAlert(const AlertInstance &of, bool fires, OrgId orgId, const std::string &rootUrl);

    /// 0 while it fires.
    [[nodiscard]] TimePoint endsAt() const { return isFiring ? TimePoint() : instance.resolvedAt.value_or(instance.since); }

    /// It still fires, but is resolved for a receiver that no longer gets it.
    [[nodiscard]] bool isMoved() const { return !isFiring && instance.isFiring(); }

    const AlertInstance &instance;
    bool isFiring;
    Labels labels, annotations;
    std::string generatorUrl, silenceUrl, dashboardUrl, panelUrl, imageUrl;
};

/// The alerts of a notification in sending order, and their common data. The inputs must outlive this object.
struct NotificationData
{
    NotificationData(const NotificationSubject &about, const std::vector<AlertInstance> &instances, const NotificationContent &content);

    /// The indexes of the first @p count alerts of `byPriority`, in sending order.
    [[nodiscard]] std::vector<std::size_t> selection(std::size_t count) const;
    /// The template data (dot) with a selection of @p count alerts. @p variables become its `.Vars`.
    [[nodiscard]] tmpl::Value dot(std::size_t count, const Labels &variables = {}) const;

    const NotificationSubject &subject;
    std::string status; // "firing" or "resolved"
    std::vector<NotificationAlert> alerts;
    std::vector<std::size_t> byPriority; // indexes of `alerts` in the order in which a limit keeps them: new, resolved, unchanged
    std::size_t changedCount = 0; // new and resolved alerts
    Labels groupLabels, commonLabels, commonAnnotations;
};

} // namespace mdash
