#include "features/alerting/files/exportroutes.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/prometheusduration.h"
#include "base/try.h"
#include "features/alerting/files/hcltext.h"
#include "features/alerting/files/yamltext.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/rules/alertruledefinition.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Builds `{"apiVersion":1, member: […]}` in the requested format: the `format` parameter, else the first accepted type, else YAML.
class ExportedFile
{
public:
    ExportedFile(const Request &request, std::string_view member)
        : m_request(request),
          m_format(request.query("format").value_or(request.headerList("accept").starts_with("application/json") ? u"json"_s : u"yaml"_s))
    {
        m_json.beginObject().member("apiVersion", 1).key(member).beginArray();
    }

    [[nodiscard]] bool isHcl() const { return m_format == "hcl"_L1; }
    JsonWriter &json() { return m_json; }
    /// Doubles dollar signs, because provisioning files use them for environment variables.
    [[nodiscard]] std::string escaped(const std::string &text) const
    {
        return isHcl() ? text : QByteArray::fromStdString(text).replace('$', "$$").toStdString();
    }
    JsonWriter &beginNamed(OrgId orgId, const QString &name)
    {
        return m_json.beginObject().member("orgId", orgId.value).member("name", escaped(name.toStdString()));
    }

    /// @p omitted names what this kind of file cannot hold. JSON has no comment to say so.
    Result<Response> finish(const std::string &omitted = {})
    {
        if (m_format != "json"_L1 && m_format != "yaml"_L1 && !isHcl())
            return fail(ErrorCode::InvalidInput, withLabel(u"format"_s, userText("provisioning.invalidExportFormat",
                                                                                 u"expected json, yaml or hcl, got \"%1\""_s, m_format)));
        m_json.endArray().endObject();
        Response response = Response::json(m_text);
        if (m_format != "json"_L1) {
            const auto document = TRY(parseWithRules(m_text));
            response = Response::text((isHcl() ? hclText(document.root()) : yamlText(document.root())) +
                                      (omitted.empty() ? "" : "# Not exported: " + omitted + '\n'));
            response.contentType = isHcl() ? "text/hcl" : "application/yaml";
        }
        if (m_request.queryBoolean("download"))
            response.header("Content-Disposition", "attachment; filename=\"export." + (isHcl() ? "tf" : m_format.toStdString()) + '"');
        return response;
    }

private:
    const Request &m_request;
    const QString m_format;
    std::string m_text;
    JsonWriter m_json{m_text};
};

/// Omits the fields that a file has elsewhere or not at all.
void writeFileRule(ExportedFile &file, AlertRule rule)
{
    static const std::set<std::string_view> left{"id", "orgID", "folderUID", "ruleGroup", "updated", "provenance", missingEvalsCamelField};
    static const std::set<std::string_view> verbatim{"annotations", "labels", "data"};
    for (auto &[name, text] : rule.labels)
        text = file.escaped(text);
    const auto document = parseWithRules(jsonBody([&](JsonWriter &whole) { writeProvisionedRule(whole, rule); }));
    JsonWriter &json = file.json().beginObject();
    for (const JsonMember &each : document ? document->root().members() : std::vector<JsonMember>()) {
        if (!left.contains(each.key))
            json.rawMember(each.key, verbatim.contains(each.key) ? each.value.json() : file.escaped(each.value.json()));
        if (each.key == "keep_firing_for" && !file.isHcl()) // the spelling in Grafana's files
            json.rawMember("keepFiringFor", each.value.json());
    }
    if (!rule.dashboardUid.isEmpty() && rule.panelId > 0 && !file.isHcl())
        json.member("dashboardUid", rule.dashboardUid).member("panelId", rule.panelId);
    json.endObject();
}

/// Writes `folder`, and also `folderUid` if the path alone would select another folder with the same title.
Result<void> writeFileFolder(ExportedFile &file, const AlertRule &rule, AlertGroupsService &groups)
{
    const bool hasPath = !rule.folderPath.isEmpty();
    const QString name = hasPath ? joinFolderPath(rule.folderPath) : rule.folderTitle;
    file.json().member("folder", file.escaped(name.toStdString()));
    if (!hasPath)
        return {};
    return groups.placeOf(rule.orgId, name).map([&](const FolderPlace &place) {
        if (place.uid != rule.folderUid)
            file.json().member("folderUid", rule.folderUid);
    });
}

Result<void> writeFileGroup(ExportedFile &file, OrgId orgId, const AlertRuleGroup &group, AlertGroupsService &groups)
{
    JsonWriter &json = file.beginNamed(orgId, group.name);
    if (file.isHcl())
        json.member("folderUid", group.folderUid).member("intervalSeconds", qint64{group.interval.count()});
    else if (const auto named = writeFileFolder(file, group.rules.front(), groups); named)
        json.member("interval", formatPrometheusDuration(group.interval));
    else
        return named;
    json.key("rules").beginArray();
    for (const AlertRule &rule : group.rules)
        writeFileRule(file, rule);
    json.endArray().endObject();
    return {};
}

} // namespace

void ExportRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read");
    const std::string base = "/api/v1/provisioning";
    router.add({Method::Get, base + "/alert-rules/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/alert-rules/:uid/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/folder/:folderUid/rule-groups/:group/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/policies/export", read, 1_KiB, handler(this, &ExportRoutes::policies)});
    router.add({Method::Get, base + "/mute-timings/export", read, 1_KiB, handler(this, &ExportRoutes::muteTimings)});
    router.add({Method::Get, base + "/mute-timings/:name/export", read, 1_KiB, handler(this, &ExportRoutes::muteTimings)});
    router.add({Method::Get, "/api/ruler/grafana/api/v1/export/rules", Access::to("alert.rules:read"), 1_KiB,
                handler(this, &ExportRoutes::rules)});
}

Result<Response> ExportRoutes::rules(const Request &request, const Principal &caller)
{
    const QString uid = request.query("ruleUid").value_or(request.param("uid")),
                  name = request.query("group").value_or(request.param("group"));
    QStringList folders;
    for (const QString &each : request.queryAll("folderUid"))
        folders += each.split(u',', Qt::SkipEmptyParts);
    ExportedFile file(request, "groups");
    Result<void> written;
    bool isEmpty = true;
    TRY(m_groups.forEach(caller, {.folderUid = request.param("folderUid"), .group = name, .uid = uid}, [&](const AlertRuleGroup &group) {
        if (!written || (!folders.isEmpty() && !folders.contains(group.folderUid)))
            return;
        written = writeFileGroup(file, caller.orgId, group, m_groups);
        isEmpty = false;
    }));
    TRY(std::move(written));
    if (isEmpty && (!uid.isEmpty() || !name.isEmpty()))
        return fail(ErrorCode::NotFound, userText("provisioning.ruleNotFound", u"alert rule not found"_s));
    return file.finish();
}

Result<Response> ExportRoutes::policies(const Request &request, const Principal &caller)
{
    const NotificationDocument document = TRY(m_notifications.document(caller.orgId));
    ExportedFile file(request, "policies");
    const auto write = [&](const NotificationPolicy &tree, const QString &name) {
        std::string text = jsonBody([&](JsonWriter &json) { writePolicy(json, tree); });
        if (!name.isEmpty())
            text = withMembersOfObject(text, {{"name", jsonOf(name)}});
        file.json().raw(withMembersOfObject(file.escaped(text), {{"orgId", std::to_string(caller.orgId.value)}}));
    };
    write(defaultTreeOf(document.policies), {});
    for (bool isFirst = true; NotificationPolicy tree : document.policies.routes) {
        const QString name = treeNameOf(tree);
        if (name.isEmpty())
            continue;
        if (std::exchange(isFirst, false))
            file.json().endArray().key("policyTrees").beginArray();
        tree.matchers.clear();
        write(tree, name);
    }
    const auto others = JsonDocument::parse(document.otherSettings);
    const bool inhibits = others && !others->root()["inhibit_rules"].elements().empty();
    return file.finish(inhibits ? "the inhibition rules. Copy them with the resource API." : "");
}

Result<Response> ExportRoutes::muteTimings(const Request &request, const Principal &caller)
{
    const QString wanted = request.param("name");
    const NotificationDocument document = TRY(m_notifications.document(caller.orgId));
    if (!wanted.isEmpty() && std::ranges::count(document.muteTimings, wanted, &MuteTiming::name) == 0)
        return fail(ErrorCode::NotFound, userText("provisioning.muteTimingNotFound", u"there is no mute timing \"%1\""_s, wanted));
    ExportedFile file(request, "muteTimes");
    for (const MuteTiming &muteTiming : document.muteTimings) {
        if (wanted.isEmpty() || muteTiming.name == wanted)
            file.beginNamed(caller.orgId, muteTiming.name)
                .rawMember("time_intervals", normalizedTimeIntervals(muteTiming.intervals))
                .endObject();
    }
    return file.finish();
}

void ContactPointExportRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/v1/provisioning/contact-points/export", Access::to("alert.provisioning.secrets:read"), 1_KiB,
                handler(this, &ContactPointExportRoutes::contactPoints)});
}

Result<std::string> ContactPointExportRoutes::decryptedSettings(OrgId orgId, const StoredIntegration &integration)
{
    std::string settings = integration.settings;
    for (const auto &[name, encrypted] : integration.secrets) {
        const auto secret = TRY(m_configs.open(orgId, integration.uid, name, encrypted));
        settings = withSetting(integrationTypeOf(integration.type), settings, name,
                               jsonBody([&](JsonWriter &json) { json.value(secret.reveal().toStdString()); }));
    }
    return settings;
}

Result<Response> ContactPointExportRoutes::contactPoints(const Request &request, const Principal &caller)
{
    const QString wanted = request.query("name").value_or(QString());
    const auto document = TRY(m_configs.document(caller.orgId));
    ExportedFile file(request, "contactPoints");
    std::string omitted = document.templates.empty() ? "" : "the templates. Copy them with /api/v1/provisioning/templates.";
    for (const StoredContactPoint &point : document.contactPoints) {
        if (!wanted.isEmpty() && point.name != wanted)
            continue;
        if (point.isEmptied && point.integrations.empty()) {
            omitted += (omitted.empty() ? "" : "\n# Not exported: ") + std::string("the integrations of ") +
                       point.name.simplified().toStdString() + ", which could not be read. It notifies nobody.";
        }
        JsonWriter &json = file.beginNamed(caller.orgId, point.name).key("receivers").beginArray();
        for (const StoredIntegration &each : point.integrations) {
            const auto settings =
                TRY(request.queryBoolean("decrypt") ? decryptedSettings(caller.orgId, each) : redactedSettings(each, SettingsView::Export));
            json.beginObject().member("uid", each.uid).member("type", each.type).rawMember("settings", file.escaped(settings));
            json.member("disableResolveMessage", !each.sendResolved).endObject();
        }
        json.endArray().endObject();
    }
    return file.finish(omitted);
}

} // namespace mdash
