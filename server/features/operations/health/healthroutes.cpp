#include "features/operations/health/healthroutes.h"

#include "base/json.h"

namespace mdash {

namespace {

constexpr std::string_view Json = "application/json; charset=UTF-8";
constexpr std::string_view Text = "text/plain; charset=utf-8";

std::string healthBody(const HealthIdentity &identity, std::string_view database)
{
    std::string body;
    JsonWriter json(body);
    json.beginObject();
    if (!identity.commit.empty())
        json.member("commit", identity.commit);
    json.member("database", database);
    if (const std::string version = identity.version(); !version.empty())
        json.member("version", version);
    json.endObject();
    return body;
}

void answer(DirectAnswer &out, bool isGood, std::string_view contentType, std::string_view body)
{
    out.status = isGood ? 200 : 503;
    out.contentType = contentType;
    out.body = body;
}

} // namespace

void declareHealth(DirectRoutes &routes, const HealthService &health, const HealthIdentity &identity, const ReadinessExtension &extension)
{
    routes.addHealth("/api/health", [&health, identity](const RequestParser::Header &, DirectAnswer &out) {
        // Balancers that know the field's servers take 200 here for the wish to get requests, supervisors for life: a node that
        // an administrator drained lives on.
        const bool isServing = health.state() != NodeState::Starting && !health.isEnding();
        const bool isDatabaseFine = health.isDatabaseFine();
        out.owned = healthBody(identity, isDatabaseFine ? "ok" : "failing");
        answer(out, isDatabaseFine && isServing, Json, {});
    });
    routes.addHealth("/healthz", [](const RequestParser::Header &, DirectAnswer &out) { answer(out, true, Text, "Ok"); });
    routes.addHealth("/livez", [&health](const RequestParser::Header &, DirectAnswer &out) {
        const bool isAlive = health.isAlive();
        answer(out, isAlive, Text, isAlive ? "ok" : "stalled");
    });
    routes.addHealth("/readyz", [&health, extension](const RequestParser::Header &header, DirectAnswer &out) {
        bool isAccepted = false;
        out.owned = health.readiness([&](JsonWriter &json) { isAccepted = extension && extension(header, json); });
        answer(out, health.isReady() || (isAccepted && health.state() != NodeState::Draining), Json, {});
    });
}

} // namespace mdash
