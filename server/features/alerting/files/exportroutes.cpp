#include "features/alerting/files/exportroutes.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/prometheusduration.h"
#include "base/try.h"
#include "features/alerting/files/hcltext.h"
#include "features/alerting/files/yamltext.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/rules/alertruledefinition.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Builds `{"apiVersion":1, section: […], …}` in the requested format: the `format` parameter, else the first accepted type, else YAML.
class ExportedFile
{
public:
    ExportedFile(const Request &request, std::string name, std::string_view section)
        : m_request(request), m_name(std::move(name)),
          m_format(request.query("format").value_or(request.headerList("accept").starts_with("application/json") ? u"json"_s : u"yaml"_s))
    {
        m_json.beginObject().member("apiVersion", 1).key(section).beginArray();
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

    void nextSection(std::string_view section) { m_json.endArray().key(section).beginArray(); }
    /// Adds a comment, unless the format is JSON.
    void omit(const std::string &what) { m_comments += "# Not exported: " + what + '\n'; }

    Result<Response> finish()
    {
        if (m_format != "json"_L1 && m_format != "yaml"_L1 && !isHcl())
            return fail(ErrorCode::InvalidInput, withLabel(u"format"_s, userText("provisioning.invalidExportFormat",
                                                                                 u"expected json, yaml or hcl, got \"%1\""_s, m_format)));
        m_json.endArray().endObject();
        Response response = Response::json(m_text);
        if (m_format != "json"_L1) {
            const auto document = TRY(parseWithRules(m_text));
            response = Response::text((isHcl() ? hclText(document.root()) : yamlText(document.root())) + m_comments);
            response.contentType = isHcl() ? "text/hcl" : "application/yaml";
        }
        if (m_request.queryBoolean("download"))
            response.header("Content-Disposition",
                            "attachment; filename=\"" + m_name + '.' + (isHcl() ? "tf" : m_format.toStdString()) + '"');
        return response;
    }

private:
    const Request &m_request;
    const std::string m_name;
    const QString m_format;
    std::string m_text, m_comments;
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

void writeFilePolicies(ExportedFile &file, OrgId orgId, const NotificationDocument &document)
{
    const auto write = [&](const NotificationPolicy &tree, const QString &name) {
        std::string text = jsonBody([&](JsonWriter &json) { writePolicy(json, tree); });
        if (!name.isEmpty())
            text = withMembersOfObject(text, {{"name", jsonOf(name)}});
        file.json().raw(withMembersOfObject(file.escaped(text), {{"orgId", std::to_string(orgId.value)}}));
    };
    write(defaultTreeOf(document.policies), {});
    for (bool isFirst = true; NotificationPolicy tree : document.policies.routes) {
        const QString name = treeNameOf(tree);
        if (name.isEmpty())
            continue;
        if (std::exchange(isFirst, false))
            file.nextSection("policyTrees");
        tree.matchers.clear();
        write(tree, name);
    }
    std::vector<RawJson> rules; // one without matchers may be unreadable, and is left for the import to judge
    for (const StoredInhibitRule &each : storedInhibitRules(document))
        rules.push_back({file.escaped(each.rule.source.empty() && each.rule.target.empty() ? each.json : inhibitRuleJson(each.rule))});
    if (rules.empty())
        return;
    file.nextSection("inhibitionRules");
    file.json().beginObject().member("orgId", orgId.value).rawMember("rules", jsonOf(rules)).endObject();
}

void writeFileMuteTimings(ExportedFile &file, OrgId orgId, const NotificationDocument &document)
{
    for (const MuteTiming &each : document.muteTimings)
        file.beginNamed(orgId, each.name).rawMember("time_intervals", normalizedTimeIntervals(each.intervals)).endObject();
}

Result<std::string> decryptedFileSettings(NotificationConfigStore &configs, OrgId orgId, const StoredIntegration &integration)
{
    std::string settings = integration.settings;
    for (const auto &[name, encrypted] : integration.secrets) {
        const auto secret = TRY(configs.open(orgId, integration.uid, name, encrypted));
        settings = withSetting(integrationTypeOf(integration.type), settings, name,
                               jsonBody([&](JsonWriter &json) { json.value(secret.reveal().toStdString()); }));
    }
    return settings;
}

/// Also writes the templates. Secrets are redacted if @p secrets is null.
Result<void> writeFileContactPoints(ExportedFile &file, OrgId orgId, const NotificationDocument &document, NotificationConfigStore *secrets)
{
    for (const StoredContactPoint &point : document.contactPoints) {
        if (point.isEmptied && point.integrations.empty())
            file.omit("the integrations of " + point.name.simplified().toStdString() + ", which could not be read. It notifies nobody.");
        JsonWriter &json = file.beginNamed(orgId, point.name).key("receivers").beginArray();
        for (const StoredIntegration &each : point.integrations) {
            const auto settings =
                TRY(secrets ? decryptedFileSettings(*secrets, orgId, each) : redactedSettings(each, SettingsView::Export));
            json.beginObject().member("uid", each.uid).member("type", each.type).rawMember("settings", file.escaped(settings));
            json.member("disableResolveMessage", !each.sendResolved).endObject();
        }
        json.endArray().endObject();
    }
    if (!document.templates.empty())
        file.nextSection("templates");
    for (const NotificationTemplate &each : document.templates)
        file.beginNamed(orgId, each.name).member("template", each.text).endObject();
    return {};
}

/// Writes what provisioning files cannot set. An import applies the timeout, and names the others as missing.
Result<void> writeFileSettings(ExportedFile &file, OrgId orgId, const NotificationDocument &document, ForwardingStore forwarding)
{
    auto add = [&file, isFirst = true](const std::string &key, const std::string &value) mutable {
        if (file.isHcl())
            return file.omit(key + ' ' + jsonOf(value));
        if (isFirst)
            file.nextSection("otherSettings");
        isFirst = false;
        file.json().beginObject().member(key, file.escaped(value)).endObject();
    };
    const JsonDocument others = TRY(JsonDocument::parse(document.otherSettings));
    if (const JsonValue timeout = others.root()["global"]["resolve_timeout"]; timeout.isString())
        add("resolveTimeout", std::string(timeout.string()));
    const auto sources = TRY(forwarding.sources());
    for (const AlertmanagerSource &source : sources) {
        if (source.orgId == orgId && source.receivesAlerts())
            add("externalAlertmanager", source.uid);
    }
    for (const StoredContactPoint &point : document.contactPoints) {
        if (std::ranges::any_of(point.integrations, &StoredIntegration::isShadowed))
            add("inShadowMode", point.name.toStdString());
    }
    return {};
}

} // namespace

void ExportRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read"), readSecrets = Access::to("alert.provisioning.secrets:read");
    const std::string base = "/api/v1/provisioning";
    router.add(inBulk({Method::Get, base + "/alert-rules/export", read, 1_KiB, handler(this, &ExportRoutes::rules)}));
    router.add({Method::Get, base + "/alert-rules/:uid/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/folder/:folderUid/rule-groups/:group/export", read, 1_KiB, handler(this, &ExportRoutes::rules)});
    router.add({Method::Get, base + "/contact-points/export", readSecrets, 1_KiB, handler(this, &ExportRoutes::contactPoints)});
    router.add(inBulk({Method::Get, "/api/alerting/export", readSecrets, 1_KiB, handler(this, &ExportRoutes::everything)}));
    router.add({Method::Get, base + "/policies/export", read, 1_KiB, handler(this, &ExportRoutes::policies)});
    router.add({Method::Get, base + "/mute-timings/export", read, 1_KiB, handler(this, &ExportRoutes::muteTimings)});
    router.add({Method::Get, base + "/mute-timings/:name/export", read, 1_KiB, handler(this, &ExportRoutes::muteTimings)});
    router.add(inBulk({Method::Get, "/api/ruler/grafana/api/v1/export/rules", Access::to("alert.rules:read"), 1_KiB,
                       handler(this, &ExportRoutes::rules)}));
}

Result<Response> ExportRoutes::rules(const Request &request, const Principal &caller)
{
    const QString uid = request.query("ruleUid").value_or(request.param("uid")),
                  name = request.query("group").value_or(request.param("group"));
    QStringList folders;
    for (const QString &each : request.queryAll("folderUid"))
        folders += each.split(u',', Qt::SkipEmptyParts);
    ExportedFile file(request, "alert-rules", "groups");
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
    const NotificationDocument document = TRY(m_configs.document(caller.orgId));
    ExportedFile file(request, "policies", "policies");
    writeFilePolicies(file, caller.orgId, document);
    return file.finish();
}

Result<Response> ExportRoutes::muteTimings(const Request &request, const Principal &caller)
{
    const QString wanted = request.param("name");
    NotificationDocument document = TRY(m_configs.document(caller.orgId));
    std::erase_if(document.muteTimings, [&](const MuteTiming &each) { return !wanted.isEmpty() && each.name != wanted; });
    if (!wanted.isEmpty() && document.muteTimings.empty())
        return fail(ErrorCode::NotFound, userText("provisioning.muteTimingNotFound", u"there is no mute timing \"%1\""_s, wanted));
    ExportedFile file(request, "mute-timings", "muteTimes");
    writeFileMuteTimings(file, caller.orgId, document);
    return file.finish();
}

Result<Response> ExportRoutes::contactPoints(const Request &request, const Principal &caller)
{
    const QString wanted = request.query("name").value_or(QString());
    NotificationDocument document = TRY(m_configs.document(caller.orgId));
    ExportedFile file(request, "contact-points", "contactPoints");
    std::erase_if(document.contactPoints, [&](const StoredContactPoint &each) { return !wanted.isEmpty() && each.name != wanted; });
    if (!wanted.isEmpty() && !document.templates.empty()) { // or the files of two contact points would both define them
        file.omit("the templates. The export of all contact points has them.");
        document.templates.clear();
    }
    TRY(writeFileContactPoints(file, caller.orgId, document, request.queryBoolean("decrypt") ? &m_configs : nullptr));
    return file.finish();
}

Result<Response> ExportRoutes::everything(const Request &request, const Principal &caller)
{
    const NotificationDocument document = TRY(m_configs.document(caller.orgId));
    ExportedFile file(request, "alerting", "contactPoints");
    TRY(writeFileContactPoints(file, caller.orgId, document, request.queryBoolean("decrypt") ? &m_configs : nullptr));
    file.nextSection("muteTimes");
    writeFileMuteTimings(file, caller.orgId, document);
    file.nextSection("policies");
    writeFilePolicies(file, caller.orgId, document);
    TRY(writeFileSettings(file, caller.orgId, document, ForwardingStore(m_database)));
    file.nextSection("groups");
    Result<void> written;
    TRY(m_groups.forEach(caller, {}, [&](const AlertRuleGroup &group) {
        written = written.and_then([&] { return writeFileGroup(file, caller.orgId, group, m_groups); });
    }));
    return written.and_then([&] { return file.finish(); });
}

} // namespace mdash
