#include "features/alerting/shadow/alertshadowroutes.h"

#include "api/alerting/alertimport.h"
#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/import/alertimportroutes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void addShadowUrls(AlertShadowStart &shadowRun, const QUrl &root)
{
    const QUrl base = root.resolved(QUrl(u"api/alerting/shadow/"_s + shadowRun.token));
    shadowRun.alertsUrl = base.toString(QUrl::FullyEncoded) + u"/api/v2/alerts"_s;
    shadowRun.webhookUrl = base.toString(QUrl::FullyEncoded) + u"/notifications"_s;
    shadowRun.prometheusSnippet = u"alerting:\n"
                                  "  alertmanagers: # in addition to the existing ones\n"
                                  "    - scheme: %1\n"
                                  "      path_prefix: %2\n"
                                  "      static_configs:\n"
                                  "        - targets: [\"%3\"]\n"_s.arg(base.scheme(), base.path(), base.authority());
    shadowRun.alertmanagerSnippet = u"# add to each receiver that sends notifications\n"
                                    "webhook_configs:\n"
                                    "  - url: %1\n"_s.arg(shadowRun.webhookUrl);
}

} // namespace

void AlertShadowRoutes::declare(Router &router)
{
    const auto write = Access::to("alert.provisioning:write");
    const std::string base = "/api/alerting/shadow";
    const Effect changes = Effect::writes({"alerting"});
    router.add({Method::Post, base, write,
                changes.unless(hasDryRunField).worded(userText("auditAction.startedShadowMode", u"{actor} started shadow mode"_s)),
                AlertImportRoutes::bodyLimit, handler(this, &AlertShadowRoutes::start)});
    router.add({Method::Get, base, Access::to("alert.provisioning:read"), 1_KiB, handler(this, &AlertShadowRoutes::report)});
    router.add({Method::Delete, base, write, changes.worded(userText("auditAction.endedShadowMode", u"{actor} ended shadow mode"_s)), 1_KiB,
                handler(this, &AlertShadowRoutes::end)});
    router.add({Method::Post, base + "/promote", write,
                changes.worded(userText("auditAction.promotedShadowMode", u"{actor} promoted shadow mode"_s)), 1_KiB,
                handler(this, &AlertShadowRoutes::promote)});
    router.add({Method::Post, base + "/revert", write,
                changes.worded(userText("auditAction.returnedShadowMode", u"{actor} returned to shadow mode"_s)), 1_KiB,
                handler(this, &AlertShadowRoutes::revert)});
    router.add({Method::Post, base + "/:code/api/v2/alerts", Access::everyone(), Effect::writesUnrecorded(), 4_MiB,
                handler(this, &AlertShadowRoutes::alerts)});
    router.add({Method::Post, base + "/:code/notifications", Access::everyone(), Effect::writesUnrecorded(), 4_MiB,
                handler(this, &AlertShadowRoutes::notified)});
}

Result<Response> AlertShadowRoutes::start(const Request &request, const Principal &caller)
{
    const AlertImportRequest wanted = TRY(AlertImportRoutes::read(request));
    return m_service.start(caller, wanted).map([&](AlertShadowStart shadowRun) {
        if (!shadowRun.token.isEmpty())
            addShadowUrls(shadowRun, m_rootUrl);
        return Response::json(jsonOf(shadowRun));
    });
}

Result<Response> AlertShadowRoutes::report(const Request &, const Principal &caller)
{
    return m_service.report(caller.orgId).map([](const AlertShadowReport &shadowRun) { return Response::json(jsonOf(shadowRun)); });
}

Result<Response> AlertShadowRoutes::promote(const Request &, const Principal &caller)
{
    const QStringList untested = TRY(m_service.untestedContactPoints(caller.orgId));
    TRY(m_service.setPromoted(caller, true));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("message", "promoted: notifications are now sent").rawMember("untested", jsonOf(untested)).endObject();
    }));
}

Result<Response> AlertShadowRoutes::revert(const Request &, const Principal &caller)
{
    return m_service.setPromoted(caller, false).map([] { return Response::message("shadow mode is on: notifications are not sent"); });
}

Result<Response> AlertShadowRoutes::end(const Request &, const Principal &caller)
{
    return m_service.end(caller).map([] { return Response::message("shadow mode has ended"); });
}

Result<Response> AlertShadowRoutes::alerts(const Request &request, const Principal &)
{
    OrgId orgId = TRY(m_service.ownerOf(request.param("code")));
    return m_received.receive(request, orgId, ReceivedAlertsService::Address::OfShadow);
}

Result<Response> AlertShadowRoutes::notified(const Request &request, const Principal &)
{
    const auto orgId = TRY(m_service.ownerOf(request.param("code")));
    const JsonDocument body = TRY(request.json());
    return m_service.recordExternal(orgId, body.root()).map([] { return Response::message("recorded"); });
}

} // namespace mdash
