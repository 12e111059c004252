#include "features/alerting/files/exportroutes.h"

#include "base/duration.h"
#include "features/alerting/files/yamltext.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/policyjson.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Dollar signs doubled, since files name environment variables by them.
std::string escapedDollars(std::string json)
{
    for (std::size_t place = json.find('$'); place != std::string::npos; place = json.find('$', place + 2))
        json.insert(place, 1, '$');
    return json;
}

/// Without what a file says elsewhere or not at all.
void writeFileRule(JsonWriter &json, const AlertRule &rule)
{
    static const std::set<std::string_view> left{"id", "orgID", "folderUID", "ruleGroup", "updated", "provenance"};
    static const std::set<std::string_view> verbatim{"annotations", "labels", "data"};
    const auto document = JsonDocument::parse(jsonBody([&](JsonWriter &whole) { writeProvisionedRule(whole, rule); }));
    json.beginObject();
    for (const JsonMember &each : document ? document->root().members() : std::vector<JsonMember>()) {
        if (!left.contains(each.key))
            json.rawMember(each.key, verbatim.contains(each.key) ? each.value.json() : escapedDollars(each.value.json()));
    }
    json.endObject();
}

/// `{"apiVersion":1, member: …}` in the form that the request asks for: by `format`, else by the first type it accepts, else as YAML.
template<class Write>
Result<Response> exported(const Request &request, std::string_view member, Write write)
{
    const QString format =
        request.query("format").value_or(request.header("accept").starts_with("application/json") ? u"json"_s : u"yaml"_s);
    if (format != "json"_L1 && format != "yaml"_L1)
        return fail(ErrorCode::InvalidInput, u"format: expected json or yaml, got \"%1\""_s.arg(format));
    const std::string json = jsonBody([&](JsonWriter &writer) {
        writer.beginObject().member("apiVersion", 1).key(member).beginArray();
        write(writer);
        writer.endArray().endObject();
    });
    Response response = Response::json(json);
    if (format == "yaml"_L1) {
        const auto document = JsonDocument::parse(json);
        if (!document)
            return tl::unexpected(document.error());
        response = Response::text(yamlText(document->root()));
        response.contentType = "application/yaml";
    }
    if (request.queryBoolean("download"))
        response.header("Content-Disposition", "attachment; filename=\"export." + format.toStdString() + '"');
    return response;
}

} // namespace

void ExportRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read");
    const std::string base = "/api/v1/provisioning";
    router.add({Method::Get, base + "/alert-rules/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/alert-rules/:uid/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/folder/:folderUid/rule-groups/:group/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/contact-points/export", read, 1_KiB, handler(this, &ExportRoutes::contactPoints)});
    router.add({Method::Get, base + "/policies/export", read, 1_KiB, handler(this, &ExportRoutes::policies)});
    router.add({Method::Get, base + "/mute-timings/export", read, 1_KiB, handler(this, &ExportRoutes::muteTimings)});
}

Result<Response> ExportRoutes::rules(const Request &request, const Principal &caller)
{
    const QString uid = request.param("uid");
    QStringList folders;
    for (const QString &each : request.queryAll("folderUid"))
        folders += each.split(u',', Qt::SkipEmptyParts);
    auto groups = m_groups.list(caller, {.folderUid = request.param("folderUid"), .group = request.param("group")});
    if (!groups)
        return tl::unexpected(groups.error());
    for (AlertRuleGroup &group : *groups)
        std::erase_if(group.rules, [&](const AlertRule &rule) { return !uid.isEmpty() && rule.uid != uid; });
    std::erase_if(*groups, [&](const AlertRuleGroup &each) {
        return each.rules.empty() || (!folders.isEmpty() && !folders.contains(each.folderUid));
    });
    if (groups->empty() && (!uid.isEmpty() || !request.param("group").isEmpty()))
        return fail(ErrorCode::NotFound, u"there is no such alert rule"_s);
    return exported(request, "groups", [&](JsonWriter &json) {
        for (const AlertRuleGroup &group : *groups) {
            json.beginObject().member("orgId", caller.orgId.value).member("name", group.name).member("folder", group.folderTitle);
            json.member("interval", formatDuration(group.interval)).key("rules").beginArray();
            for (const AlertRule &rule : group.rules)
                writeFileRule(json, rule);
            json.endArray().endObject();
        }
    });
}

Result<Response> ExportRoutes::contactPoints(const Request &request, const Principal &caller)
{
    const QString wanted = request.query("name").value_or(QString());
    return m_notifications.document(caller.orgId).and_then([&](const NotificationDocument &document) {
        return exported(request, "contactPoints", [&](JsonWriter &json) {
            for (const StoredContactPoint &point : document.contactPoints) {
                if (!wanted.isEmpty() && point.name != wanted)
                    continue;
                json.beginObject().member("orgId", caller.orgId.value).member("name", point.name).key("receivers").beginArray();
                for (const StoredIntegration &each : point.integrations) {
                    json.beginObject()
                        .member("uid", each.uid)
                        .member("type", each.type)
                        .rawMember("settings", escapedDollars(redactedSettings(each)));
                    json.member("disableResolveMessage", !each.tellsResolved).endObject();
                }
                json.endArray().endObject();
            }
        });
    });
}

Result<Response> ExportRoutes::policies(const Request &request, const Principal &caller)
{
    return m_notifications.document(caller.orgId).and_then([&](const NotificationDocument &document) {
        return exported(request, "policies", [&](JsonWriter &json) {
            const std::string policies = jsonBody([&](JsonWriter &tree) { writePolicy(tree, document.policies); });
            json.raw(withMembersOfObject(escapedDollars(policies), {{"orgId", std::to_string(caller.orgId.value)}}));
        });
    });
}

Result<Response> ExportRoutes::muteTimings(const Request &request, const Principal &caller)
{
    return m_notifications.document(caller.orgId).and_then([&](const NotificationDocument &document) {
        return exported(request, "muteTimes", [&](JsonWriter &json) {
            for (const MuteTiming &timing : document.muteTimings)
                json.beginObject()
                    .member("orgId", caller.orgId.value)
                    .member("name", timing.name)
                    .rawMember("time_intervals", timing.intervals)
                    .endObject();
        });
    });
}

} // namespace mdash
