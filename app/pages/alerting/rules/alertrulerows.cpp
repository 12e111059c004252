#include "pages/alerting/rules/alertrulerows.h"

#include "base/json.h"
#include "client/servertext.h"
#include "models/alertingrows.h"
#include "models/texts.h"
#include "pages/alerting/common/alertingtexts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct RuleTexts
{
    Q_DECLARE_TR_FUNCTIONS(AlertRules)
};

Cell wholeText(const QString &text)
{
    return {text, {}, State::None, text};
}

Cell instancesCell(const RuleListEntry &rule, const ListedRuleState &state)
{
    qint64 all = 0;
    for (const auto &[name, count] : state.totals)
        all += count;
    return {all == 0 ? u"–"_s : u"%1/%2"_s.arg(rule.firing).arg(all), rule.firing, State::None,
            RuleTexts::tr("%1 firing, %2 pending, %3 in all").arg(rule.firing).arg(rule.pending).arg(all)};
}

Cell tookCell(const RuleListEntry &rule)
{
    if (!rule.tookMs)
        return {u"–"_s, -1};
    return {RuleTexts::tr("%1 ms").arg(numberText(static_cast<double>(*rule.tookMs))), *rule.tookMs, State::None,
            RuleTexts::tr("How long its queries took on the node that answers")};
}

/// Evaluations are whole intervals apart. The last one that is known may be some seconds behind, or have waited for its data source.
Cell nextEvaluationCell(const RuleListEntry &rule, qint64 last)
{
    constexpr qint64 patience = 60'000;
    const qint64 now = QDateTime::currentMSecsSinceEpoch(), interval = rule.intervalSeconds * 1'000;
    const QString every = RuleTexts::tr("Every %1").arg(durationText(interval));
    if (last == 0 || interval <= 0 || rule.state == "paused"_L1)
        return {u"–"_s, std::numeric_limits<qint64>::max(), State::None, every};
    if (now - last > interval + patience)
        return {RuleTexts::tr("Overdue"), last, State::Warning, every};
    const qint64 next = last + (std::max<qint64>(0, now - last) / interval + 1) * interval;
    return {RuleTexts::tr("in %1").arg(durationText(next - now)), next, State::None, every};
}

/// An expression as one line: the members that say what it does.
QString expressionText(const JsonValue &model)
{
    QStringList words{model["type"].text(), model["reducer"].text(), model["expression"].text()};
    for (const JsonValue &condition : model["conditions"].elements())
        words << condition["evaluator"]["type"].text() << QString::fromStdString(condition["evaluator"]["params"].json());
    return words.join(u' ').simplified();
}

/// `B=9, C=1` of `[ var='B' labels={} value=9 ], [ var='C' labels={} value=1 ]`.
Cell stepValuesCell(const std::string &values)
{
    static const QRegularExpression step(u"var='([^']*)'.*? value=(\\S+) ]"_s);
    const QString whole = QString::fromStdString(values);
    QStringList pairs;
    for (const QRegularExpressionMatch &found : step.globalMatch(whole))
        pairs.append(found.captured(1) + u'=' + found.captured(2));
    return {pairs.join(u", "_s).left(80), {}, State::None, whole};
}

QString sourceQueryText(const JsonValue &model)
{
    for (const char *name : {"expr", "rawSql", "query", "target"}) {
        if (model[name].isString())
            return model[name].text();
    }
    return QString::fromStdString(model.json());
}

} // namespace

QString whyAlertRuleIsFixed(const QString &provenance)
{
    if (provenance == "file"_L1)
        return RuleTexts::tr(
            "A provisioning file defines this rule. Change it there; the next reading of the file would undo any other change.");
    if (provenance == "dashboard"_L1)
        return RuleTexts::tr("This rule follows the alert of a panel. Change it in the dashboard; here it can only be paused.");
    return provenance.isEmpty() ? QString() : RuleTexts::tr("A tool defines this rule through the provisioning API. Change it there.");
}

std::vector<Column> alertRuleColumns()
{
    return {{u"state"_s, RuleTexts::tr("State")},
            {u"rule"_s, RuleTexts::tr("Rule")},
            {u"group"_s, RuleTexts::tr("Group")},
            {u"for"_s, RuleTexts::tr("For"), true},
            {u"evaluated"_s, RuleTexts::tr("Evaluated")},
            {u"node"_s, RuleTexts::tr("By")},
            {u"took"_s, RuleTexts::tr("Took"), true},
            {u"instances"_s, RuleTexts::tr("Instances"), true},
            {u"silenced"_s, RuleTexts::tr("Silenced"), true},
            {u"next"_s, RuleTexts::tr("Next"), true},
            {u"origin"_s, RuleTexts::tr("Origin")}};
}

std::vector<Row> alertRuleRows(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts)
{
    QHash<QString, qint64> silenced;
    for (const ListedAlert &alert : facts.quiet)
        silenced[alert.ruleUid] += !alert.status.silencedBy.isEmpty();
    const auto span = [](qint64 ms) { return Cell{ms > 0 ? durationText(ms) : u"–"_s, ms}; };
    std::vector<Row> rows;
    for (const RuleListEntry &rule : rules) {
        const auto known = facts.states.find(rule.uid);
        const ListedRuleState state = known == facts.states.end() ? ListedRuleState() : known->second;
        const auto holder = std::ranges::find_if(
            facts.holders, [&rule](const AlertGroupHolder &each) { return each.group == rule.group && each.folderUid == rule.folderUid; });
        const qint64 quiet = silenced.value(rule.uid);
        Cell standing = alertStateCell(rule.state);
        standing.tip = serverText(rule.lastError);
        rows.push_back({rule.uid,
                        {standing,
                         wholeText(rule.title),
                         {rule.folderTitle + u" › "_s + rule.group, {}},
                         span(qRound64(state.pendingSeconds * 1000)),
                         alertTimeCell(alertingTimeOf(state.lastEvaluation)),
                         {holder == facts.holders.end() || holder->node.isEmpty() ? u"–"_s : holder->node, {}},
                         tookCell(rule),
                         instancesCell(rule, state),
                         quiet > 0 ? alertCountCell(quiet) : Cell{u"–"_s, quiet},
                         nextEvaluationCell(rule, alertingTimeOf(state.lastEvaluation)),
                         {alertingOriginText(rule.provenance), {}, State::None, whyAlertRuleIsFixed(rule.provenance)}}});
    }
    return rows;
}

std::vector<Column> alertInstanceColumns()
{
    return {{u"state"_s, RuleTexts::tr("State")},
            {u"labels"_s, RuleTexts::tr("Labels")},
            {u"since"_s, RuleTexts::tr("Since")},
            {u"value"_s, RuleTexts::tr("Value"), true},
            {u"silenced"_s, RuleTexts::tr("Kept quiet")}};
}

std::vector<Row> alertInstanceRows(const std::vector<ListedInstance> &instances, const std::vector<ListedAlert> &quiet)
{
    QHash<QString, QString> reasons;
    for (const ListedAlert &alert : quiet)
        reasons.insert(alertLabelsText(alert.labels),
                       alert.status.silencedBy.isEmpty() ? RuleTexts::tr("Inhibited") : RuleTexts::tr("Silenced"));
    std::vector<Row> rows;
    QSet<QString> seen;
    for (int place = -1; const ListedInstance &instance : instances) {
        ++place;
        const QString labels = alertLabelsText(instance.labels);
        if (seen.contains(labels)) // they differ only in labels that the node keeps to itself
            continue;
        seen.insert(labels);
        bool isNumber = false;
        const double value = instance.value.toDouble(&isNumber);
        const qint64 since = instance.state == "Normal"_L1 ? 0 : alertingTimeOf(instance.activeAt); // the node keeps no time for those
        rows.push_back({labels,
                        {alertStateCell(instance.state),
                         wholeText(labels),
                         alertTimeCell(since),
                         {isNumber ? QLocale().toString(value) : u"–"_s, value, State::None, instance.value},
                         {reasons.value(labels), {}}},
                        {},
                        place});
    }
    return rows;
}

std::vector<Column> alertChangeColumns()
{
    return {{u"time"_s, RuleTexts::tr("Time")},     {u"from"_s, RuleTexts::tr("Before")},  {u"to"_s, RuleTexts::tr("After")},
            {u"labels"_s, RuleTexts::tr("Labels")}, {u"values"_s, RuleTexts::tr("Value")}, {u"reason"_s, RuleTexts::tr("Reason")}};
}

std::vector<Row> alertChangeRows(const StateChangeList &changes)
{
    std::vector<Row> rows;
    for (const StateChange &change : changes.transitions) {
        rows.push_back({u"%1/%2/%3"_s.arg(QString::number(change.at), QString::fromStdString(change.fingerprint), change.to),
                        {alertTimeCell(change.at),
                         alertStateCell(change.from),
                         alertStateCell(change.to),
                         wholeText(alertLabelsText(change.labels)),
                         stepValuesCell(change.value),
                         {QString::fromStdString(change.reason), {}}},
                        {},
                        change.at});
    }
    return rows;
}

std::vector<Column> alertReasonColumns()
{
    return {{u"receiver"_s, RuleTexts::tr("Receiver")}, {u"labels"_s, RuleTexts::tr("Labels")}, {u"why"_s, RuleTexts::tr("Why?")}};
}

std::vector<Row> alertReasonRows(const AlertExplanation &explanation)
{
    std::vector<Row> rows;
    for (const ExplainedAlert &alert : explanation.alerts) {
        for (int place = 0; const ExplainedReceiver &receiver : alert.receivers) {
            const QString why = serverText(receiver.sentence);
            rows.push_back({QString::fromStdString(alert.fingerprint) + u'/' + QString::number(place++),
                            {{receiver.receiver, {}},
                             wholeText(alertLabelsText(alert.labels)),
                             {why, {}, receiver.isTold ? State::Ok : State::Info, why}},
                            {},
                            receiver.nkey.value_or(QString())});
        }
    }
    return rows;
}

std::vector<Column> alertQueryColumns()
{
    return {{u"step"_s, RuleTexts::tr("Step")},
            {u"source"_s, RuleTexts::tr("Data source")},
            {u"range"_s, RuleTexts::tr("Time range"), true},
            {u"query"_s, RuleTexts::tr("Query")}};
}

std::vector<Row> alertQueryRows(const RawJson &rule)
{
    const auto document = JsonDocument::parse(rule.text);
    const JsonValue root = document ? document->root() : JsonValue();
    std::vector<Row> rows;
    for (const JsonValue &step : root["data"].elements()) {
        const QString name = step["refId"].text(), source = step["datasourceUid"].text();
        const bool isExpression = source == "__expr__"_L1;
        const qint64 range = qRound64(1000 * (step["relativeTimeRange"]["from"].number() - step["relativeTimeRange"]["to"].number()));
        const QString text = isExpression ? expressionText(step["model"]) : sourceQueryText(step["model"]);
        rows.push_back(
            {name,
             {{name == root["condition"].text() ? RuleTexts::tr("%1 (condition)").arg(name) : name, static_cast<int>(rows.size())},
              {isExpression ? RuleTexts::tr("Expression") : source, {}},
              {isExpression ? u"–"_s : durationText(range), range},
              {text.simplified(), {}, State::None, text}}});
    }
    return rows;
}

} // namespace mdash::console
