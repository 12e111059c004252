#include "features/datasources/correlations/correlationsroutes.h"

#include "api/bodyreader.h"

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

/// @p isNew: type, field and target must be there.
Result<CorrelationDraft> readDraft(const JsonValue &root, bool isNew)
{
    BodyReader body(root);
    CorrelationDraft draft{body.text("targetUID"), body.optionalText("label"), body.optionalText("description"), {}};
    const JsonValue object = isNew ? body.requiredObject("config") : body.object("config");
    if (const auto readable = body.done(); !readable || !object.exists())
        return readable.map([&] { return draft; });
    BodyReader config(object, u"config"_s);
    BodyReader &typed = root["type"].string().empty() ? config : body; // newer clients name it beside the config
    const QString type = isNew ? typed.requiredText("type") : typed.text("type");
    if (type == "query"_L1 || type == "external"_L1)
        draft.config.emplace_back("type", typed.value("type").json());
    else if (!type.isEmpty())
        typed.refuse("type", userText("expected.correlationType", u"query or external"_s));
    static_cast<void>(isNew ? config.requiredText("field") : config.text("field"));
    static_cast<void>(isNew ? config.requiredObject("target") : config.object("target"));
    static_cast<void>(config.elements("transformations"));
    for (const char *name : {"field", "target", "transformations"}) {
        if (const JsonValue member = object.member(name); !member.isNull())
            draft.config.emplace_back(name, member.json());
    }
    return body.done().and_then([&] { return config.done(); }).map([&] { return draft; });
}

} // namespace

void CorrelationsRoutes::declare(Router &router)
{
    const Access reads = Access::to("datasources:read"), writes = Access::to("datasources:write");
    const std::string ofSource = "/api/datasources/uid/:uid/correlations", one = ofSource + "/:correlation";
    const Effect changes = Effect::writes({"data-source", "uid", ofSource});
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
        .and_then([](const JsonDocument &body) { return readDraft(body.root(), true); })
        .and_then([&](const CorrelationDraft &draft) { return m_correlations.create(caller.orgId, request.param("uid"), draft); })
        .map([](const Correlation &made) { return savedAnswer(made, "Correlation created"); });
}

Result<Response> CorrelationsRoutes::change(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readDraft(body.root(), false); })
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
