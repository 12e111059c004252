#include "features/alerting/rules/bulkedit.h"

#include "base/try.h"
#include "features/alerting/rules/alertrulejson.h"
#include "features/alerting/rules/rulesettings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype maxRulesInBulk = 10'000;

/// @p object, or an empty one, with the string field @p name set.
std::string withTextMember(const JsonValue &object, const std::string &name, std::string_view text)
{
    std::string quoted;
    JsonWriter(quoted).value(text);
    return withMembersOfObject(object.isObject() ? object.json() : "{}", {{name, quoted}});
}

void replaceDataSource(AlertQuery &query, const std::string &uid)
{
    query.datasourceUid = uid;
    const auto model = JsonDocument::parse(query.model);
    if (model && model->root()["datasource"].exists())
        query.model = withMembersOfObject(query.model, {{"datasource", withTextMember(model->root()["datasource"], "uid", uid)}});
}

/// Changes the receiver and keeps the rule's own grouping and timings. A recording rule has no receiver.
std::string settingsWithReceiver(const std::string &settings, const QString &receiver)
{
    const auto document = JsonDocument::parse(settings);
    if (!document || document->root()["record"].isObject())
        return settings;
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    if (!receiver.isEmpty())
        json.rawMember("notification_settings",
                       withTextMember(document->root()["notification_settings"], "receiver", receiver.toStdString()));
    for (const JsonMember &each : document->root().members()) {
        if (each.key != "notification_settings" && each.key != "notification_routes" && each.key != chosenTreeField)
            json.rawMember(each.key, each.value.json());
    }
    json.endObject();
    return text;
}

} // namespace

Result<BulkEdit> readBulkEdit(const JsonValue &object)
{
    BodyReader body(object);
    BulkEdit edit;
    edit.uids = body.texts("uids");
    edit.uids.removeDuplicates();
    if (edit.uids.isEmpty() || edit.uids.size() > maxRulesInBulk)
        body.note("uids", userText("rules.invalidUidCount", u"expected 1 to %1 rule uids, got %2"_s, maxRulesInBulk, edit.uids.size()));
    edit.setLabels = readLabels(body, "setLabels");
    edit.removeLabels = body.texts("removeLabels");
    if (const JsonValue sources = body.object("datasource"); sources.exists()) {
        BodyReader source(sources, u"datasource"_s);
        edit.fromDatasource = source.text("from").toStdString();
        edit.toDatasource = source.requiredText("to").toStdString();
        TRY(source.done());
    }
    edit.receiver = body.optionalText("receiver");
    edit.paused = body.optionalBoolean("paused");
    edit.isDryRun = body.boolean("dryRun");
    return body.done().map([&] { return std::move(edit); });
}

AlertRule edited(AlertRule rule, const BulkEdit &edit)
{
    for (const QString &name : edit.removeLabels)
        rule.labels.erase(name.toStdString());
    for (const auto &[name, value] : edit.setLabels)
        rule.labels[name] = value;
    for (AlertQuery &query : rule.data) {
        const bool isTargeted = edit.fromDatasource.empty() || query.datasourceUid == edit.fromDatasource;
        if (isTargeted && !edit.toDatasource.empty() && query.datasourceUid != "__expr__" && query.datasourceUid != edit.toDatasource)
            replaceDataSource(query, edit.toDatasource);
    }
    if (edit.receiver) {
        rule.labels = writtenLabelsOf(rule);
        rule.otherSettings = settingsWithReceiver(rule.otherSettings, *edit.receiver);
    }
    rule.isPaused = edit.paused.value_or(rule.isPaused);
    return rule;
}

} // namespace mdash
