#pragma once

#include "features/alerting/routing/notificationsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/v1/provisioning/` contact-points, policies, mute-timings and templates, and `/api/alert-notifiers`. One per worker.
class NotificationsRoutes
{
public:
    NotificationsRoutes(NotificationsService &notifications, bool canMail) : m_notifications(notifications), m_canMail(canMail) {}
    void declare(Router &router);

private:
    Result<Response> types(const Request &request, const Principal &caller);
    Result<Response> listContactPoints(const Request &request, const Principal &caller);
    Result<Response> addContactPoint(const Request &request, const Principal &caller);
    Result<Response> replaceContactPoint(const Request &request, const Principal &caller);
    Result<Response> removeContactPoint(const Request &request, const Principal &caller);
    Result<Response> getPolicies(const Request &request, const Principal &caller);
    Result<Response> setPolicies(const Request &request, const Principal &caller);
    Result<Response> resetPolicies(const Request &request, const Principal &caller);
    Result<Response> listMuteTimings(const Request &request, const Principal &caller);
    Result<Response> getMuteTiming(const Request &request, const Principal &caller);
    Result<Response> addMuteTiming(const Request &request, const Principal &caller);
    Result<Response> replaceMuteTiming(const Request &request, const Principal &caller);
    Result<Response> removeMuteTiming(const Request &request, const Principal &caller);
    Result<Response> listTemplates(const Request &request, const Principal &caller);
    Result<Response> getTemplate(const Request &request, const Principal &caller);
    Result<Response> setTemplate(const Request &request, const Principal &caller);
    Result<Response> removeTemplate(const Request &request, const Principal &caller);

    NotificationsService &m_notifications;
    const bool m_canMail;
};

} // namespace mdash
