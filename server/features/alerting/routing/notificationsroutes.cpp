#include "features/alerting/routing/notificationsroutes.h"

#include "api/jsonmembers.h"
#include "api/warnings.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/integrationtypes.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/crypto/digest.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Presence = NotificationsService::Presence;
constexpr std::string_view pointsPath = "/api/v1/provisioning/contact-points";
constexpr std::string_view policiesPath = "/api/v1/provisioning/policies";
constexpr std::string_view timingsPath = "/api/v1/provisioning/mute-timings";
constexpr std::string_view templatesPath = "/api/v1/provisioning/templates";

void writeContactPoint(JsonWriter &json, const QString &pointName, const StoredIntegration &integration, const QStringList &warnings = {})
{
    json.beginObject().member("uid", integration.uid).member("name", pointName).member("type", integration.type);
    json.rawMember("settings", redactedSettings(integration, SettingsView::Whole))
        .member("disableResolveMessage", !integration.tellsResolved);
    writeText(json, "provenance", integration.provenance.toStdString());
    writeWarnings(json, warnings);
    json.endObject();
}

/// By which a client says what it has read.
QString contentVersion(const std::string &content)
{
    return QString::fromLatin1(sha256Hex(content).first(16));
}

/// Fails with Conflict if @p request names a version, in its body or query, and what it names among @p all has another one.
template<class Named>
Result<void> checkContentVersion(const Request &request, const std::vector<Named> &all, std::string Named::*content)
{
    const auto body = request.json();
    const QString sent = request.query("version").value_or(body ? body->root().member("version").text() : QString());
    const auto found = std::ranges::find(all, request.param("name"), &Named::name);
    if (sent.isEmpty() || found == all.end() || sent == contentVersion((*found).*content))
        return {};
    return fail(ErrorCode::Conflict, u"version: expected %1, got \"%2\": somebody has changed \"%3\" meanwhile"_s.arg(
                                         contentVersion((*found).*content), sent.left(100), found->name));
}

void writeVersionedTiming(JsonWriter &json, const MuteTiming &timing)
{
    const std::string plain = jsonBody([&](JsonWriter &writer) { writeMuteTiming(writer, timing); });
    json.raw(withMembersOfObject(plain, {{"version", '"' + contentVersion(timing.intervals).toStdString() + '"'}}));
}

void writeTemplate(JsonWriter &json, const MessageTemplate &each)
{
    json.beginObject().member("name", each.name).member("template", each.text).member("version", contentVersion(each.text));
    writeText(json, "provenance", each.provenance.toStdString());
    json.endObject();
}

struct SentContactPoint
{
    QString name;
    IntegrationDraft draft;
};

Result<SentContactPoint> readContactPoint(const Request &request)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    SentContactPoint sent{body.requiredText("name"), readIntegrationDraft(body, false)};
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, u"invalid object specification: "_s + body.problem());
    return sent;
}

/// `[…]` with one call of @p write an element.
template<class T, class Write>
Response listResponse(const std::vector<T> &all, Write write)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const T &each : all)
            write(json, each);
        json.endArray();
    }));
}

template<class Named, class Write>
Result<Response> namedAnswer(const std::vector<Named> &all, const QString &name, Write write, int status = 200)
{
    const auto found = std::ranges::find(all, name, &Named::name);
    if (found == all.end())
        return fail(ErrorCode::NotFound, u"there is nothing called \"%1\""_s.arg(name));
    return Response::json(jsonBody([&](JsonWriter &json) { write(json, *found); }), status);
}

Result<void> checkTimingVersion(const Request &request, const Result<NotificationDocument> &document)
{
    return document ? checkContentVersion(request, document->muteTimings, &MuteTiming::intervals) : tl::unexpected(document.error());
}

Result<void> checkTemplateVersion(const Request &request, const Result<NotificationDocument> &document)
{
    return document ? checkContentVersion(request, document->templates, &MessageTemplate::text) : tl::unexpected(document.error());
}

Response policiesAnswer(const NotificationDocument &document, int status)
{
    return Response::json(jsonBody([&](JsonWriter &json) { writePolicy(json, document.policies, document.policiesProvenance); }), status);
}

std::string_view formElementOf(const IntegrationOption &option)
{
    using enum IntegrationOption::Kind;
    switch (option.kind) {
    case Switch: return "checkbox";
    case Choice: return "select";
    case Lines:
    case Pairs:
    case LongTemplate:
    case TemplatePairs: return "textarea";
    default: return "input";
    }
}

void writeTypeOption(JsonWriter &json, const IntegrationOption &option)
{
    json.beginObject().member("element", formElementOf(option)).member("inputType", option.isSecret ? "password" : "text");
    json.member("label", option.label).member("description", option.description).member("placeholder", option.standard);
    json.member("propertyName", option.name);
    if (option.choices.empty())
        json.key("selectOptions").null();
    else
        writeArray(json, "selectOptions", option.choices, [](JsonWriter &writer, std::string_view choice) {
            writer.beginObject().member("value", choice).member("label", choice).endObject();
        });
    json.key("showWhen").beginObject().member("field", "").member("is", "").endObject().member("required", option.isRequired);
    json.member("validationRule", "").member("secure", option.isSecret).member("dependsOn", "").endObject();
}

void writeType(JsonWriter &json, const IntegrationType &type)
{
    json.beginObject().member("type", type.type).member("name", type.name).member("heading", std::string(type.name) + " settings");
    json.member("description", type.description).member("info", "");
    json.member("deliverable", type.isDeliverable).member("mayRepeat", type.mayRepeat);
    writeArray(json, "options", type.options, writeTypeOption);
    json.endObject();
}

} // namespace

void NotificationsRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read"), write = Access::to("alert.provisioning:write");
    const std::string points(pointsPath), policies(policiesPath), timings(timingsPath), templates(templatesPath);
    router.add(
        {Method::Get, "/api/alert-notifiers", Access::to("alert.notifications:read"), 1_KiB, handler(this, &NotificationsRoutes::types)});
    router.add({Method::Get, points, read, 1_KiB, handler(this, &NotificationsRoutes::listContactPoints)});
    router.add({Method::Post, points, write, 256_KiB, handler(this, &NotificationsRoutes::addContactPoint)});
    router.add({Method::Put, points + "/:uid", write, 256_KiB, handler(this, &NotificationsRoutes::replaceContactPoint)});
    router.add({Method::Delete, points + "/:uid", write, 1_KiB, handler(this, &NotificationsRoutes::removeContactPoint)});
    router.add({Method::Get, policies, read, 1_KiB, handler(this, &NotificationsRoutes::getPolicies)});
    router.add({Method::Put, policies, write, 1_MiB, handler(this, &NotificationsRoutes::setPolicies)});
    router.add({Method::Delete, policies, write, 1_KiB, handler(this, &NotificationsRoutes::resetPolicies)});
    router.add({Method::Get, timings, read, 1_KiB, handler(this, &NotificationsRoutes::listMuteTimings)});
    router.add({Method::Post, timings, write, 256_KiB, handler(this, &NotificationsRoutes::addMuteTiming)});
    router.add({Method::Get, timings + "/:name", read, 1_KiB, handler(this, &NotificationsRoutes::getMuteTiming)});
    router.add({Method::Put, timings + "/:name", write, 256_KiB, handler(this, &NotificationsRoutes::replaceMuteTiming)});
    router.add({Method::Delete, timings + "/:name", write, 1_KiB, handler(this, &NotificationsRoutes::removeMuteTiming)});
    router.add({Method::Get, templates, read, 1_KiB, handler(this, &NotificationsRoutes::listTemplates)});
    router.add({Method::Get, templates + "/:name", read, 1_KiB, handler(this, &NotificationsRoutes::getTemplate)});
    router.add({Method::Put, templates + "/:name", write, 1_MiB, handler(this, &NotificationsRoutes::setTemplate)});
    router.add({Method::Delete, templates + "/:name", write, 1_KiB, handler(this, &NotificationsRoutes::removeTemplate)});
}

Result<Response> NotificationsRoutes::types(const Request &, const Principal &)
{
    return m_notifications.behaviour().map([](Behaviour behaviour) {
        std::vector<IntegrationType> types = integrationTypes();
        for (IntegrationType &type : types) {
            for (IntegrationOption &option : type.options) {
                if (option.name == "singleEmail" && behaviour == Behaviour::Legacy)
                    option.standard = "true"; // forms show it as the value that applies
            }
        }
        return listResponse(types, writeType);
    });
}

Result<Response> NotificationsRoutes::listContactPoints(const Request &request, const Principal &caller)
{
    const QString wanted = request.query("name").value_or(QString());
    return m_notifications.document(caller.orgId).map([&](NotificationDocument document) {
        std::ranges::sort(document.contactPoints, {}, &StoredContactPoint::name);
        std::erase_if(document.contactPoints, [&](const StoredContactPoint &each) { return !wanted.isEmpty() && each.name != wanted; });
        return listResponse(document.contactPoints, [](JsonWriter &json, const StoredContactPoint &point) {
            for (const StoredIntegration &each : point.integrations)
                writeContactPoint(json, point.name, each);
        });
    });
}

Result<Response> NotificationsRoutes::addContactPoint(const Request &request, const Principal &caller)
{
    const auto sent = readContactPoint(request);
    if (!sent)
        return tl::unexpected(sent.error());
    return m_notifications.addIntegration(caller, sent->name, sent->draft, provisioningWay(request)).and_then([&](const QString &uid) {
        return m_notifications.document(caller.orgId).map([&](NotificationDocument document) {
            const StoredIntegration *made = document.integration(uid).second;
            const StoredIntegration &shown = made ? *made : sent->draft.integration;
            return Response::json(
                jsonBody([&](JsonWriter &json) { writeContactPoint(json, sent->name, shown, integrationWarnings(shown)); }), 202);
        });
    });
}

Result<Response> NotificationsRoutes::replaceContactPoint(const Request &request, const Principal &caller)
{
    auto sent = readContactPoint(request);
    if (!sent)
        return tl::unexpected(sent.error());
    sent->draft.integration.uid = request.param("uid");
    return m_notifications.replaceIntegration(caller, sent->name, sent->draft, provisioningWay(request)).map([&] {
        return Response::json(messageWithWarnings("contactpoint updated", integrationWarnings(sent->draft.integration)), 202);
    });
}

Result<Response> NotificationsRoutes::removeContactPoint(const Request &request, const Principal &caller)
{
    return m_notifications.removeIntegration(caller, request.param("uid"), provisioningWay(request)).map([] {
        return Response::json(R"({"message":"contactpoint deleted"})", 202);
    });
}

Result<Response> NotificationsRoutes::getPolicies(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) { return policiesAnswer(document, 200); });
}

Result<Response> NotificationsRoutes::setPolicies(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readPolicy(body.root()); })
        .and_then([&](const NotificationPolicy &policies) {
            return m_notifications.setPolicies(caller, policies, provisioningWay(request)).map([&] {
                return Response::json(messageWithWarnings("policies updated", policyWarnings(policies)), 202);
            });
        });
}

Result<Response> NotificationsRoutes::resetPolicies(const Request &request, const Principal &caller)
{
    return m_notifications.resetPolicies(caller, provisioningWay(request))
        .and_then([&] { return m_notifications.document(caller.orgId); })
        .map([](const NotificationDocument &document) { return policiesAnswer(document, 202); });
}

Result<Response> NotificationsRoutes::listMuteTimings(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) {
        return listResponse(document.muteTimings, writeVersionedTiming);
    });
}

Result<Response> NotificationsRoutes::getMuteTiming(const Request &request, const Principal &caller)
{
    return m_notifications.document(caller.orgId).and_then([&](const NotificationDocument &document) {
        return namedAnswer(document.muteTimings, request.param("name"), writeVersionedTiming);
    });
}

Result<Response> NotificationsRoutes::addMuteTiming(const Request &request, const Principal &caller)
{
    const auto timing = request.json().and_then([](const JsonDocument &body) { return readMuteTiming(body.root()); });
    if (!timing)
        return tl::unexpected(timing.error());
    return m_notifications.setMuteTiming(caller, *timing, Presence::New, provisioningWay(request))
        .and_then([&] { return m_notifications.document(caller.orgId); })
        .and_then([&](const NotificationDocument &document) {
            return namedAnswer(document.muteTimings, timing->name, writeVersionedTiming, 201);
        });
}

Result<Response> NotificationsRoutes::replaceMuteTiming(const Request &request, const Principal &caller)
{
    auto timing = request.json().and_then([](const JsonDocument &body) { return readMuteTiming(body.root()); });
    if (!timing)
        return tl::unexpected(timing.error());
    timing->name = request.param("name");
    return checkTimingVersion(request, m_notifications.document(caller.orgId))
        .and_then([&] { return m_notifications.setMuteTiming(caller, *timing, Presence::Known, provisioningWay(request)); })
        .and_then([&] { return m_notifications.document(caller.orgId); })
        .and_then([&](const NotificationDocument &document) {
            return namedAnswer(document.muteTimings, timing->name, writeVersionedTiming, 202);
        });
}

Result<Response> NotificationsRoutes::removeMuteTiming(const Request &request, const Principal &caller)
{
    return checkTimingVersion(request, m_notifications.document(caller.orgId))
        .and_then([&] { return m_notifications.removeMuteTiming(caller, request.param("name"), provisioningWay(request)); })
        .map([] { return Response::empty(); });
}

Result<Response> NotificationsRoutes::listTemplates(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) {
        return listResponse(document.templates, writeTemplate);
    });
}

Result<Response> NotificationsRoutes::getTemplate(const Request &request, const Principal &caller)
{
    return m_notifications.document(caller.orgId).and_then([&](const NotificationDocument &document) {
        return namedAnswer(document.templates, request.param("name"), writeTemplate);
    });
}

Result<Response> NotificationsRoutes::setTemplate(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    MessageTemplate sent{request.param("name"), body.requiredText("template").toStdString(), {}};
    if (const auto readable = checkTemplate({}, body.value("template").string()); !readable)
        body.note("template", readable.error().detail);
    sent.text = withDefinition(sent.name, sent.text);
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, u"invalid object specification: "_s + body.problem());
    return checkTemplateVersion(request, m_notifications.document(caller.orgId))
        .and_then([&] { return m_notifications.setTemplate(caller, sent, provisioningWay(request)); })
        .and_then([&] { return m_notifications.document(caller.orgId); })
        .and_then([&](const NotificationDocument &stored) { return namedAnswer(stored.templates, sent.name, writeTemplate, 202); });
}

Result<Response> NotificationsRoutes::removeTemplate(const Request &request, const Principal &caller)
{
    return checkTemplateVersion(request, m_notifications.document(caller.orgId))
        .and_then([&] { return m_notifications.removeTemplate(caller, request.param("name"), provisioningWay(request)); })
        .map([] { return Response::empty(); });
}

} // namespace mdash
