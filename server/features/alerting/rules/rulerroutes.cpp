#include "features/alerting/rules/rulerroutes.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/templates/templateprint.h"
#include "platform/http/largebody.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int acceptedStatus = 202; // clients of this API expect it for reads too

/// `{folder name: [group]}`. Folders with the same name share an entry.
Result<Response> groupsByFolder(AlertGroupsService &groups, const Principal &caller, const AlertRulesStore::Filter &filter,
                                int status = 200)
{
    constexpr std::size_t manyRules = 5'000;
    std::map<QString, LargeBody> folders; // by title
    std::size_t rules = 0;
    TRY(groups.forEach(caller, filter, [&](const AlertRuleGroup &group) {
        const auto [folder, isNew] = folders.try_emplace(group.folderTitle);
        JsonWriter json(folder->second.text += isNew ? "" : ",");
        writeRulerGroup(json, group);
        rules += group.rules.size();
        if (rules > manyRules)
            folder->second.compact(0);
    }));
    LargeBody body;
    const char *separator = "{";
    for (auto &[title, folder] : folders) {
        body.text += std::exchange(separator, "],") + jsonOf(title) + ":[";
        body.append(std::move(folder));
    }
    body.text += folders.empty() ? "{}" : "]}";
    return body.takeResponse(status);
}

void writeUids(JsonWriter &json, std::string_view name, const QStringList &uids)
{
    if (uids.isEmpty())
        return;
    json.key(name).beginArray();
    for (const QString &uid : uids)
        json.value(uid);
    json.endArray();
}

Response changeResponse(const AlertGroupChange &change)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
                              json.beginObject().member("message", change.isEmpty() ? "no changes detected in the rule group"
                                                                                    : "rule group updated successfully");
                              writeUids(json, "created", change.created);
                              writeUids(json, "updated", change.updated);
                              writeUids(json, "deleted", change.deleted);
                              json.endObject();
                          }),
                          acceptedStatus);
}

} // namespace

void RulerRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.rules:read"), write = Access::to("alert.rules:write");
    const std::string rules = "/api/ruler/grafana/api/v1/rules";
    const Effect changes = Effect::command("rule-group", "folder");
    router.add(inBulk({Method::Get, rules, read, 1_KiB, handler(this, &RulerRoutes::list)}));
    router.add(inBulk({Method::Get, rules + "/:folder", read, 1_KiB, handler(this, &RulerRoutes::listFolder)}));
    router.add({Method::Get, rules + "/:folder/:group", read, 1_KiB, handler(this, &RulerRoutes::getGroup)});
    router.add({Method::Post, rules + "/:folder", write,
                changes.wideningAccess().worded(userText("auditAction.saved", u"{actor} saved {object}"_s)), 16_MiB,
                handler(this, &RulerRoutes::putGroup)});
    router.add({Method::Delete, rules + "/:folder", write,
                changes.worded(userText("auditAction.deletedAllAlertRules", u"{actor} deleted all alert rules in the folder {related}"_s)),
                1_KiB, handler(this, &RulerRoutes::remove)});
    router.add({Method::Delete, rules + "/:folder/:group", write, changes, 1_KiB, handler(this, &RulerRoutes::remove)});
    router.add({Method::Get, "/api/ruler/grafana/api/v1/rule/:uid", read, 1_KiB, handler(this, &RulerRoutes::getRule)});
}

Result<Response> RulerRoutes::list(const Request &request, const Principal &caller)
{
    const AlertRulesStore::Filter filter{.dashboardUid = request.query("dashboard_uid").value_or(QString()),
                                         .panelId = request.queryInteger("panel_id", 0)};
    if (filter.panelId != 0 && filter.dashboardUid.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"panel_id"_s, userText("alerts.dashboardUidRequired", u"requires dashboard_uid"_s)));
    return groupsByFolder(m_groups, caller, filter);
}

Result<Response> RulerRoutes::listFolder(const Request &request, const Principal &caller)
{
    const RuleFolders::Folder folder = TRY(m_groups.folder(caller, request.param("folder"), Right::View));
    return groupsByFolder(m_groups, caller, {.folderUid = folder.uid}, acceptedStatus);
}

Result<Response> RulerRoutes::getGroup(const Request &request, const Principal &caller)
{
    const RuleFolders::Folder folder = TRY(m_groups.folder(caller, request.param("folder"), Right::View));
    return m_groups.find(caller, folder.uid, request.param("group")).map([](const AlertRuleGroup &group) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeRulerGroup(json, group); }), acceptedStatus);
    });
}

Result<Response> RulerRoutes::putGroup(const Request &request, const Principal &caller)
{
    const auto folder = TRY(m_groups.folder(caller, request.param("folder"), Right::Edit));
    const JsonDocument body = TRY(request.json());
    AlertRuleGroup group = TRY(readRulerGroup(body.root()));
    group.folderUid = folder.uid;
    return m_groups.replace(caller, std::move(group), ChangedBy::User, AlertGroupsService::UnknownUids::Reject).map(changeResponse);
}

Result<Response> RulerRoutes::remove(const Request &request, const Principal &caller)
{
    const QString group = request.param("group");
    const RuleFolders::Folder folder = TRY(m_groups.folder(caller, request.param("folder"), Right::Edit));
    const qint64 rules = TRY(m_groups.remove(caller, folder.uid, group, ChangedBy::User));
    if (rules == 0 && !group.isEmpty())
        return fail(ErrorCode::NotFound, userText("rules.groupNotFound", u"rulegroup not found"_s));
    return Response::json(R"({"message":"rules deleted"})", acceptedStatus);
}

Result<Response> RulerRoutes::getRule(const Request &request, const Principal &caller)
{
    return m_rules.find(caller, request.param("uid")).map([](const AlertRule &rule) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeRulerRule(json, rule); }));
    });
}

} // namespace mdash
