#include "features/datasources/correlations/correlationsroutes.h"

#include "base/json.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void write(JsonWriter &json, const Correlation &correlation)
{
    json.beginObject().member("uid", correlation.uid).member("sourceUID", correlation.sourceUid).key("targetUID");
    if (correlation.targetUid.isEmpty())
        json.null();
    else
        json.value(correlation.targetUid);
    json.member("provisioned", correlation.isProvisioned());
    json.member("label", correlation.label).member("description", correlation.description).rawMember("config", correlation.config).endObject();
}

Response listAnswer(const std::vector<Correlation> &correlations)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const Correlation &each : correlations)
            write(json, each);
        json.endArray();
    }));
}

Response savedAnswer(const Correlation &correlation, std::string_view message)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().key("result");
        write(json, correlation);
        json.member("message", message).endObject();
    }));
}

} // namespace

void CorrelationsRoutes::declare(Router &router)
{
    const Access reads = Access::to("datasources:read"), writes = Access::to("datasources:write");
    const std::string ofSource = "/api/datasources/uid/:uid/correlations", one = ofSource + "/:correlation";
    const Effect changes = Effect::writes({"data-source", "uid", ofSource})
                               .worded(userText("auditAction.changedCorrelations", u"{actor} changed the correlations for {object}"_s));
    router.add({Method::Get, "/api/datasources/correlations", reads, 0, handler(this, &CorrelationsRoutes::listAll)});
    router.add({Method::Get, ofSource, reads, 0, handler(this, &CorrelationsRoutes::list)});
    router.add({Method::Post, ofSource, writes, changes, 64_KiB, handler(this, &CorrelationsRoutes::create)});
    router.add({Method::Get, one, reads, 0, handler(this, &CorrelationsRoutes::read)});
    router.add({Method::Patch, one, writes, changes, 64_KiB, handler(this, &CorrelationsRoutes::change)});
    router.add({Method::Delete, one, writes, changes, 1_KiB, handler(this, &CorrelationsRoutes::remove)});
}

Result<Response> CorrelationsRoutes::listAll(const Request &, const Principal &caller)
{
    return m_correlations.all(caller.orgId).map(listAnswer);
}

Result<Response> CorrelationsRoutes::list(const Request &request, const Principal &caller)
{
    return m_correlations.from(caller.orgId, request.param("uid")).map(listAnswer);
}

Result<Response> CorrelationsRoutes::read(const Request &request, const Principal &caller)
{
    return m_correlations.find(caller.orgId, request.param("uid"), request.param("correlation")).map([](const Correlation &found) {
        return Response::json(jsonBody([&](JsonWriter &json) { write(json, found); }));
    });
}

Result<Response> CorrelationsRoutes::create(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readCorrelationDraft(body.root(), CorrelationInput::New); })
        .and_then([&](const CorrelationDraft &draft) { return m_correlations.create(caller.orgId, request.param("uid"), draft); })
        .map([](const Correlation &made) { return savedAnswer(made, "Correlation created"); });
}

Result<Response> CorrelationsRoutes::change(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readCorrelationDraft(body.root(), CorrelationInput::Change); })
        .and_then([&](const CorrelationDraft &draft) {
            return m_correlations.change(caller.orgId, request.param("uid"), request.param("correlation"), draft);
        })
        .map([](const Correlation &changed) { return savedAnswer(changed, "Correlation updated"); });
}

Result<Response> CorrelationsRoutes::remove(const Request &request, const Principal &caller)
{
    return m_correlations.remove(caller.orgId, request.param("uid"), request.param("correlation")).map([] {
        return Response::message("Correlation deleted");
    });
}

} // namespace mdash
