#include "features/reports/reportsroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/reports/reportdefinition.h"
#include "features/reports/reportsender.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ReportsRoutes::declare(Router &router)
{
    const Access reads = Access::to("reports:read"), writes = Access::to("reports:write"), sends = Access::to("reports:send");
    const Effect changes = Effect::writes({"report", "id", "/api/reports/:id"});
    router.add({Method::Get, "/api/reports", reads, 0, handler(this, &ReportsRoutes::list)});
    router.add({Method::Post, "/api/reports", Access::to("reports:create"), changes, 256_KiB, handler(this, &ReportsRoutes::create)});
    router.add({Method::Get, "/api/reports/status", reads, 0, handler(this, &ReportsRoutes::status)});
    router.add({Method::Post, "/api/reports/email", sends,
                Effect::command("report", "id").worded(userText("auditAction.sent", u"{actor} sent {object}"_s)), 256_KiB,
                handler(this, &ReportsRoutes::send)});
    router.add({Method::Post, "/api/reports/test-email", sends, changes, 256_KiB, handler(this, &ReportsRoutes::rejectTestMail)});
    router.add({Method::Get, "/api/reports/settings", reads, 0, handler(this, &ReportsRoutes::rejectBranding)});
    router.add({Method::Post, "/api/reports/settings", writes, changes, 16_KiB, handler(this, &ReportsRoutes::rejectBranding)});
    router.add({Method::Get, "/api/reports/:id", reads, 0, handler(this, &ReportsRoutes::read)});
    router.add({Method::Put, "/api/reports/:id", writes, changes, 256_KiB, handler(this, &ReportsRoutes::update)});
    router.add({Method::Patch, "/api/reports/:id", writes, changes, 1_KiB, handler(this, &ReportsRoutes::setState)});
    router.add({Method::Delete, "/api/reports/:id", Access::to("reports:delete"), changes, 1_KiB, handler(this, &ReportsRoutes::remove)});
    router.add({Method::Get, "/api/reports/:id/history", reads, 0, handler(this, &ReportsRoutes::history)});
}

Result<Response> ReportsRoutes::list(const Request &, const Principal &caller)
{
    return m_reports.list(caller).map([](const std::vector<Report> &reports) { return Response::json(jsonOf(reports)); });
}

Result<Response> ReportsRoutes::read(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    return m_reports.get(caller, id).map([](const Report &report) { return Response::json(jsonOf(report)); });
}

Result<Response> ReportsRoutes::history(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    return m_reports.history(caller, id).map([](const ReportRunList &runs) { return Response::json(jsonOf(runs)); });
}

Result<Response> ReportsRoutes::status(const Request &, const Principal &)
{
    return m_licences.current().map([this](const LicenceStatus &licence) {
        return Response::json(jsonOf(ReportingStatus{licence.isValid(), licence.message, reportingUnavailableReason(m_node)}));
    });
}

Result<Response> ReportsRoutes::create(const Request &request, const Principal &caller)
{
    ReportDefinition given = TRY(request.json().and_then(readReportDefinition));
    return m_reports.create(caller, std::move(given)).map([](qint64 id) {
        return Response::json(
            jsonBody([id](JsonWriter &json) { json.beginObject().member("id", id).member("message", "Report created").endObject(); }));
    });
}

Result<Response> ReportsRoutes::update(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    ReportDefinition given = TRY(request.json().and_then(readReportDefinition));
    return m_reports.update(caller, id, std::move(given)).map([] { return Response::message("Report updated"); });
}

Result<Response> ReportsRoutes::setState(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const ReportStateChange change = TRY(readBody<ReportStateChange>(body.root()));
    return request.idParam("id").and_then([&](qint64 id) { return m_reports.setState(caller, id, change.state); }).map([] {
        return Response::message("Report updated");
    });
}

Result<Response> ReportsRoutes::remove(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    TRY(m_reports.remove(caller, id));
    return Response::message("Report config was removed");
}

Result<Response> ReportsRoutes::send(const Request &request, const Principal &caller)
{
    TRY(m_reports.requireLicence());
    const JsonDocument body = TRY(request.json());
    const auto wanted = TRY(readBody<ReportSending>(body.root()));
    if (wanted.emails.isEmpty() && !wanted.useEmailsFromReport)
        return fail(ErrorCode::InvalidInput,
                    userText("reports.recipientsMissing", u"expected emails, or useEmailsFromReport set to true"_s));
    if (const UserText problem = reportingUnavailableReason(m_node); !problem.isEmpty())
        return fail(ErrorCode::PreconditionFailed, problem, u"report.cannotRun"_s);
    const auto *text = std::get_if<QString>(&wanted.id);
    const qint64 id = text ? text->toLongLong() : std::get<qint64>(wanted.id);
    return m_reports.sendNow(caller, id, wanted.emails).map([id](const QString &run) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("id", id).member("runId", run).member("message", "Report was queued").endObject();
        }));
    });
}

Result<Response> ReportsRoutes::rejectBranding(const Request &, const Principal &)
{
    return fail(ErrorCode::NotImplemented,
                userText("reports.brandingUnsupported", u"Branding of reports (/api/reports/settings) is not supported."_s));
}

Result<Response> ReportsRoutes::rejectTestMail(const Request &, const Principal &)
{
    return fail(ErrorCode::NotImplemented,
                userText("reports.testEmailUnsupported",
                         u"/api/reports/test-email is not supported. Save the report, then use /api/reports/email."_s));
}

} // namespace mdash
