#include "runtime/rulemigration.h"

#include "api/codec/bodyreader.h"
#include "base/duration.h"
#include "base/failpoint.h"
#include "base/prometheusduration.h"
#include "base/try.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/datasources/queries/expressions/expressionengine.h"
#include "platform/storage/schemastore.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::string withoutWaitsInMonths(const std::string &json)
{
    static const QRegularExpression wait(uR"re("(?i:group_wait|group_interval|repeat_interval)":"\K[^"M]*M[^"]*)re"_s);
    QString text = QString::fromStdString(json);
    for (auto match = wait.match(text); match.hasMatch(); match = wait.match(text, match.capturedStart() + 1)) {
        if (const auto length = parseDuration(match.captured().toStdString()))
            text.replace(match.capturedStart(), match.capturedLength(), QString::fromStdString(formatPrometheusDuration(*length)));
    }
    return text.toStdString();
}

/// @p object with each element of its list @p name replaced by the result of @p change.
std::string withChangedList(const JsonValue &object, const std::string &name, std::string (*change)(const JsonValue &))
{
    if (!object[name].isArray())
        return object.json();
    std::string list;
    JsonWriter json(list);
    json.beginArray();
    for (const JsonValue &element : object[name].elements())
        json.raw(change(element));
    json.endArray();
    return withMembersOfObject(object.json(), {{name, list}});
}

std::string evaluatorWithNumbers(const JsonValue &evaluator)
{
    return withChangedList(evaluator, "params", [](const JsonValue &limit) { return asNumber(limit) ? limit.json() : std::string("0"); });
}

/// Whether @p object is absent, or is an object whose @p member is absent or a text.
bool hasTextOrNothing(const JsonValue &object, std::string_view member)
{
    return object.isNull() || (object.isObject() && (object[member].isNull() || object[member].isString()));
}

std::string conditionWithDefaults(const JsonValue &condition)
{
    if (!condition.isObject())
        return condition.json();
    std::vector<std::pair<std::string, std::string>> defaults;
    if (condition["evaluator"].isObject())
        defaults.emplace_back("evaluator", evaluatorWithNumbers(condition["evaluator"]));
    if (const JsonValue recovery = condition["unloadEvaluator"]; !recovery.isNull())
        defaults.emplace_back("unloadEvaluator", recovery.isObject() ? evaluatorWithNumbers(recovery) : std::string("null"));
    if (!hasTextOrNothing(condition["reducer"], "type"))
        defaults.emplace_back("reducer", R"({"type":"avg"})");
    if (const std::string_view name = condition["operator"]["type"].string();
        condition["operator"].exists() && name != "or" && name != "logic-or")
        defaults.emplace_back("operator", R"({"type":"and"})");
    return withMembersOfObject(condition.json(), defaults);
}

std::string expressionWithDefaults(const std::string &model)
{
    const auto document = JsonDocument::parse(model);
    if (!document || !document->root().isObject() || problemWithExpression(model).isEmpty())
        return model;
    std::string repaired = withChangedList(document->root(), "conditions", conditionWithDefaults);
    if (!hasTextOrNothing(document->root()["settings"], "mode"))
        repaired = withMembersOfObject(repaired, {{"settings", "{}"}});
    return problemWithExpression(repaired).isEmpty() ? repaired : model; // one that has always failed stays as its author wrote it
}

struct StoredDefinition
{
    qint64 ruleId = 0, version = 0;
    OrgId orgId;
    std::string text;
};

/// A rule that has been saved since it was read has another version, and is left alone.
Result<void> storeMigratedRule(Database &database, const StoredDefinition &rule)
{
    return database.transact([&](Transaction &transaction) -> Result<void> {
        const qint64 change = TRY(nextAlertChange(database, transaction, AlertChange::Rules, rule.orgId));
        TRY(database.execute(u"UPDATE alert_rule SET definition = ?, change_no = ? WHERE id = ? AND version = ?"_s,
                             {SqlValue::text(rule.text), change, rule.ruleId, rule.version}));
        TRY(database.execute(u"UPDATE alert_rule_version SET definition = ? WHERE rule_id = ? AND version = ?"_s,
                             {SqlValue::text(rule.text), rule.ruleId, rule.version}));
        return failPoint(FailPoint::MigrationStatement);
    });
}

Result<void> migrateDefinitionsIn(Database &database, const QString &table, const QString &ruleId)
{
    const QString page = u"SELECT %2, version, org_id, definition FROM %1 WHERE %2 >= ? AND (%2 > ? OR version > ?)"
                         " ORDER BY %2, version LIMIT 1000"_s.arg(table, ruleId);
    for (StoredDefinition last;;) {
        const auto rows = TRY(database.select(page, {last.ruleId, last.ruleId, last.version}, [](const Row &row) {
            return StoredDefinition{row.integer(0), row.integer(1), row.id<OrgId>(2), row.utf8(3)};
        }));
        if (rows.empty())
            return {};
        for (const StoredDefinition &row : rows) {
            if (std::string migrated = migratedRuleDefinition(row.text); migrated != row.text)
                TRY(storeMigratedRule(database, {row.ruleId, row.version, row.orgId, std::move(migrated)}));
        }
        last = rows.back();
    }
}

} // namespace

std::string migratedRuleDefinition(const std::string &definition)
{
    AlertRule stored;
    readDefinition(definition, stored);
    AlertRule rule = stored;
    rule.otherSettings = withoutWaitsInMonths(rule.otherSettings);
    for (AlertQuery &step : rule.data) {
        if (isExpression({.datasourceUid = step.datasourceUid}))
            step.model = expressionWithDefaults(step.model);
    }
    if (rule.labels.contains("__converted_prometheus_rule__") && rule.execErrState == ExecErrState::Ok &&
        !rawMember(rawMember(rule.otherSettings, "metadata"), "prometheus_rule").empty())
        rule.execErrState = ExecErrState::KeepLast;
    const bool isSame = rule.execErrState == stored.execErrState && rule.otherSettings == stored.otherSettings &&
                        std::ranges::equal(rule.data, stored.data, {}, &AlertQuery::model, &AlertQuery::model);
    return isSame ? definition : definitionOf(rule);
}

Result<void> migrateRules(Database &database)
{
    SchemaStore schema(database);
    const bool isDone = TRY(schema.isDone(DataStep::RuleDefinitions));
    if (isDone)
        return {};
    TRY(migrateDefinitionsIn(database, u"alert_rule"_s, u"id"_s));
    TRY(migrateDefinitionsIn(database, u"alert_rule_version"_s, u"rule_id"_s));
    return schema.setDone(DataStep::RuleDefinitions);
}

} // namespace mdash
