#include "features/datasources/grafanacom/grafanacomfeature.h"

#include "model/failurereason.h"
#include "platform/work/continuation.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<Response> sharedDashboardOf(const EgressResponse &response, const QString &host, qint64 id)
{
    if (response.status == 404)
        return fail(ErrorCode::NotFound, userText("grafanaCom.dashboardNotFound", u"%1 has no dashboard with the ID %2"_s, host, id));
    if (response.status != 200)
        return fail(ErrorCode::BadGateway, userText("grafanaCom.errorStatus", u"%1 responded with status %2"_s, host, response.status));
    const auto document = JsonDocument::parse(response.body);
    if (!document || !document->root()["json"].isObject())
        return fail(ErrorCode::BadGateway, userText("grafanaCom.invalidResponse", u"The response from %1 is not a dashboard"_s, host));
    return Response::json(response.body);
}

} // namespace

GrafanaComWorker::GrafanaComWorker(WorkerBase &worker, Dependencies deps)
    : m_egress(deps.get<QueriesNode>().egress()), m_executor(worker.node.computations.executor()),
      m_isEnabled(worker.node.settings->boolean(u"grafana_com"_s, u"enabled"_s)),
      m_url(worker.node.settings->text(u"grafana_com"_s, u"url"_s))
{
    while (m_url.endsWith(u'/'))
        m_url.chop(1);
}

void GrafanaComWorker::declare(Router &router)
{
    router.add({Method::Get, "/api/gnet/dashboards/:id", Access::to("dashboards:create|dashboards:write"), 0,
                handler(this, &GrafanaComWorker::dashboard)});
}

Reply GrafanaComWorker::dashboard(const Request &request, const Principal &caller)
{
    const auto id = request.idParam("id");
    if (!id)
        return Result<Response>(tl::unexpected(id.error()));
    if (!m_isEnabled)
        return Result<Response>(
            fail(ErrorCode::NotFound, userText("grafanaCom.disabled", u"Import by ID is disabled: see [grafana_com] enabled"_s)));
    const QString host = QUrl(m_url).host();
    EgressRequest fetch;
    fetch.url = m_url.toStdString() + "/api/dashboards/" + std::to_string(*id);
    fetch.server = host;
    fetch.maxBody = 16_MiB;
    fetch.redirects = EgressRequest::Redirects::SameOrigin;
    fetch.isUnwanted = request.isUnwanted;
    return thenOn(m_executor, m_egress.send(std::move(fetch)),
                  [host, id = *id, isServerAdmin = caller.isServerAdmin](const Result<EgressResponse> &response) -> Result<Response> {
                      if (!response)
                          return tl::unexpected(withFailureReason(response.error(), isServerAdmin));
                      return sharedDashboardOf(*response, host, id);
                  });
}

} // namespace mdash
