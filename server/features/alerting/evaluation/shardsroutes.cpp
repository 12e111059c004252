#include "features/alerting/evaluation/shardsroutes.h"

#include "api/codec/describedjson.h"

namespace mdash {

void ShardsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/alerting/shards", Access::to("cluster:read"), 0, handler(this, &ShardsRoutes::shards)}, OnCopy::Never);
}

Result<Response> ShardsRoutes::shards(const Request &, const Principal &)
{
    return m_owners.all().map([this](AlertShardsResponse result) {
        result.mode = m_mode;
        return Response::json(jsonBody([&](JsonWriter &json) { writeJson(json, result); }));
    });
}

} // namespace mdash
