#include "features/alerting/trial/alerttrialroutes.h"

#include "api/alertimport.h"
#include "api/describedjson.h"
#include "features/alerting/import/alertimportroutes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void addTrialAddresses(AlertTrialStart &trial, const QUrl &root)
{
    const QUrl base = root.resolved(QUrl(u"api/alerting/trial/"_s + trial.token));
    trial.alertsUrl = base.toString(QUrl::FullyEncoded) + u"/api/v2/alerts"_s;
    trial.webhookUrl = base.toString(QUrl::FullyEncoded) + u"/told"_s;
    trial.prometheusSnippet = u"alerting:\n"
                              "  alertmanagers: # beside those that are there\n"
                              "    - scheme: %1\n"
                              "      path_prefix: %2\n"
                              "      static_configs:\n"
                              "        - targets: [\"%3\"]\n"_s.arg(base.scheme(), base.path(), base.authority());
    trial.alertmanagerSnippet = u"# in each receiver that tells somebody\n"
                                "webhook_configs:\n"
                                "  - url: %1\n"_s.arg(trial.webhookUrl);
}

} // namespace

void AlertTrialRoutes::declare(Router &router)
{
    const auto write = Access::to("alert.provisioning:write");
    const std::string base = "/api/alerting/trial";
    router.add({Method::Post, base, write, AlertImportRoutes::bodyLimit, handler(this, &AlertTrialRoutes::start)});
    router.add({Method::Get, base, Access::to("alert.provisioning:read"), 1_KiB, handler(this, &AlertTrialRoutes::report)});
    router.add({Method::Delete, base, write, 1_KiB, handler(this, &AlertTrialRoutes::end)});
    router.add({Method::Post, base + "/promote", write, 1_KiB, handler(this, &AlertTrialRoutes::promote)});
    router.add({Method::Post, base + "/revert", write, 1_KiB, handler(this, &AlertTrialRoutes::revert)});
    router.add({Method::Post, base + "/:code/api/v2/alerts", Access::everyone(), 4_MiB, handler(this, &AlertTrialRoutes::alerts)});
    router.add({Method::Post, base + "/:code/told", Access::everyone(), 4_MiB, handler(this, &AlertTrialRoutes::told)});
}

Result<Response> AlertTrialRoutes::start(const Request &request, const Principal &caller)
{
    return AlertImportRoutes::read(request)
        .and_then([&](const AlertImportRequest &wanted) { return m_service.start(caller, wanted); })
        .map([&](AlertTrialStart trial) {
            if (!trial.token.isEmpty())
                addTrialAddresses(trial, m_rootUrl);
            return Response::json(jsonOf(trial));
        });
}

Result<Response> AlertTrialRoutes::report(const Request &, const Principal &caller)
{
    return m_service.report(caller.orgId).map([](const AlertTrialReport &trial) { return Response::json(jsonOf(trial)); });
}

Result<Response> AlertTrialRoutes::promote(const Request &, const Principal &caller)
{
    return m_service.setReal(caller, true).map([] { return Response::message("the trial's messages are sent"); });
}

Result<Response> AlertTrialRoutes::revert(const Request &, const Principal &caller)
{
    return m_service.setReal(caller, false).map([] { return Response::message("the trial's messages are withheld"); });
}

Result<Response> AlertTrialRoutes::end(const Request &, const Principal &caller)
{
    return m_service.end(caller).map([] { return Response::message("the trial has ended"); });
}

Result<Response> AlertTrialRoutes::alerts(const Request &request, const Principal &)
{
    return m_service.ownerOf(request.param("code")).and_then([&](OrgId orgId) {
        return m_received.receive(request, orgId, ReceivedAlertsService::Address::OfTrial);
    });
}

Result<Response> AlertTrialRoutes::told(const Request &request, const Principal &)
{
    const auto orgId = m_service.ownerOf(request.param("code"));
    return orgId.and_then([&](OrgId) { return request.json(); })
        .and_then([&](const JsonDocument &body) { return m_service.noteTheirs(*orgId, body.root()); })
        .map([] { return Response::message("noted"); });
}

} // namespace mdash
