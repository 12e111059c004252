#include "features/alerting/routing/alertmanagerconfigroutes.h"

#include "api/warnings.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/templatewarnings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Our own clients edit the named trees as children of the root.
NamedTrees namedTreesOf(const Request &request)
{
    return request.queryBoolean("namedTrees") ? NamedTrees::Included : NamedTrees::Omitted;
}

NotificationDocument shownFor(const Request &request, NotificationDocument document)
{
    if (namedTreesOf(request) == NamedTrees::Omitted) {
        document.policies = defaultTreeOf(std::move(document.policies));
        document.treeProvenances.clear();
    }
    return document;
}

} // namespace

void AlertmanagerConfigRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.notifications:read"), write = Access::to("alert.notifications:write");
    const std::string config = "/api/alertmanager/grafana/config/api/v1/alerts";
    const Effect changes = Effect::writes({"alerting", {}, config});
    router.add({Method::Get, config, read, 1_KiB, handler(this, &AlertmanagerConfigRoutes::get)});
    router.add({Method::Post, config, write, changes, 4_MiB, handler(this, &AlertmanagerConfigRoutes::replace)});
    router.add({Method::Delete, config, write, changes.worded(userText("auditAction.reset", u"{actor} reset {object}"_s)), 1_KiB,
                handler(this, &AlertmanagerConfigRoutes::reset)});
    const std::string versions = "/api/alertmanager/grafana/config/history";
    router.add({Method::Get, versions, write, 1_KiB, handler(this, &AlertmanagerConfigRoutes::history)}, OnCopy::Never);
    for (const char *path : {"/:id/_activate", "/:id/activate"})
        router.add({Method::Post, versions + path, write,
                    changes.worded(userText("auditAction.restoredEarlierVersion", u"{actor} restored {object} to an earlier version"_s)),
                    1_KiB, handler(this, &AlertmanagerConfigRoutes::activate)});
}

Result<Response> AlertmanagerConfigRoutes::get(const Request &request, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([&](const NotificationDocument &document) {
        return Response::json(
            jsonBody([&](JsonWriter &json) { writeAlertmanagerConfig(json, shownFor(request, document), settingsViewOf(caller)); }));
    });
}

Result<Response> AlertmanagerConfigRoutes::replace(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    AlertmanagerConfig config = TRY(readAlertmanagerConfig(body.root()));
    if (!request.queryBoolean("checkVersion")) // backups are posted back unchanged, with their old version
        config.knownVersion.reset();
    TemplateLibrary templates(templateFilesOf(config.document));
    for (const auto &[name, drafts] : config.contactPoints) {
        for (const IntegrationDraft &draft : drafts)
            config.warnings += integrationWarnings(draft) + templateWarnings(draft.integration, templates);
    }
    TRY(m_notifications.replaceAll(caller, config.document, std::move(config.contactPoints), config.knownVersion, namedTreesOf(request)));
    return Response::json(messageWithWarnings("configuration created", config.warnings), 202);
}

Result<Response> AlertmanagerConfigRoutes::reset(const Request &, const Principal &caller)
{
    return m_notifications.resetAll(caller).map(
        [] { return Response::json(R"({"message":"configuration deleted; the default is applied"})", 202); });
}

Result<Response> AlertmanagerConfigRoutes::history(const Request &request, const Principal &caller)
{
    constexpr qint64 maxVersions = 100;
    const qint64 limit = request.queryInteger("limit", 0);
    auto entries = TRY(m_history.list(caller.orgId, limit > 0 ? std::min(limit, maxVersions) : maxVersions));
    for (ConfigHistoryStore::Entry &each : entries)
        TRY(m_notifications.unseal(caller.orgId, each.document));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const ConfigHistoryStore::Entry &each : entries) {
            json.beginObject().member("id", each.document.version).member("last_applied", formatTimestamp(each.updatedAt));
            writeAlertmanagerMembers(json.member("updatedBy", each.updatedBy), shownFor(request, each.document), settingsViewOf(caller));
            json.endObject();
        }
        json.endArray();
    }));
}

Result<Response> AlertmanagerConfigRoutes::activate(const Request &request, const Principal &caller)
{
    const auto version = TRY(request.idParam("id"));
    auto entries = TRY(m_history.list(caller.orgId, 1, version));
    if (entries.empty() || entries.front().document.version != version)
        return fail(ErrorCode::NotFound, userText("routing.versionNotFound", u"the configuration has no version %1"_s, version));
    TRY(m_notifications.unseal(caller.orgId, entries.front().document));
    const QStringList left = TRY(m_notifications.rollBackTo(caller, entries.front().document, namedTreesOf(request)));
    UserTextList warnings;
    if (!left.isEmpty())
        warnings.append(userText("routing.treesNotRestored", u"these policy trees were not restored, which needs namedTrees=true: %1"_s,
                                 left.join(u", "_s)));
    return Response::json(messageWithWarnings("configuration activated", warnings), 202);
}

} // namespace mdash
