#include "features/alerting/routing/alertmanagerconfigjson.h"

#include "api/codec/jsonmembers.h"
#include "api/warnings.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/templatewarnings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool fallsBackToNext(const StoredIntegration &integration)
{
    const auto settings = JsonDocument::parse(integration.settings);
    return settings && !settings->root()["fallbackAfter"].string().empty() && settings->root()["fallbackTo"].string().empty();
}

/// Further fields of a configuration, which are returned unchanged.
constexpr std::string_view otherMembers[] = {"global", "inhibit_rules"};

/// The others are defaults for receivers, such as `slack_api_url`.
std::string harmlessGlobalsOf(const JsonValue &global)
{
    const JsonValue timeout = global["resolve_timeout"];
    return timeout.exists() ? R"({"resolve_timeout":)" + timeout.json() + '}' : "{}";
}

void writeReceiver(JsonWriter &json, const StoredContactPoint &point, SettingsView view, TemplateLibrary &templates)
{
    json.beginObject().member("name", point.name).key("grafana_managed_receiver_configs").beginArray();
    for (const StoredIntegration &each : point.integrations) {
        json.beginObject().member("uid", each.uid).member("name", point.name).member("type", each.type);
        json.member("disableResolveMessage", !each.sendResolved)
            .rawMember("settings", shownSettings(each, view))
            .key("secureFields")
            .beginObject();
        for (const std::string &name : secretNamesOf(each))
            json.member(name, true);
        json.endObject();
        writeText(json, "provenance", each.provenance.toStdString());
        UserTextList warnings =
            view == SettingsView::Reader ? UserTextList() : integrationWarnings(each) + templateWarnings(each, templates);
        if (&each == &point.integrations.back() && fallsBackToNext(each))
            warnings.append(userText("routing.noNextIntegration", u"It has no fallback, because no integration follows it."_s));
        writeWarnings(json, warnings);
        json.endObject();
    }
    json.endArray();
    if (const UserText reason = view == SettingsView::Reader ? UserText() : whyNobodyIsNotified(point); !reason.isEmpty())
        writeWarnings(json, {userText("routing.notifiesNobody", u"This contact point notifies nobody: %1"_s, reason)});
    json.endObject();
}

Result<std::vector<IntegrationDraft>> readReceiver(const JsonValue &receiver, const QString &place)
{
    std::vector<IntegrationDraft> drafts;
    const auto integrations = receiver.member("grafana_managed_receiver_configs").elements();
    for (std::size_t i = 0; i < integrations.size(); ++i) {
        BodyReader body(integrations[i], u"%1.grafana_managed_receiver_configs[%2]"_s.arg(place).arg(i));
        IntegrationDraft &draft = drafts.emplace_back(readIntegrationDraft(body, true));
        draft.isOneOfAll = !body.boolean("edited");
        draft.source = draft.isOneOfAll ? IntegrationDraft::Source::Api : IntegrationDraft::Source::Form;
        if (!body.problem().isEmpty())
            return fail(ErrorCode::InvalidInput, userText("routing.invalidConfiguration", u"invalid configuration: %1"_s, body.problem()));
    }
    return drafts;
}

Result<void> readMuteTimings(AlertmanagerConfig &config, const std::vector<JsonValue> &muteTimings)
{
    for (const JsonValue &each : muteTimings) {
        auto muteTiming = TRY(readMuteTiming(each));
        muteTiming.renamedFrom = each["renamedFrom"].text();
        config.document.muteTimings.push_back(std::move(muteTiming));
    }
    return {};
}

} // namespace

void writeMuteTiming(JsonWriter &json, const MuteTiming &muteTiming)
{
    json.beginObject().member("name", muteTiming.name).rawMember("time_intervals", normalizedTimeIntervals(muteTiming.intervals));
    writeText(json, "provenance", muteTiming.provenance.toStdString());
    json.endObject();
}

Result<MuteTiming> readMuteTiming(const JsonValue &object, const QString &place)
{
    BodyReader body(object, place, BodyReader::Types::Converted);
    MuteTiming muteTiming{body.requiredText("name"), "[]", {}};
    if (!body.elements("time_intervals").empty())
        muteTiming.intervals = body.value("time_intervals").json();
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("routing.invalidObject", u"invalid object specification: %1"_s, body.problem()));
    return muteTiming;
}

void writeAlertmanagerConfig(JsonWriter &json, const NotificationDocument &document, SettingsView view)
{
    writeAlertmanagerMembers(json.beginObject().member("version", document.version), document, view);
    json.endObject();
}

void writeAlertmanagerMembers(JsonWriter &json, const NotificationDocument &document, SettingsView view)
{
    if (!document.treeProvenances.empty()) {
        json.key("tree_provenances").beginObject();
        for (const auto &[name, provenance] : document.treeProvenances)
            json.member(name.toStdString(), provenance);
        json.endObject();
    }
    json.key("template_file_provenances").beginObject();
    for (const NotificationTemplate &each : document.templates)
        writeText(json, each.name.toStdString(), each.provenance.toStdString());
    json.endObject().key("template_files").beginObject();
    for (const NotificationTemplate &each : document.templates)
        json.member(each.name.toStdString(), each.text);
    json.endObject().key("alertmanager_config").beginObject().key("route");
    writePolicy(json, document.policies, document.policiesProvenance);
    TemplateLibrary &templates = TemplateLibrary::of({}, templateFilesOf(document)); // cached by text
    writeArray(json, "receivers", document.contactPoints,
               [&](JsonWriter &writer, const StoredContactPoint &point) { writeReceiver(writer, point, view, templates); });
    writeArray(json, "templates", document.templates,
               [](JsonWriter &writer, const NotificationTemplate &each) { writer.value(each.name); });
    writeArray(json, "mute_time_intervals", document.muteTimings, writeMuteTiming);
    const auto others = JsonDocument::parse(document.otherSettings);
    for (const JsonMember &each : others ? others->root().members() : std::vector<JsonMember>())
        json.rawMember(each.key, each.key == "global" && view == SettingsView::Reader ? harmlessGlobalsOf(each.value) : each.value.json());
    json.endObject();
}

Result<AlertmanagerConfig> readAlertmanagerConfig(const JsonValue &object)
{
    BodyReader outer(object), body(outer.requiredObject("alertmanager_config"), u"alertmanager_config"_s);
    AlertmanagerConfig config;
    config.knownVersion = outer.optionalInteger("version");
    for (const JsonMember &each : outer.object("template_files").members()) {
        if (!each.value.isString() && !each.value.isNull())
            outer.note("template_files." + std::string(each.key),
                       userText("validation.notString", u"expected a string, got %1"_s, shownValue({}, each.value)));
        config.document.templates.push_back({fromUtf8(each.key), std::string(each.value.string()), {}});
    }
    const auto muteTimings = body.elements("mute_time_intervals"), moreMuteTimings = body.elements("time_intervals");
    const JsonValue route = body.requiredObject("route");
    const auto receivers = body.elements("receivers");
    const UserText problem = outer.problem().isEmpty() ? body.problem() : outer.problem();
    if (!problem.isEmpty())
        return fail(ErrorCode::InvalidInput, userText("routing.invalidConfiguration", u"invalid configuration: %1"_s, problem));
    for (std::size_t i = 0; i < receivers.size(); ++i) {
        auto drafts = TRY(readReceiver(receivers[i], u"receivers[%1]"_s.arg(i)));
        config.contactPoints.emplace_back(receivers[i].member("name").text(), std::move(drafts));
    }
    TRY(readMuteTimings(config, muteTimings));
    TRY(readMuteTimings(config, moreMuteTimings));
    config.document.otherSettings.clear();
    JsonWriter others(config.document.otherSettings);
    others.beginObject();
    for (const std::string_view name : otherMembers) {
        if (const JsonValue value = body.value(name); !value.isNull())
            others.rawMember(name, value.json());
    }
    others.endObject();
    const auto isIgnored = [](const JsonMember &each) { return each.key != "resolve_timeout" && !each.value.isNull(); };
    if (std::ranges::any_of(body.value("global").members(), isIgnored))
        config.warnings.append(
            userText("routing.globalIgnored", u"global: only resolve_timeout has an effect: set the others in each receiver"_s));
    const auto rules = TRY(readInhibitRules(body.value("inhibit_rules")));
    for (const InhibitRule &rule : rules)
        config.warnings += matcherWarnings(rule.source) + matcherWarnings(rule.target);
    return readPolicy(route, u"route"_s).map([&](NotificationPolicy policies) {
        config.warnings += policyWarnings(policies);
        config.document.policies = std::move(policies);
        return std::move(config);
    });
}

} // namespace mdash
