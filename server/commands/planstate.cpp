#include "commands/planstate.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/affectedrouting.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/dashboards/folders/folderrules.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Organisation, kind, key, name, fields, the uid of the folder that decides about access, and the id of a dashboard.
const QString plannedObjectsSql = uR"(
    SELECT org_id, 'data-source', uid, name, json_patch(json_object('name', name, 'type', type, 'access', access, 'url', url,
        'user', user_name, 'database', database_name, 'basicAuth', basic_auth, 'basicAuthUser', basic_auth_user, 'withCredentials', with_credentials,
        'isDefault', is_default, 'jsonData', json_data, 'editable', read_only,
        'correlations', (SELECT group_concat(uid) FROM correlation WHERE source_id = s.id)),
        (SELECT json_group_object('secureJsonData.' || e.name, hex(e.sealed)) FROM data_source_secret e WHERE e.data_source_id = s.id)),
        '', 0 FROM data_source s
    UNION ALL SELECT org_id, 'folder', uid, title, json_object('title', title, 'folder', parent_uid), uid, 0 FROM folder
    UNION ALL SELECT org_id, 'dashboard', uid, title, json_object('title', title, 'folder', folder_uid, 'content', version,
        'provenance', p.provider, 'allowUiUpdates', p.allows_changes, 'isEdited', p.provider IS NOT NULL AND updated_by <> 0), folder_uid, id
        FROM dashboard LEFT JOIN dashboard_provisioning p ON p.dashboard_id = id
    UNION ALL SELECT org_id, 'alert-rule', uid, title, json_patch(json_patch(json_remove(definition, '$.other'), COALESCE(json_extract(definition, '$.other'), '{}')), json_object('title', title, 'folder', folder_uid,
        'group', rule_group, 'position', group_index, 'interval', interval_s, 'isPaused', is_paused, 'provenance', provenance)),
        folder_uid, 0 FROM alert_rule
    UNION ALL SELECT org_id, 'alert-channel', uid, uid, json_object('is_default', is_default, 'frequency', reminder_ms), '', 0
        FROM alert_channel
    UNION ALL SELECT org_id, 'cluster-alerts', '', receiver, json_object('receiver', receiver, 'provenance', provenance), '', 0
        FROM cluster_receiver WHERE receiver <> '')"_s;

QString granteeText(const ObjectGrant &grant)
{
    if (grant.grantee.role != OrgRole::None)
        return u"role "_s + roleName(grant.grantee.role);
    return grant.grantee.teamId.isSet() ? u"team "_s + grant.teamName : u"user "_s + grant.userLogin;
}

Result<std::map<QString, Right>> plannedAccess(WorkerFeatureParts &parts, Database &copy, OrgId orgId, const QString &folderUid,
                                               DashboardId dashboard)
{
    std::map<QString, Right> access;
    const std::vector<FolderId> path = TRY(FoldersStore(copy).path(orgId, folderUid).map(idsOf));
    if (path.empty() && !dashboard.isSet())
        return access;
    const SecuredObject object =
        dashboard.isSet() ? SecuredObject::dashboard(dashboard, path) : SecuredObject::folder(path.back(), {path.begin(), path.end() - 1});
    const auto grants = TRY(parts.get<PermissionsWorker>().service.grantsOn(orgId, object));
    for (const ObjectGrant &grant : grants)
        access[granteeText(grant)] = std::max(access[granteeText(grant)], grant.right);
    return access;
}

void addRoutingObjects(PlanState &state, OrgId orgId, NotificationDocument document)
{
    for (const QString &name : treeNamesIn(document.policies))
        state.objects[{orgId.value, u"policy-tree"_s, name}] = {name, policyText(*findNamedTree(document.policies, name))};
    document.policies = defaultTreeOf(document.policies);
    for (const auto &[id, object] : routingObjectsIn(notificationsText(document))) {
        const bool isTree = id.first == "policies";
        const std::pair<std::string, std::string> more =
            isTree ? std::pair("provenance", jsonOf(document.policiesProvenance)) : std::pair("name", jsonOf(object.name));
        state.objects[{orgId.value, fromUtf8(id.first), id.second}] = {
            object.name, withMembersOfObject(object.json.empty() ? "{}" : object.json, {more})};
    }
    for (const StoredInhibitRule &rule : storedInhibitRules(document))
        state.objects[{orgId.value, u"inhibition-rule"_s, rule.name}] = {fromUtf8(inhibitRuleJson(rule.rule)), rule.json};
}

/// A label whose template has changed gets that template's text, because its value is known only after an evaluation.
Labels labelsAfterEdit(Labels labels, const AlertRule &before, const AlertRule &after)
{
    const auto ownLabelsOf = [](const AlertRule &rule) {
        const std::string name = settingsOf(rule).value_or(RuleSettings()).alertName;
        Labels own = rule.labels;
        own.emplace("alertname", name.empty() ? rule.title.toStdString() : name);
        own.emplace("grafana_folder", rule.folderName().toStdString());
        return own;
    };
    const Labels was = ownLabelsOf(before), is = ownLabelsOf(after);
    std::erase_if(labels, [&](const auto &label) { return was.contains(label.first) && !is.contains(label.first); });
    for (const auto &[name, value] : is) {
        if (!was.contains(name) || was.at(name) != value)
            labels[name] = value;
    }
    return labels;
}

/// A setting may decide who gets a notification, unless it is known to decide only how that looks, or how it is sent.
bool mayAddress(const IntegrationType &type, std::string_view name)
{
    using enum IntegrationOption::Kind;
    static const QRegularExpression harmless(
        u"^(.*(title|text|icon|image|thumb|avatar|author|footer|emoji|sound|priority|password|authorization).*|client(_url)?|color|fallback"
        "|description|details|message|severity|subject|summary|username)$"_s,
        QRegularExpression::CaseInsensitiveOption);
    const IntegrationOption *option = type.option(name);
    if (!option || isDeliverySetting(name) || isProxySetting(name) || fromUtf8(name).contains(harmless))
        return false;
    return std::ranges::count(std::array{Number, Duration, Switch, Choice, LongTemplate, TemplateJson}, option->kind) == 0 ||
           option->isRequired;
}

QString destinationOf(const Integration &integration)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    QStringList parts{integration.uid, fromUtf8(integration.type)};
    const auto settings = JsonDocument::parse(integration.settings);
    for (const JsonMember &member : settings ? settings->root().members() : std::vector<JsonMember>()) {
        if (mayAddress(type, member.key))
            parts.append(fromUtf8(member.value.json()));
    }
    for (const auto &[name, secret] : integration.secrets) {
        if (mayAddress(type, name))
            parts.append(QString::fromUtf8(secret.reveal()));
    }
    return parts.join(QChar::Null);
}

Result<void> addFiringAlerts(PlanState &state, AlertingWorker &alerting, OrgId orgId, const PlanState *earlier)
{
    FiringAlerts firing = TRY(alerting.states.firing(provisioner(orgId)));
    const NotificationConfigPtr config = alerting.configs.find(orgId).value_or(firing.config); // without secrets if their key is lost
    std::vector<Labels> sources; // of inhibition
    for (ActiveAlert &alert : firing.alerts) {
        AlertInstance &instance = alert.instance;
        const auto rule = state.rules.find({orgId, instance.ruleUid});
        if (rule != state.rules.end() && earlier && earlier->rules.contains(rule->first)) {
            instance.labels = labelsAfterEdit(instance.labels, earlier->rules.at(rule->first), rule->second);
            alert.groups = groupsOf(*config, instance.labels, settingsOf(rule->second).value_or(RuleSettings()).routes, instance.ruleUid);
        }
        if (rule != state.rules.end() && rule->second.isPaused)
            alert.groups.clear();
        else
            sources.push_back(withRuleUid(instance.labels, instance.ruleUid));
    }
    const Inhibitors inhibitors(config->inhibitRules, sources);
    for (const ActiveAlert &alert : firing.alerts) {
        const AlertInstance &instance = alert.instance;
        PlanState::Alert &planned = state.alerts[{orgId, instance.ruleUid, instance.labelsHash}] = {instance.labels, {}};
        if (!inhibitors.of(instance).empty())
            continue;
        for (const AlertGroupKey &group : alert.groups) {
            const ContactPoint *point = config->find(group.route->receiver);
            if (!point || mutingInterval(*config, *group.route, firing.now))
                continue;
            for (const Integration &each : point->integrations)
                planned.recipients[destinationOf(each)] = u"%1 (%2 %3)"_s.arg(point->name, fromUtf8(each.type), each.uid);
        }
    }
    return {};
}

QStringList differingFields(const std::string &before, const std::string &after)
{
    std::map<std::string, std::array<std::string, 2>> values;
    for (std::size_t side = 0; const std::string &json : {before, after}) {
        const auto object = JsonDocument::parse(json);
        for (const JsonMember &member : object ? object->root().members() : std::vector<JsonMember>())
            values[std::string(member.key)].at(side) = member.value.json();
        ++side;
    }
    QStringList names;
    for (const auto &[name, sides] : values) {
        if (sides[0] != sides[1] && name != "isEdited")
            names.append(fromUtf8(sides[1].empty() && name.starts_with("secureJsonData.") ? name + " (removed)" : name));
    }
    return names;
}

PlannedObject plannedObjectOf(const PlanState::Key &key, const PlanState::Object &object, const QString &action)
{
    return {std::get<0>(key), std::get<1>(key), std::get<2>(key), object.name, action};
}

std::vector<PlannedObject> plannedChanges(const PlanState &before, const PlanState &after)
{
    std::vector<PlannedObject> changes;
    for (const auto &[key, object] : after.objects) {
        const bool isNew = !before.objects.contains(key);
        PlanState::Object former = isNew ? PlanState::Object() : before.objects.at(key);
        PlannedObject change = plannedObjectOf(key, object, isNew ? u"create"_s : u"change"_s);
        if (!isNew && former.fields != object.fields)
            change.fields = differingFields(former.fields, object.fields);
        for (const auto &[grantee, right] : object.access) {
            if (right > former.access[grantee])
                change.gains.append(grantee + u": "_s + rightName(right));
        }
        if (isNew || !change.fields.isEmpty() || !change.gains.isEmpty())
            changes.push_back(std::move(change));
    }
    for (const auto &[key, object] : before.objects) {
        if (!after.objects.contains(key))
            changes.push_back(plannedObjectOf(key, object, u"delete"_s));
    }
    return changes;
}

std::vector<PlannedAlert> reroutedAlerts(const PlanState &before, const PlanState &after)
{
    std::vector<PlannedAlert> alerts;
    for (const auto &[key, alert] : before.alerts) {
        const auto now = after.alerts.contains(key) ? after.alerts.at(key).recipients : std::map<QString, QString>();
        if (QMap(now).keys() == QMap(alert.recipients).keys())
            continue;
        PlannedAlert &planned = alerts.emplace_back(PlannedAlert{std::get<0>(key).value});
        planned.labels = {alert.labels.begin(), alert.labels.end()};
        planned.before = QMap(alert.recipients).values();
        for (const auto &[destination, text] : now)
            planned.after.append(planned.before.contains(text) && !alert.recipients.contains(destination) ? text + u" at a new address"_s
                                                                                                          : text);
    }
    return alerts;
}

} // namespace

Result<PlanState> PlanState::read(WorkerFeatureParts &parts, Database &copy, const PlanState *earlier)
{
    PlanState state;
    const auto places = TRY(copy.select(plannedObjectsSql, {}, [&](const Row &row) {
        Object &object = state.objects[{row.integer(0), row.text(1), row.text(2)}] = {row.text(3), row.utf8(4)};
        return std::tuple(&object, row.id<OrgId>(0), row.text(5), row.id<DashboardId>(6));
    }));
    for (const auto &[object, orgId, folderUid, dashboard] : places) {
        object->dashboard = dashboard;
        object->access = TRY(plannedAccess(parts, copy, orgId, folderUid, dashboard));
    }
    AlertingWorker &alerting = parts.get<AlertingWorker>();
    const auto rules = TRY(alerting.rulesStore.all());
    for (const AlertRule &rule : rules)
        state.rules.emplace(std::pair(rule.orgId, rule.uid), rule);
    const auto organisations = TRY(copy.select(u"SELECT id FROM org"_s, {}, [](const Row &row) { return row.id<OrgId>(0); }));
    for (const OrgId orgId : organisations) {
        const NotificationDocument document = TRY(alerting.configs.document(orgId));
        addRoutingObjects(state, orgId, document);
        TRY(addFiringAlerts(state, alerting, orgId, earlier));
    }
    return state;
}

ProvisioningPlan PlanState::since(const PlanState &before, const std::set<Key> &edited) const
{
    ProvisioningPlan plan{.changes = plannedChanges(before, *this), .alerts = reroutedAlerts(before, *this)};
    for (const auto &[key, object] : before.objects) {
        const bool isDashboard = rawMember(object.fields, "isEdited") == "1";
        if (!isDashboard && !edited.contains(key))
            continue;
        const auto now = objects.find(key);
        const auto versionOf = [&](const Object &one) {
            return isDashboard ? rawMember(one.fields, "content") : std::string_view(one.fields);
        };
        const bool isKept = now != objects.end() && versionOf(now->second) == versionOf(object);
        plan.edits.push_back(plannedObjectOf(key, object, isKept ? u"keep"_s : u"overwrite"_s));
    }
    return plan;
}

} // namespace mdash
