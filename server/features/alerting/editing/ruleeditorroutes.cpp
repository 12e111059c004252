#include "features/alerting/editing/ruleeditorroutes.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/rules/alertrulejson.h"
#include "features/alerting/rules/bulkedit.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/dashboards/dashboards/dashboarddifference.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<RuleSearch> readRuleSearch(const Request &request)
{
    constexpr qint64 defaultRules = 100, maxRules = 10'000;
    const auto text = [&](std::string_view name) { return request.query(name).value_or(QString()); };
    RuleSearch search;
    search.words = text("query").split(u' ', Qt::SkipEmptyParts);
    search.states = request.queryAll("state");
    search.states.removeAll(QString());
    search.folderUid = text("folderUid");
    search.group = text("group");
    search.datasourceUid = text("datasourceUid");
    search.receiver = text("receiver");
    search.dashboardUid = text("dashboardUid");
    search.hasUnknownMetrics = request.queryBoolean("unknownMetrics");
    search.limit = request.queryInteger("limit", defaultRules);
    search.offset = request.queryInteger("offset", 0);
    if (search.limit < 0 || search.limit > maxRules)
        return fail(ErrorCode::InvalidInput, withLabel(u"limit"_s, userText("validation.outOfRangeFromZero", u"expected 0 to %1, got %2"_s,
                                                                            maxRules, search.limit)));
    if (search.offset < 0)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"offset"_s, userText("validation.negative", u"expected 0 or more, got %1"_s, search.offset)));
    for (const QString &each : request.queryAll("matcher")) {
        const auto matchers = TRY(each.isEmpty() ? std::vector<LabelMatcher>() : parseMatchers(each.toStdString()));
        std::ranges::copy(matchers, std::back_inserter(search.matchers));
    }
    return search;
}

RawJson provisionedFormOf(const AlertRule &rule)
{
    return {jsonBody([&](JsonWriter &json) { writeProvisionedRule(json, rule, RuleDialect::Own); })};
}

std::vector<RuleChange> changesOfRule(const AlertRule &before, const AlertRule &after)
{
    const auto comparable = [](const AlertRule &rule) {
        return JsonDocument::parse(withMembersOfObject(provisionedFormOf(rule).text,
                                                       {{"updated", "0"}, {"intervalSeconds", std::to_string(rule.interval.count())}}));
    };
    const auto side = [](const std::string &text) { return text.empty() ? RawJson() : RawJson{text}; };
    const auto previous = comparable(before), later = comparable(after);
    std::vector<RuleChange> changes;
    for (const JsonDifference &each : (previous && later) ? differencesOf(previous->root(), later->root()) : std::vector<JsonDifference>())
        changes.push_back({each.path, side(each.before), side(each.after)});
    return changes;
}

} // namespace

void RuleEditorRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.rules:read"), write = Access::to("alert.rules:write");
    const auto create = Access::to("alert.rules:create"), erase = Access::to("alert.rules:delete");
    const std::string rules = "/api/alerting/rules", deleted = "/api/alerting/trash";
    const Effect changes = Effect::writes({"alert-rule", "uid", "/api/v1/provisioning/alert-rules/:uid"});
    router.add({Method::Get, rules, read, 1_KiB, handler(this, &RuleEditorRoutes::list)}, OnCopy::AlertStates);
    router.add({Method::Post, rules, create, changes, 2_MiB, handler(this, &RuleEditorRoutes::save), WithoutDatabase::Fails, "alert_rule"});
    router.add({Method::Get, rules + "/:uid", read, 1_KiB, handler(this, &RuleEditorRoutes::get)});
    router.add({Method::Put, rules + "/:uid", write, changes.wideningAccess(), 2_MiB, handler(this, &RuleEditorRoutes::save)});
    router.add({Method::Delete, rules + "/:uid", erase, changes, 1_KiB, handler(this, &RuleEditorRoutes::remove)});
    router.add({Method::Get, rules + "/:uid/versions", read, 1_KiB, handler(this, &RuleEditorRoutes::versions)}, OnCopy::Never);
    router.add({Method::Get, "/api/ruler/grafana/api/v1/rule/:uid/versions", read, 1_KiB, handler(this, &RuleEditorRoutes::rulerVersions)},
               OnCopy::Never);
    router.add({Method::Post, rules + "/:uid/restore", write,
                changes.worded(userText("auditAction.restoredEarlierVersion", u"{actor} restored {object} to an earlier version"_s)), 1_KiB,
                handler(this, &RuleEditorRoutes::restore)});
    router.add({Method::Post, "/api/alerting/bulk-edit", write,
                Effect::command("alert-rule")
                    .wideningAccess()
                    .unless(hasDryRunField)
                    .worded(userText("auditAction.changedSeveralAlertRules", u"{actor} changed several alert rules"_s)),
                1_MiB, handler(this, &RuleEditorRoutes::editMany)});
    router.add({Method::Get, deleted, read, 1_KiB, handler(this, &RuleEditorRoutes::trash)});
    router.add({Method::Post, deleted + "/:uid/restore", create,
                changes.wideningAccess().worded(userText("auditAction.restoredFromTrash", u"{actor} restored {object} from the trash"_s)),
                1_KiB, handler(this, &RuleEditorRoutes::undelete), WithoutDatabase::Fails, "alert_rule"});
    router.add({Method::Delete, deleted + "/:uid", erase,
                Effect::writes({"alert-rule", "uid"})
                    .worded(userText("auditAction.permanentlyDeleted", u"{actor} permanently deleted {object}"_s)),
                1_KiB, handler(this, &RuleEditorRoutes::purge)});
}

Result<Response> RuleEditorRoutes::formOf(const Principal &caller, const Result<AlertRule> &rule)
{
    TRY(rule);
    const bool canSilence = m_folders.require(caller, *rule, Right::Edit).has_value(), canEdit = canSilence && rule->provenance.isEmpty();
    auto unknownMetrics = TRY(m_list.unknownMetricsOf(*rule));
    return Response::json(
        jsonOf(RuleForm{provisionedFormOf(*rule), rule->interval.count(), rule->version, canEdit, std::move(unknownMetrics), canSilence}));
}

Result<Response> RuleEditorRoutes::list(const Request &request, const Principal &caller)
{
    const RuleSearch search = TRY(readRuleSearch(request));
    return m_list.page(caller, search).map([](const RuleListPage &page) { return Response::json(jsonOf(page)); });
}

Result<Response> RuleEditorRoutes::get(const Request &request, const Principal &caller)
{
    return formOf(caller, m_rules.find(caller, request.param("uid")));
}

Result<Response> RuleEditorRoutes::save(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const JsonValue given = body.requiredObject("rule");
    RuleSaveOptions options{.knownVersion = body.version("version")};
    if (const auto seconds = body.optionalInteger("intervalSeconds"))
        options.groupInterval = std::chrono::seconds(*seconds);
    TRY(body.done());
    auto rule = TRY(readProvisionedRule(given));
    if (request.method == Method::Post)
        return formOf(caller, m_rules.create(caller, std::move(rule), ChangedBy::User, options));
    rule.uid = request.param("uid");
    return formOf(caller, m_rules.update(caller, std::move(rule), ChangedBy::User, options));
}

Result<Response> RuleEditorRoutes::remove(const Request &request, const Principal &caller)
{
    return m_rules.remove(caller, request.param("uid"), ChangedBy::User).map([] { return Response::message("rule deleted"); });
}

Result<Response> RuleEditorRoutes::editMany(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const auto edit = TRY(readBulkEdit(body.root()));
    if (!edit.toDatasource.empty()) {
        const auto source = m_sources.find(caller.orgId, {{}, edit.toDatasource});
        if (!source && source.error().code != ErrorCode::NotFound)
            return tl::unexpected(source.error());
        if (!source || !*source)
            return badRequestData(withLabel(
                u"datasource.to"_s, userText("datasources.uidNotFound", u"there is no data source with uid \"%1\""_s, edit.toDatasource)));
    }
    return m_rules.updateMany(caller, edit).map([&](const QStringList &uids) {
        const QSet<QString> changed(uids.begin(), uids.end());
        BulkEditOutcome outcome;
        for (const QString &uid : edit.uids)
            (changed.contains(uid) ? outcome.changed : outcome.unchanged).append(uid);
        return Response::json(jsonOf(outcome));
    });
}

Result<Response> RuleEditorRoutes::versions(const Request &request, const Principal &caller)
{
    return m_versions.versions(caller, request.param("uid")).map([](const std::vector<PastRule> &all) {
        RuleVersionList result;
        for (std::size_t i = 0; i < all.size(); ++i) {
            const AlertRule &rule = all[i].rule;
            result.versions.push_back({rule.version, epochMillisOf(rule.updatedAt), all[i].updatedBy, provisionedFormOf(rule),
                                       i + 1 < all.size() ? changesOfRule(all[i + 1].rule, rule) : std::vector<RuleChange>()});
        }
        return Response::json(jsonOf(result));
    });
}

Result<Response> RuleEditorRoutes::rulerVersions(const Request &request, const Principal &caller)
{
    return m_versions.versions(caller, request.param("uid")).map([](const std::vector<PastRule> &all) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const PastRule &each : all)
                writeRulerRule(json, each.rule);
            json.endArray();
        }));
    });
}

Result<Response> RuleEditorRoutes::restore(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const int version = body.version("version");
    if (version < 1)
        body.refuse("version", userText("expected.versionNumber", u"a version number"_s));
    const bool withPlace = body.boolean("withPlace");
    const RestoreChoices choices{.receiver = body.optionalText("receiver")};
    return formOf(caller,
                  body.done().and_then([&] { return m_versions.restore(caller, request.param("uid"), version, withPlace, choices); }));
}

Result<Response> RuleEditorRoutes::trash(const Request &, const Principal &caller)
{
    return m_versions.trash(caller).map([](const std::vector<PastRule> &all) {
        RuleTrash result;
        for (const PastRule &each : all)
            result.rules.push_back({each.rule.uid, each.rule.title, each.rule.folderTitle, each.rule.group, epochMillisOf(each.deletedAt),
                                    each.deletedBy, ownReceiversOf(each.rule), ownMuteTimingsOf(each.rule)});
        return Response::json(jsonOf(result));
    });
}

Result<Response> RuleEditorRoutes::undelete(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const RestoreChoices choices{body.text("title"), body.text("folderUid"), body.text("group"), body.optionalText("receiver")};
    return formOf(caller, body.done().and_then([&] { return m_versions.undelete(caller, request.param("uid"), choices); }));
}

Result<Response> RuleEditorRoutes::purge(const Request &request, const Principal &caller)
{
    return m_versions.purge(caller, request.param("uid")).map([] { return Response::message("rule deleted permanently"); });
}

} // namespace mdash
