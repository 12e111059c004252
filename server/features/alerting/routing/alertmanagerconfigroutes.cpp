#include "features/alerting/routing/alertmanagerconfigroutes.h"

#include "features/alerting/routing/alertmanagerconfigjson.h"

namespace mdash {

void AlertmanagerConfigRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.notifications:read"), write = Access::to("alert.notifications:write");
    const std::string config = "/api/alertmanager/grafana/config/api/v1/alerts";
    router.add({Method::Get, config, read, 1_KiB, handler(this, &AlertmanagerConfigRoutes::get)});
    router.add({Method::Post, config, write, 4_MiB, handler(this, &AlertmanagerConfigRoutes::replace)});
    router.add({Method::Delete, config, write, 1_KiB, handler(this, &AlertmanagerConfigRoutes::reset)});
}

Result<Response> AlertmanagerConfigRoutes::get(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeAlertmanagerConfig(json, document); }));
    });
}

Result<Response> AlertmanagerConfigRoutes::replace(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readAlertmanagerConfig(body.root()); })
        .and_then(
            [&](AlertmanagerConfig config) { return m_notifications.replaceAll(caller, config.document, std::move(config.contactPoints)); })
        .map([] { return Response::json(R"({"message":"configuration created"})", 202); });
}

Result<Response> AlertmanagerConfigRoutes::reset(const Request &, const Principal &caller)
{
    return m_notifications.resetAll(caller).map(
        [] { return Response::json(R"({"message":"configuration deleted; the default is applied"})", 202); });
}

} // namespace mdash
