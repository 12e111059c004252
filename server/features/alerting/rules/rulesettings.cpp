#include "features/alerting/rules/rulesettings.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

void readOwnRoutes(BodyReader &body, RuleSettings &settings)
{
    std::vector<JsonValue> routes = body.elements("notification_routes");
    if (const JsonValue one = body.object("notification_settings");
        one.exists() && !(one["policy"].isString() && one["receiver"].string().empty()))
        routes.push_back(one);
    if (!routes.empty() || body.value("notification_routes").isArray())
        settings.routes.emplace();
    for (const JsonValue &each : routes) {
        auto policy = readPolicy(each);
        if (!policy)
            body.note("notification_settings", policy.error().detail);
        else if (policy->receiver.isEmpty())
            body.note("notification_settings",
                      withLabel(u"receiver"_s, userText("rules.contactPointMissing", u"expected the name of a contact point, got none"_s)));
        else
            settings.routes->push_back(*std::move(policy));
    }
}

} // namespace

Result<RuleSettings> settingsOf(const AlertRule &rule)
{
    constexpr qint64 maxEvaluations = 1'000'000;
    RuleSettings settings;
    if (rule.otherSettings == "{}")
        return settings;
    const auto document = TRY(JsonDocument::parse(rule.otherSettings));
    BodyReader body(document.root());
    readOwnRoutes(body, settings);
    if (const JsonValue record = body.object("record"); record.exists()) {
        settings.recording = RuleRecording{std::string(record["metric"].string()), std::string(record["from"].string()),
                                           std::string(record["target_datasource_uid"].string())};
    }
    if (const qint64 missing = body.integer("missing_series_evals_to_resolve"); missing > 0) // clients send 0 or -1 for "not set"
        settings.missingEvaluations = std::min(missing, maxEvaluations);
    settings.alertName = body.text("alert_name").toStdString();
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, body.problem());
    return settings;
}

QString chosenTreeOf(const AlertRule &rule)
{
    const auto label = rule.labels.find(namedTreeLabel);
    return label != rule.labels.end() && rawMember(rule.otherSettings, chosenTreeField).starts_with('"')
               ? QString::fromStdString(label->second)
               : QString();
}

void forgetChosenTree(AlertRule &rule)
{
    rule.otherSettings = withMembersOfObject(rule.otherSettings, {{std::string(chosenTreeField), "null"}});
}

Labels writtenLabelsOf(const AlertRule &rule)
{
    Labels labels = rule.labels;
    if (!chosenTreeOf(rule).isEmpty())
        labels.erase(namedTreeLabel);
    return labels;
}

} // namespace mdash
