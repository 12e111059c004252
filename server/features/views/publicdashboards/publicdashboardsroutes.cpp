#include "features/views/publicdashboards/publicdashboardsroutes.h"

#include "api/codec/bodyreader.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "platform/http/paging.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

JsonWriter &beginPublicDashboard(JsonWriter &json, const PublicDashboard &shared)
{
    json.beginObject().member("uid", shared.uid).member("dashboardUid", shared.dashboardUid).member("accessToken", shared.token);
    return json.member("isEnabled", shared.isEnabled);
}

Response publicDashboardResponse(const PublicDashboard &shared)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        beginPublicDashboard(json, shared).member("annotationsEnabled", shared.showsAnnotations);
        json.member("timeSelectionEnabled", shared.selectsTime).member("share", "public");
        json.member("createdBy", shared.createdBy.value).member("updatedBy", shared.updatedBy.value);
        json.member("createdAt", formatTimestamp(shared.createdAt)).member("updatedAt", formatTimestamp(shared.updatedAt)).endObject();
    }));
}

Result<PublicDraft> readPublicDraft(const JsonDocument &document)
{
    BodyReader body(document.root());
    const PublicDraft draft{
        body.text("uid"),
        body.text("accessToken"),
        {body.optionalBoolean("isEnabled"), body.optionalBoolean("annotationsEnabled"), body.optionalBoolean("timeSelectionEnabled")}};
    if (const QString share = body.text("share"); !share.isEmpty() && share != "public"_L1)
        return publicDashboardError(ErrorCode::InvalidInput, u"invalidShareType"_s,
                                    userText("publicDashboards.invalidShare", u"share is \"%1\": expected public"_s, share.left(40)));
    return body.done().map([&] { return draft; });
}

} // namespace

void PublicDashboardsRoutes::declare(Router &router)
{
    const Access reads = Access::to("dashboards:read"), writes = Access::to("dashboards.public:write");
    const std::string ofDashboard = "/api/dashboards/uid/:uid/public-dashboards", one = ofDashboard + "/:publicUid";
    const Effect changes = Effect::writes({"public-dashboard", "dashboardUid uid", ofDashboard});
    router.add({Method::Get, "/api/dashboards/public-dashboards", reads, 0, handler(this, &PublicDashboardsRoutes::list)});
    router.add({Method::Get, ofDashboard, reads, 0, handler(this, &PublicDashboardsRoutes::read)});
    router.add({Method::Post, ofDashboard, writes, changes, 16_KiB, handler(this, &PublicDashboardsRoutes::create)});
    router.add({Method::Put, one, writes, changes, 16_KiB, handler(this, &PublicDashboardsRoutes::change)});
    router.add({Method::Patch, one, writes, changes, 16_KiB, handler(this, &PublicDashboardsRoutes::change)});
    router.add({Method::Delete, one, writes, changes, 1_KiB, handler(this, &PublicDashboardsRoutes::remove)});
}

Result<Response> PublicDashboardsRoutes::list(const Request &request, const Principal &caller)
{
    const Paging paging = Paging::of(request);
    const QString text = request.query("query").value_or(QString());
    return m_shared.list(caller, text, paging.perPage, paging.offset()).map([&](const PublicDashboardPage &page) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().key("publicDashboards").beginArray();
            for (const PublicDashboard &each : page.dashboards)
                beginPublicDashboard(json, each).member("title", each.title).member("slug", slugOf(each.title)).endObject();
            json.endArray().member("totalCount", page.total).member("page", paging.page).member("perPage", paging.perPage).endObject();
        }));
    });
}

Result<Response> PublicDashboardsRoutes::read(const Request &request, const Principal &caller)
{
    return m_shared.get(caller, request.param("uid")).map(publicDashboardResponse);
}

Result<Response> PublicDashboardsRoutes::create(const Request &request, const Principal &caller)
{
    const PublicDraft draft = TRY(request.json().and_then(readPublicDraft));
    return m_shared.create(caller, request.param("uid"), draft).map(publicDashboardResponse);
}

Result<Response> PublicDashboardsRoutes::change(const Request &request, const Principal &caller)
{
    auto draft = TRY(request.json().and_then(readPublicDraft));
    PublicSwitches &wanted = draft.switches;
    const bool isWhole = !draft.uid.isEmpty() && !draft.token.isEmpty(); // as from Terraform, which omits switches that are off
    if (request.method == Method::Put || isWhole)
        wanted = {wanted.isEnabled.value_or(false), wanted.showsAnnotations.value_or(false), wanted.selectsTime.value_or(false)};
    return m_shared.change(caller, request.param("uid"), request.param("publicUid"), wanted).map(publicDashboardResponse);
}

Result<Response> PublicDashboardsRoutes::remove(const Request &request, const Principal &caller)
{
    TRY(m_shared.remove(caller, request.param("uid"), request.param("publicUid")));
    return Response::message("Public dashboard deleted");
}

} // namespace mdash
