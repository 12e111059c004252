#include "features/alerting/import/alertimportroutes.h"

#include "api/alerting/alertimport.h"
#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/work/continuation.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void AlertImportRoutes::declare(Router &router)
{
    router.add({Method::Post, "/api/alerting/import", Access::to("alert.provisioning:write"),
                Effect::writes({"alerting"})
                    .unless(hasDryRunField)
                    .worded(userText("auditAction.importedAlertRulesRouting", u"{actor} imported alert rules or their routing"_s)),
                bodyLimit, handler(this, &AlertImportRoutes::post)});
}

Result<AlertImportRequest> AlertImportRoutes::read(const Request &request)
{
    return request.json().and_then([](const JsonDocument &body) { return readBody<AlertImportRequest>(body.root()); });
}

Reply AlertImportRoutes::post(const Request &request, const Principal &caller)
{
    const AlertImportRequest wanted = TRY(read(request));
    const auto checked = TRY(m_service.importAndCheck(caller, wanted, AlertImportService::Purpose::Import));
    return whenFinished(checked, [](const AlertImportReport &report) -> Result<Response> { return Response::json(jsonOf(report)); });
}

} // namespace mdash
