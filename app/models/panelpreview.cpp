#include "models/panelpreview.h"

#include "api/views/dashboardcontent.h"
#include "languages/servertexts.h"
#include "models/offthread.h"

#include <QTimeZone>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Result<PanelView> onlyViewOf(const DashboardContent &content)
{
    if (content.views.empty())
        return fail(ErrorCode::BadGateway, serverText(content.problem));
    return content.views.begin()->second;
}

} // namespace

JsonTree previewPanelOf(const std::string &type, const JsonTree &query)
{
    const JsonTree place = JsonTree::object({{"x", 0}, {"y", 0}, {"w", 24}, {"h", 8}});
    return JsonTree::object(
        {{"id", 1}, {"type", type}, {"gridPos", place}, {"datasource", query["datasource"]}, {"targets", JsonTree::array({query})}});
}

void previewPanel(ClusterClient &client, QObject *context, const PanelPreview &preview,
                  const std::function<void(const Result<PanelView> &)> &done)
{
    const JsonTree dashboard = JsonTree::object({{"title", "query"}, {"schemaVersion", 39}, {"panels", JsonTree::array({preview.panel})}});
    const JsonTree body = JsonTree::object({{"from", preview.from.toStdString()},
                                            {"to", "now"},
                                            {"browserZone", QTimeZone::systemTimeZoneId().toStdString()},
                                            {"dashboard", dashboard}});
    const ApiCall call{.path = u"/api/panels/preview"_s, .method = "POST", .body = body.json(), .isRepeatable = !preview.mayWrite};
    client.send(call, context, [context, done](const Result<ApiResponse> &response) {
        if (!response)
            return done(tl::unexpected(response.error()));
        offThread(context, [lines = response->body] { return readDashboardContent(lines).and_then(onlyViewOf); }, done);
    });
}

} // namespace mdash::console
