#include "features/alerting/integrations/forwardingroutes.h"

#include "api/codec/bodyreader.h"
#include "api/codec/jsonmembers.h"
#include "base/try.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace mdash {

void ForwardingRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read"), write = Access::to("alert.provisioning:write");
    const std::string config = "/api/v1/ngalert/admin_config";
    const Effect changes = Effect::writes({"alerting", {}, config});
    router.add({Method::Get, "/api/v1/ngalert", Access::to("alert.instances:read"), 1_KiB, handler(this, &ForwardingRoutes::status)});
    router.add({Method::Get, "/api/v1/ngalert/alertmanagers", read, 1_KiB, handler(this, &ForwardingRoutes::alertmanagers)});
    router.add({Method::Get, config, read, 1_KiB, handler(this, &ForwardingRoutes::getChoice)});
    router.add({Method::Post, config, write, changes, 16_KiB, handler(this, &ForwardingRoutes::setChoice)});
    router.add({Method::Delete, config, write, changes.worded(userText("auditAction.reset", u"{actor} reset {object}"_s)), 1_KiB,
                handler(this, &ForwardingRoutes::removeChoice)});
}

Result<std::vector<AlertmanagerSource>> ForwardingRoutes::sourcesOf(OrgId orgId)
{
    auto sources = m_store.sources();
    if (sources)
        std::erase_if(*sources, [&](const AlertmanagerSource &each) { return each.orgId != orgId; });
    return sources;
}

Result<Response> ForwardingRoutes::status(const Request &, const Principal &caller)
{
    const auto sources = TRY(sourcesOf(caller.orgId));
    const auto choice = TRY(m_store.choice(caller.orgId));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("alertmanagersChoice", sources.empty() ? choice.value_or(u"internal"_s) : sources.front().choice);
        json.member("numExternalAlertmanagers", sources.size()).endObject();
    }));
}

Result<Response> ForwardingRoutes::alertmanagers(const Request &, const Principal &caller)
{
    auto sources = TRY(sourcesOf(caller.orgId));
    std::erase_if(sources, std::not_fn(&AlertmanagerSource::receivesAlerts));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("status", "success").key("data").beginObject();
        writeArray(json, "activeAlertManagers", sources, [](JsonWriter &writer, const AlertmanagerSource &source) {
            const QUrl url(fromUtf8(std::string(trimmed(source.url, "/")) + '/' + source.path));
            writer.beginObject().member("url", withoutUrlCredentials(url.toString(QUrl::RemoveUserInfo).toStdString())).endObject();
        });
        json.rawMember("droppedAlertManagers", "[]").endObject().endObject();
    }));
}

Result<Response> ForwardingRoutes::getChoice(const Request &, const Principal &caller)
{
    const std::optional<QString> choice = TRY(m_store.choice(caller.orgId));
    if (!choice)
        return fail(ErrorCode::NotFound, userText("integrations.noAdminConfiguration", u"no admin configuration available"_s));
    return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("alertmanagersChoice", *choice).endObject(); }));
}

Result<Response> ForwardingRoutes::setChoice(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    const auto sources = TRY(sourcesOf(caller.orgId));
    BodyReader body(document.root());
    const QString choice = body.text("alertmanagersChoice");
    const UserText needed =
        userText("expected.alertmanagerSource", u"a data source of type alertmanager with handleGrafanaManagedAlerts"_s);
    if (choice != "all"_L1 && choice != "internal"_L1 && choice != "external"_L1)
        body.refuse("alertmanagersChoice", userText("expected.alertmanagerChoice", u"all, internal or external"_s));
    if (!body.elements("alertmanagers").empty())
        body.note("alertmanagers", userText("integrations.alertmanagersUnsupported", u"not supported: add each one as %1"_s, needed));
    if (choice == "external"_L1 && sources.empty())
        body.note("alertmanagersChoice", userText("integrations.externalNeedsSource", u"\"external\" needs %1"_s, needed));
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, body.problem());
    return m_store.setChoice(caller.orgId, choice).map([] { return Response::json(R"({"message":"admin configuration updated"})", 201); });
}

Result<Response> ForwardingRoutes::removeChoice(const Request &, const Principal &caller)
{
    return m_store.setChoice(caller.orgId, std::nullopt).map([] { return Response::message("admin configuration deleted"); });
}

} // namespace mdash
