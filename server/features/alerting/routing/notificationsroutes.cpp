#include "features/alerting/routing/notificationsroutes.h"

#include "api/codec/jsonmembers.h"
#include "api/warnings.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/crypto/digest.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Presence = NotificationsService::Presence;
constexpr std::string_view contactPointsPath = "/api/v1/provisioning/contact-points";
constexpr std::string_view policiesPath = "/api/v1/provisioning/policies";
constexpr std::string_view muteTimingsPath = "/api/v1/provisioning/mute-timings";
constexpr std::string_view templatesPath = "/api/v1/provisioning/templates";

void writeContactPoint(JsonWriter &json, const QString &pointName, const StoredIntegration &integration, const UserTextList &warnings = {})
{
    json.beginObject().member("uid", integration.uid).member("name", pointName).member("type", integration.type);
    json.rawMember("settings", redactedSettings(integration, SettingsView::Whole))
        .member("disableResolveMessage", !integration.sendResolved);
    writeText(json, "provenance", integration.provenance.toStdString());
    writeWarnings(json, warnings);
    json.endObject();
}

/// The version with which a client identifies the content that it has read.
QString contentVersion(const std::string &content)
{
    return QString::fromLatin1(sha256Hex(content).first(16));
}

/// Fails with Conflict if @p request gives a version, in its body or query, and the named object in @p all has a different one.
template<class Named>
Result<void> checkContentVersion(const Request &request, const std::vector<Named> &all, std::string Named::*content)
{
    const auto body = request.json();
    const QString sent = request.query("version").value_or(body ? body->root().member("version").text() : QString());
    const auto found = std::ranges::find(all, request.param("name"), &Named::name);
    if (sent.isEmpty() || found == all.end() || sent == contentVersion((*found).*content))
        return {};
    return fail(ErrorCode::Conflict,
                withLabel(u"version"_s, userText("routing.versionConflict", uR"(expected %1, got "%2": someone else has changed "%3")"_s,
                                                 contentVersion((*found).*content), sent.left(100), found->name)));
}

void writeVersionedMuteTiming(JsonWriter &json, const MuteTiming &muteTiming)
{
    const std::string plain = jsonBody([&](JsonWriter &writer) { writeMuteTiming(writer, muteTiming); });
    json.raw(withMembersOfObject(plain, {{"version", '"' + contentVersion(muteTiming.intervals).toStdString() + '"'}}));
}

void writeTemplate(JsonWriter &json, const NotificationTemplate &each)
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
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    SentContactPoint sent{body.requiredText("name"), readIntegrationDraft(body, false)};
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("routing.invalidObject", u"invalid object specification: %1"_s, body.problem()));
    return sent;
}

/// Writes a JSON array with one call of @p write per element.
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
Result<Response> namedResponse(const std::vector<Named> &all, const QString &name, Write write, int status = 200)
{
    const auto found = std::ranges::find(all, name, &Named::name);
    if (found == all.end())
        return fail(ErrorCode::NotFound, userText("routing.nameNotFound", u"\"%1\" was not found"_s, name));
    return Response::json(jsonBody([&](JsonWriter &json) { write(json, *found); }), status);
}

Result<void> checkMuteTimingVersion(const Request &request, const Result<NotificationDocument> &document)
{
    return document ? checkContentVersion(request, document->muteTimings, &MuteTiming::intervals) : tl::unexpected(document.error());
}

Result<void> checkTemplateVersion(const Request &request, const Result<NotificationDocument> &document)
{
    return document ? checkContentVersion(request, document->templates, &NotificationTemplate::text) : tl::unexpected(document.error());
}

Response policiesResponse(const NotificationDocument &document, int status)
{
    return Response::json(
        jsonBody([&](JsonWriter &json) { writePolicy(json, defaultTreeOf(document.policies), document.policiesProvenance); }), status);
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
    case TemplateJson:
    case TemplatePairs: return "textarea";
    default: return "input";
    }
}

void writeTypeOption(JsonWriter &json, const IntegrationOption &option)
{
    json.beginObject().member("element", formElementOf(option)).member("inputType", option.isSecret ? "password" : "text");
    writeUserText(json, "label", option.label);
    writeUserText(json, "description", option.description).member("placeholder", option.standard);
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

void writeType(JsonWriter &json, const IntegrationType &type, bool canMail)
{
    json.beginObject().member("type", type.type).member("name", type.name).member("heading", std::string(type.name) + " settings");
    writeUserText(json, "description", type.description).member("info", "");
    if (type.isMail() && !canMail)
        writeWarnings(json, {userText("integrations.smtpNotConfigured", u"no e-mail can be sent: set up [smtp] in the configuration"_s)});
    json.member("deliverable", type.isDeliverable()).member("mayRepeat", type.mayRepeat);
    writeArray(json, "options", type.options, writeTypeOption);
    json.endObject();
}

} // namespace

void NotificationsRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read"), write = Access::to("alert.provisioning:write");
    const std::string points(contactPointsPath), policies(policiesPath), muteTimings(muteTimingsPath), templates(templatesPath);
    const Effect changesPoint = Effect::writes({"contact-point", "uid", points});
    const Effect changesPolicies = Effect::writes({"policies", {}, policies});
    const Effect changesTiming = Effect::writes({"mute-timing", "name", muteTimings + "/:name"});
    const Effect changesTemplate = Effect::writes({"template", "name", templates + "/:name"});
    router.add(
        {Method::Get, "/api/alert-notifiers", Access::to("alert.notifications:read"), 1_KiB, handler(this, &NotificationsRoutes::types)});
    router.add({Method::Get, points, read, 1_KiB, handler(this, &NotificationsRoutes::listContactPoints)});
    router.add({Method::Post, points, write, changesPoint, 256_KiB, handler(this, &NotificationsRoutes::addContactPoint)});
    router.add({Method::Put, points + "/:uid", write, changesPoint, 256_KiB, handler(this, &NotificationsRoutes::replaceContactPoint)});
    router.add({Method::Delete, points + "/:uid", write, changesPoint, 1_KiB, handler(this, &NotificationsRoutes::removeContactPoint)});
    router.add({Method::Get, policies, read, 1_KiB, handler(this, &NotificationsRoutes::getPolicies)});
    router.add({Method::Put, policies, write, changesPolicies, 1_MiB, handler(this, &NotificationsRoutes::setPolicies)});
    router.add({Method::Delete, policies, write, changesPolicies.worded(userText("auditAction.reset", u"{actor} reset {object}"_s)), 1_KiB,
                handler(this, &NotificationsRoutes::resetPolicies)});
    router.add({Method::Get, muteTimings, read, 1_KiB, handler(this, &NotificationsRoutes::listMuteTimings)});
    router.add({Method::Post, muteTimings, write, changesTiming, 256_KiB, handler(this, &NotificationsRoutes::addMuteTiming)});
    router.add({Method::Get, muteTimings + "/:name", read, 1_KiB, handler(this, &NotificationsRoutes::getMuteTiming)});
    router.add(
        {Method::Put, muteTimings + "/:name", write, changesTiming, 256_KiB, handler(this, &NotificationsRoutes::replaceMuteTiming)});
    router.add(
        {Method::Delete, muteTimings + "/:name", write, changesTiming, 1_KiB, handler(this, &NotificationsRoutes::removeMuteTiming)});
    router.add({Method::Get, templates, read, 1_KiB, handler(this, &NotificationsRoutes::listTemplates)});
    router.add({Method::Get, templates + "/:name", read, 1_KiB, handler(this, &NotificationsRoutes::getTemplate)});
    router.add({Method::Put, templates + "/:name", write, changesTemplate, 1_MiB, handler(this, &NotificationsRoutes::setTemplate)});
    router.add({Method::Delete, templates + "/:name", write, changesTemplate, 1_KiB, handler(this, &NotificationsRoutes::removeTemplate)});
}

Result<Response> NotificationsRoutes::types(const Request &, const Principal &)
{
    return listResponse(integrationTypes(), [this](JsonWriter &json, const IntegrationType &type) { writeType(json, type, m_canMail); });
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
    const auto sent = TRY(readContactPoint(request));
    const QString uid = TRY(m_notifications.addIntegration(caller, sent.name, sent.draft, changeSourceOf(request)));
    return m_notifications.document(caller.orgId).map([&](NotificationDocument document) {
        const StoredIntegration *created = document.integration(uid).second;
        const StoredIntegration &shown = created ? *created : sent.draft.integration;
        return Response::json(jsonBody([&](JsonWriter &json) { writeContactPoint(json, sent.name, shown, integrationWarnings(shown)); }),
                              202);
    });
}

Result<Response> NotificationsRoutes::replaceContactPoint(const Request &request, const Principal &caller)
{
    auto sent = TRY(readContactPoint(request));
    sent.draft.integration.uid = request.param("uid");
    TRY(m_notifications.replaceIntegration(caller, sent.name, sent.draft, changeSourceOf(request)));
    return Response::json(messageWithWarnings("contactpoint updated", integrationWarnings(sent.draft)), 202);
}

Result<Response> NotificationsRoutes::removeContactPoint(const Request &request, const Principal &caller)
{
    TRY(m_notifications.removeIntegration(caller, request.param("uid"), changeSourceOf(request)));
    return Response::json(R"({"message":"contactpoint deleted"})", 202);
}

Result<Response> NotificationsRoutes::getPolicies(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) { return policiesResponse(document, 200); });
}

Result<Response> NotificationsRoutes::setPolicies(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const NotificationPolicy policies = TRY(readPolicy(body.root()));
    TRY(m_notifications.setPolicies(caller, policies, changeSourceOf(request)));
    return Response::json(messageWithWarnings("policies updated", policyWarnings(policies)), 202);
}

Result<Response> NotificationsRoutes::resetPolicies(const Request &request, const Principal &caller)
{
    TRY(m_notifications.resetPolicies(caller, changeSourceOf(request)));
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) { return policiesResponse(document, 202); });
}

Result<Response> NotificationsRoutes::listMuteTimings(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) {
        return listResponse(document.muteTimings, writeVersionedMuteTiming);
    });
}

Result<Response> NotificationsRoutes::getMuteTiming(const Request &request, const Principal &caller)
{
    const NotificationDocument document = TRY(m_notifications.document(caller.orgId));
    return namedResponse(document.muteTimings, request.param("name"), writeVersionedMuteTiming);
}

Result<Response> NotificationsRoutes::addMuteTiming(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const auto muteTiming = TRY(readMuteTiming(body.root()));
    TRY(m_notifications.setMuteTiming(caller, muteTiming, Presence::New, changeSourceOf(request)));
    const NotificationDocument document = TRY(m_notifications.document(caller.orgId));
    return namedResponse(document.muteTimings, muteTiming.name, writeVersionedMuteTiming, 201);
}

Result<Response> NotificationsRoutes::replaceMuteTiming(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    auto muteTiming = TRY(readMuteTiming(body.root()));
    muteTiming.name = request.param("name");
    TRY(checkMuteTimingVersion(request, m_notifications.document(caller.orgId)));
    TRY(m_notifications.setMuteTiming(caller, muteTiming, Presence::Known, changeSourceOf(request)));
    const NotificationDocument document = TRY(m_notifications.document(caller.orgId));
    return namedResponse(document.muteTimings, muteTiming.name, writeVersionedMuteTiming, 202);
}

Result<Response> NotificationsRoutes::removeMuteTiming(const Request &request, const Principal &caller)
{
    TRY(checkMuteTimingVersion(request, m_notifications.document(caller.orgId)));
    return m_notifications.removeMuteTiming(caller, request.param("name"), changeSourceOf(request)).map([] { return Response::empty(); });
}

Result<Response> NotificationsRoutes::listTemplates(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) {
        return listResponse(document.templates, writeTemplate);
    });
}

Result<Response> NotificationsRoutes::getTemplate(const Request &request, const Principal &caller)
{
    const NotificationDocument document = TRY(m_notifications.document(caller.orgId));
    return namedResponse(document.templates, request.param("name"), writeTemplate);
}

Result<Response> NotificationsRoutes::setTemplate(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    NotificationTemplate sent{request.param("name"), body.requiredText("template").toStdString(), {}};
    if (const auto readable = checkTemplate({}, body.value("template").string()); !readable)
        body.note("template", readable.error().detail);
    sent.text = withDefinition(sent.name, sent.text);
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("routing.invalidObject", u"invalid object specification: %1"_s, body.problem()));
    TRY(checkTemplateVersion(request, m_notifications.document(caller.orgId)));
    TRY(m_notifications.setTemplate(caller, sent, changeSourceOf(request)));
    const NotificationDocument stored = TRY(m_notifications.document(caller.orgId));
    return namedResponse(stored.templates, sent.name, writeTemplate, 202);
}

Result<Response> NotificationsRoutes::removeTemplate(const Request &request, const Principal &caller)
{
    TRY(checkTemplateVersion(request, m_notifications.document(caller.orgId)));
    return m_notifications.removeTemplate(caller, request.param("name"), changeSourceOf(request)).map([] { return Response::empty(); });
}

} // namespace mdash
