#include "features/datasources/queries/alertpanels/alertpanels.h"

#include "base/asciitext.h"
#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/sql/sqlrows.h"

#include <QRegularExpression>
#include <set>
#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

using ListReader = std::function<Result<Frames>(const std::vector<JsonValue> &)>;

double severityValueOf(std::string_view severity)
{
    return severity == "critical" ? 4 : severity == "high" || severity == "error" ? 3 : severity == "warning" ? 2 : int{severity == "info"};
}

std::string_view alertAttribute(const JsonValue &alert, std::string_view name)
{
    const std::string_view state = alert["status"]["state"].string(), annotation = alert["annotations"][name].string();
    if (name == "alertstatus")
        return state;
    if (name == "alertstatus_code")
        return state == "unprocessed" ? "0" : state == "active" ? "1" : state == "suppressed" ? "2" : "";
    return annotation.empty() ? alert["labels"][name].string() : annotation;
}

Result<Frames> alertsTable(const std::vector<JsonValue> &alerts, const MemoryCharge &memory)
{
    Frame frame{.fields = {plainField("Time", Column(FieldType::Time)), plainField("SeverityValue", Column())}};
    std::set<std::string_view> names;
    const auto addColumn = [&](std::string_view name) {
        if (!alerts.empty() && names.insert(name).second)
            frame.fields.push_back(plainField(std::string(name), Column(FieldType::String)));
    };
    for (const char *part : {"annotations", "labels"}) {
        for (const JsonValue &alert : alerts)
            std::ranges::for_each(alert[part].members(), addColumn, &JsonMember::key);
    }
    addColumn("alertstatus");
    addColumn("alertstatus_code");
    TRY(memory.add(alerts.size() * names.size() * sizeof(std::string)));
    for (const JsonValue &alert : alerts) {
        const auto start = parseSqlTime(alert["startsAt"].string());
        start ? frame.fields[0].values.append(*start) : frame.fields[0].values.appendNull();
        frame.fields[1].values.append(severityValueOf(alert["labels"]["severity"].string()));
        for (Field &field : std::span(frame.fields).subspan(2))
            field.values.append(std::string(alertAttribute(alert, field.name)));
    }
    return Frames{std::move(frame)};
}

/// As matchers, and as tags.
std::pair<std::string, std::string> silenceConditions(const JsonValue &silence)
{
    std::string matchers, tags;
    for (const JsonValue &matcher : silence["matchers"].elements()) {
        const bool isEqual = matcher["isEqual"].boolean(true);
        const std::string name(matcher["name"].string()), value(matcher["value"].string());
        matchers += (matchers.empty() ? "" : ", ") + name +
                    (matcher["isRegex"].boolean() ? (isEqual ? "=~" : "!~")
                     : isEqual                    ? "="
                                                  : "!=") +
                    '"' + value + '"';
        tags += (tags.empty() ? "" : ",") + name + ':' + value;
    }
    return {matchers, tags};
}

Frames silencesTable(const std::vector<JsonValue> &silences, std::string_view wantedState, const DataQuery &query)
{
    using enum FieldType;
    const bool isForAnnotations = query.queryType == "annotations";
    Frame frame = isForAnnotations ? emptyTable({{"time", Time}, {"timeEnd", Time}, {"title", String}, {"text", String}, {"tags", String}})
                                   : emptyTable({{"StartsAt", Time},
                                                 {"EndsAt", Time},
                                                 {"DurationMs", Number},
                                                 {"State", String},
                                                 {"CreatedBy", String},
                                                 {"Comment", String},
                                                 {"Matchers", String},
                                                 {"Tags", String},
                                                 {"ID", String},
                                                 {"UpdatedAt", Time}});
    for (const JsonValue &silence : silences) {
        const auto text = [&silence](const char *name) { return std::string(silence[name].string()); };
        const std::string state(silence["status"]["state"].string());
        const auto start = parseSqlTime(text("startsAt")), end = parseSqlTime(text("endsAt"));
        if (!start || !end || *start > epochMillisOf(query.range.to) || *end < epochMillisOf(query.range.from) ||
            (!wantedState.empty() && wantedState != "all" && state != wantedState))
            continue;
        const auto [matchers, tags] = silenceConditions(silence);
        if (isForAnnotations)
            appendRow(frame, *start, *end, matchers, text("createdBy") + ": " + text("comment"), "silence,state:" + state + ',' + tags);
        else
            appendRow(frame, *start, *end, std::max(static_cast<double>(*end - *start), 0.0), state, text("createdBy"), text("comment"),
                      matchers, tags, text("id"), parseSqlTime(text("updatedAt")).value_or(*start));
    }
    return {std::move(frame)};
}

Result<QueryStep> alertmanagerList(const DataSourceSettings &source, const std::string &name, const FormText &form, ListReader read)
{
    EgressRequest request = TRY(requestTo(source, "api/v2/" + name, form.text()));
    return QueryStep(std::move(request), [read = std::move(read)](const EgressResponse &response) -> Result<Frames> {
        const JsonDocument list = TRY(jsonOfResponse(u"Alertmanager"_s, response));
        return list.root().isArray() ? read(list.root().elements()) : responseFailure(u"Alertmanager"_s, response);
    });
}

void addAlertFilters(FormText &form, const QString &filters)
{
    static const QRegularExpression matcher(uR"((?:"(?:[^"\\]++|\\.)*+"|[^,])++)"_s); // up to a comma outside quotes
    for (const QRegularExpressionMatch &match : matcher.globalMatch(filters))
        form.addIfSet("filter", match.captured().trimmed().toStdString());
}

/// The columns that @p selector lists, with `*` for all others, and the severity as a number.
Frame olderAlertsTable(const Frame &table, const QString &selector)
{
    Frame older{.fields = {table.fields[0]}};
    for (const QString &wanted : ((selector.isEmpty() ? u"*"_s : selector) + u",severity"_s).split(u',')) {
        const std::string name = wanted.trimmed().toStdString();
        for (const Field &field : std::span(table.fields).subspan(2)) {
            const bool isWanted = name == "*" ? !field.name.starts_with("alertstatus") : name == field.name;
            if (isWanted && std::ranges::count(older.fields, field.name, &Field::name) == 0)
                older.fields.push_back(field.name == "severity" ? plainField(field.name, table.fields[1].values) : field);
        }
    }
    return older;
}

/// Before version 1 of the plugin, a query had `expr`, and gave a table or the number of alerts.
Result<QueryStep> olderAlertsQuery(const SourceQuery &asked)
{
    const JsonValue &model = asked.model;
    FormText form;
    for (const std::string name : {"Active", "Silenced", "Inhibited"})
        form.add(lowered(name), model["query" + name].boolean(name == "Active") ? "true" : "false");
    addAlertFilters(form, model["expr"].text());
    return alertmanagerList(asked.source, "alerts", form,
                            [isTable = model["type"].string() == "table", selector = model["labelSelector"].text().trimmed(),
                             query = asked.query](const auto &list) -> Result<Frames> {
                                if (isTable)
                                    return alertsTable(list, query.memory).map([&](const Frames &all) {
                                        return Frames{olderAlertsTable(all.front(), selector)};
                                    });
                                return Frames{Frame{.fields = {plainField("Time", Column::times({epochMillisOf(query.range.to)})),
                                                               plainField("Value", Column::numbers({static_cast<double>(list.size())}))}}};
                            });
}

Result<QueryStep> alertPanelsQuery(const SourceQuery &asked)
{
    const JsonValue &model = asked.model;
    ModelReader reader(asked.query.refId);
    if ((model["expr"].exists() || model["labelSelector"].exists()) && !model["filters"].exists() && !model["active"].exists() &&
        !model["queryType"].exists())
        return olderAlertsQuery(asked);
    const bool isOfSilences = asked.query.queryType == "annotations" || model["queryType"].string() == "silences";
    const std::string_view state =
        isOfSilences ? reader.choice("silenceState", model["silenceState"], {"all", "active", "pending", "expired"}) : "";
    FormText form;
    if (!isOfSilences) {
        for (const std::string_view name : {"active", "silenced", "inhibited"})
            form.add(name, (model[name].exists() ? reader.flag(name, model[name]) : name == "active") ? "true" : "false");
        form.addIfSet("receiver", reader.text("receiver", model["receiver"]));
    }
    addAlertFilters(form, fromUtf8(reader.text("filters", model["filters"])));
    TRY(reader.done());
    return alertmanagerList(asked.source, isOfSilences ? "silences" : "alerts", form,
                            [isOfSilences, state, query = asked.query](const auto &list) {
                                return isOfSilences ? silencesTable(list, state, query) : alertsTable(list, query.memory);
                            });
}

Result<QueryStep> alertmanagerReceivers(const SourceQuery &asked)
{
    return alertmanagerList(asked.source, "receivers", {},
                            [](const std::vector<JsonValue> &list) { return optionsFrame(textsIn(list, "name")); });
}

Result<QueryStep> alertPanelsVariable(const SourceQuery &asked)
{
    const auto [function, label] = TRY(readVariableCall(asked.model, {"label_names", "label_values", "receivers"}));
    if (function == "receivers")
        return alertmanagerReceivers(asked);
    FormText form;
    const std::size_t comma = label.rfind(','); // matchers may precede the label
    addAlertFilters(form, fromUtf8(function == "label_names" ? label : label.substr(0, comma + 1)));
    return alertmanagerList(asked.source, "alerts", form,
                            [isNames = function == "label_names",
                             wanted = std::string(trimmed(label.substr(comma + 1)))](const std::vector<JsonValue> &alerts) {
                                std::set<std::string_view> found;
                                for (const JsonValue &alert : alerts) {
                                    for (const auto &[name, value] : alert["labels"].members()) {
                                        if (isNames || name == wanted)
                                            found.insert(isNames ? name : value.string());
                                    }
                                }
                                return optionsFrame({found.begin(), found.end()});
                            });
}

} // namespace

SourceProtocol alertPanelsProtocol()
{
    return {alertPanelsQuery, alertmanagerReceivers, alertPanelsVariable};
}

} // namespace mdash
