#include "features/alerting/rules/provisionedrulesroutes.h"

#include "base/try.h"
#include "platform/http/largebody.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Response ruleResponse(const AlertRule &rule, int status = 200)
{
    return Response::json(jsonBody([&](JsonWriter &json) { writeProvisionedRule(json, rule); }), status);
}

Response groupResponse(const AlertRuleGroup &group)
{
    return Response::json(jsonBody([&](JsonWriter &json) { writeProvisionedGroup(json, group); }));
}

/// Responses have both spellings of `missingSeriesEvalsToResolve`. A client that edits one sends both back, and the edited one wins.
AlertRule withEditedFormat(AlertRule rule, const JsonValue &sent, AlertRulesService &rules, const Principal &caller)
{
    const JsonValue snake = sent[missingEvalsField], camel = sent[missingEvalsCamelField];
    if (!snake.isNumber() || !camel.isNumber() || snake.json() == camel.json())
        return rule;
    if (const auto stored = rules.find(caller, rule.uid); stored && rawMember(stored->otherSettings, missingEvalsField) == camel.json())
        rule.otherSettings = withMembersOfObject(rule.otherSettings, {{std::string(missingEvalsField), snake.json()}});
    return rule;
}

Result<AlertRuleGroup> readGroup(const Request &request, AlertRulesService &service, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root(), {}, BodyReader::Types::Converted);
    AlertRuleGroup group;
    group.folderUid = request.param("folderUid");
    group.name = request.param("group");
    group.interval = std::chrono::seconds(body.optionalInteger("interval").value_or(60));
    const auto rules = body.elements("rules");
    TRY(body.done());
    for (std::size_t i = 0; i < rules.size(); ++i) {
        auto rule = TRY(readProvisionedRule(rules[i], u"rules[%1]"_s.arg(i)));
        group.rules.push_back(withEditedFormat(std::move(rule), rules[i], service, caller));
    }
    return group;
}

} // namespace

void ProvisionedRulesRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.provisioning:read"), write = Access::to("alert.provisioning:write");
    const std::string rules = "/api/v1/provisioning/alert-rules", group = "/api/v1/provisioning/folder/:folderUid/rule-groups/:group";
    const Effect changesRule = Effect::writes({"alert-rule", "uid", rules + "/:uid"});
    const Effect changesGroup = Effect::writes({"rule-group", "folderUid", group});
    router.add(inBulk({Method::Get, rules, read, 1_KiB, handler(this, &ProvisionedRulesRoutes::list)}));
    router.add({Method::Post, rules, write, changesRule, 2_MiB, handler(this, &ProvisionedRulesRoutes::create), WithoutDatabase::Fails,
                "alert_rule"});
    router.add({Method::Get, rules + "/:uid", read, 1_KiB, handler(this, &ProvisionedRulesRoutes::get)});
    router.add({Method::Put, rules + "/:uid", write, changesRule.wideningAccess(), 2_MiB, handler(this, &ProvisionedRulesRoutes::update)});
    router.add({Method::Delete, rules + "/:uid", write, changesRule, 1_KiB, handler(this, &ProvisionedRulesRoutes::remove)});
    router.add({Method::Get, group, read, 1_KiB, handler(this, &ProvisionedRulesRoutes::getGroup)});
    router.add({Method::Put, group, write, changesGroup.wideningAccess().worded(userText("auditAction.saved", u"{actor} saved {object}"_s)),
                16_MiB, handler(this, &ProvisionedRulesRoutes::replaceGroup)});
    router.add({Method::Delete, group, write, changesGroup, 1_KiB, handler(this, &ProvisionedRulesRoutes::removeGroup)});
}

Result<Response> ProvisionedRulesRoutes::list(const Request &, const Principal &caller)
{
    LargeBody body;
    JsonWriter json(body.text);
    json.beginArray();
    TRY(m_rules.forEachPage(caller, {}, [&](const std::vector<AlertRule> &rules) {
        for (const AlertRule &rule : rules)
            writeProvisionedRule(json, rule);
        body.compact();
        return Result<void>();
    }));
    json.endArray();
    return body.takeResponse();
}

Result<Response> ProvisionedRulesRoutes::get(const Request &request, const Principal &caller)
{
    return m_rules.find(caller, request.param("uid")).map([](const AlertRule &rule) { return ruleResponse(rule); });
}

Result<Response> ProvisionedRulesRoutes::create(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    AlertRule rule = TRY(readProvisionedRule(body.root()));
    const AlertRule created = TRY(m_rules.create(caller, std::move(rule), changeSourceOf(request)));
    return ruleResponse(created, 201);
}

Result<Response> ProvisionedRulesRoutes::update(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    AlertRule rule = TRY(readProvisionedRule(body.root()));
    rule.uid = request.param("uid");
    const AlertRule updated =
        TRY(m_rules.update(caller, withEditedFormat(std::move(rule), body.root(), m_rules, caller), changeSourceOf(request)));
    return ruleResponse(updated);
}

Result<Response> ProvisionedRulesRoutes::remove(const Request &request, const Principal &caller)
{
    return m_rules.remove(caller, request.param("uid"), changeSourceOf(request)).map([] { return Response::empty(); });
}

Result<Response> ProvisionedRulesRoutes::getGroup(const Request &request, const Principal &caller)
{
    return m_groups.find(caller, request.param("folderUid"), request.param("group")).map(groupResponse);
}

Result<Response> ProvisionedRulesRoutes::replaceGroup(const Request &request, const Principal &caller)
{
    auto wanted = TRY(readGroup(request, m_rules, caller));
    const QString name = wanted.name, folderUid = wanted.folderUid;
    const std::chrono::seconds interval = wanted.interval;
    const bool isEmptied = wanted.rules.empty();
    TRY(m_groups.replace(caller, std::move(wanted), changeSourceOf(request), AlertGroupsService::UnknownUids::Create));
    if (isEmptied)
        return groupResponse({folderUid, {}, name, interval, {}});
    return m_groups.find(caller, folderUid, name).map(groupResponse);
}

Result<Response> ProvisionedRulesRoutes::removeGroup(const Request &request, const Principal &caller)
{
    const qint64 rules = TRY(m_groups.remove(caller, request.param("folderUid"), request.param("group"), changeSourceOf(request)));
    return rules > 0 ? Result<Response>(Response::empty())
                     : fail(ErrorCode::NotFound, userText("rules.groupNotFound", u"rulegroup not found"_s));
}

} // namespace mdash
