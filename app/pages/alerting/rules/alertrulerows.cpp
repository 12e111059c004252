#include "pages/alerting/rules/alertrulerows.h"

#include "base/json.h"
#include "languages/servertexts.h"
#include "models/alertingrows.h"
#include "models/texts.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/instancelabels.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct RuleTexts
{
    Q_DECLARE_TR_FUNCTIONS(AlertRules)
};

Cell fullText(const QString &text)
{
    return {text, {}, State::None, text};
}

Cell instancesCell(const RuleListEntry &rule, const ListedRuleState &state)
{
    qint64 all = 0;
    for (const auto &[name, count] : state.totals)
        all += count;
    return {state.uid.isEmpty() ? u"–"_s : u"%1/%2"_s.arg(rule.firing).arg(all), rule.firing, State::None,
            RuleTexts::tr("%1 firing, %2 pending, %3 in total").arg(rule.firing).arg(rule.pending).arg(all)};
}

Cell tookCell(const RuleListEntry &rule)
{
    if (!rule.tookMs)
        return {u"–"_s, -1};
    return {RuleTexts::tr("%1 ms").arg(numberText(static_cast<double>(*rule.tookMs))), *rule.tookMs, State::None,
            RuleTexts::tr("Duration of its queries on the connected node")};
}

/// Evaluations are a whole number of intervals apart. The last reported one can lag by a few seconds or be delayed by a slow data source,
/// hence the grace period.
Cell nextEvaluationCell(const RuleListEntry &rule, qint64 last)
{
    constexpr qint64 timeout = 60'000;
    const qint64 now = QDateTime::currentMSecsSinceEpoch(), interval = rule.intervalSeconds * 1'000;
    const QString every = RuleTexts::tr("Every %1").arg(durationText(interval));
    if (last == 0 || interval <= 0 || rule.state == "paused"_L1)
        return {u"–"_s, std::numeric_limits<qint64>::max(), State::None, every};
    if (now - last > interval + timeout)
        return {RuleTexts::tr("Overdue"), last, State::Warning, every};
    const qint64 next = last + (std::max<qint64>(0, now - last) / interval + 1) * interval;
    return {RuleTexts::tr("in %1").arg(durationText(next - now)), next, State::None, every};
}

/// Summarises an expression in one line, from the fields that define its operation.
QString expressionText(const JsonValue &model)
{
    QStringList words{model["type"].text(), model["reducer"].text(), model["expression"].text()};
    for (const JsonValue &condition : model["conditions"].elements())
        words << condition["evaluator"]["type"].text() << QString::fromStdString(condition["evaluator"]["params"].json());
    return words.join(u' ').simplified();
}

/// Formats with six significant digits. Non-finite values such as `NaN` are left unchanged.
QString measurementText(const QString &number)
{
    bool isNumber = false;
    const double value = number.toDouble(&isNumber);
    if (!isNumber || !std::isfinite(value))
        return number;
    return std::abs(value) >= 1e5 && std::abs(value) < 1e15 ? numberText(value) : QLocale().toString(value, 'g', 6);
}

/// Shows a single number if all steps before the condition have the same value, as a query and its `last` reduction do.
Cell measuredCell(const ListedInstance &instance)
{
    QStringList steps, numbers;
    for (const auto &[refId, number] : instance.measured) {
        numbers.append(QString::fromStdString(number));
        steps.append(QString::fromStdString(refId) + u'=' + measurementText(numbers.last()));
    }
    if (numbers.isEmpty())
        return {u"–"_s, std::numeric_limits<double>::lowest(), State::None, RuleTexts::tr("The node reports no measured value.")};
    const bool isOne = numbers.count(numbers.first()) == numbers.size();
    return {isOne ? measurementText(numbers.first()) : steps.join(u", "_s), numbers.last().toDouble(), State::None, steps.join(u", "_s)};
}

Cell silencedCountCell(const RuleListEntry &rule, const SuppressedAlerts &quiet)
{
    const auto isSilenced = [&rule](const ListedAlert &alert) { return alert.ruleUid == rule.uid && !alert.status.silencedBy.isEmpty(); };
    return quiet ? alertCountCell(std::ranges::count_if(*quiet, isSilenced)) : Cell{u"–"_s, -1};
}

struct SuppressionTexts
{
    QString state, cause;
};

SuppressionTexts suppressionTextsOf(const ListedAlert &alert)
{
    if (alert.isAcknowledged)
        return {RuleTexts::tr("Acknowledged"), RuleTexts::tr("Acknowledgement")};
    if (!alert.status.silencedBy.isEmpty())
        return {RuleTexts::tr("Suppressed"), RuleTexts::tr("Silence")};
    if (alert.isMuted)
        return {RuleTexts::tr("Muted"), RuleTexts::tr("Mute timing")};
    return {RuleTexts::tr("Suppressed"), RuleTexts::tr("Inhibition")};
}

Cell evaluatorCell(const RuleListEntry &rule, const AlertRuleFacts &facts)
{
    const auto owner = std::ranges::find_if(
        facts.owners, [&rule](const AlertGroupOwner &each) { return each.group == rule.group && each.folderUid == rule.folderUid; });
    return {owner == facts.owners.end() || owner->node.isEmpty() ? u"–"_s : owner->node, {}};
}

Cell pendingPeriodCell(const ListedRuleState &state)
{
    const qint64 ms = qRound64(state.pendingSeconds * 1000);
    return {state.uid.isEmpty() ? u"–"_s : ms > 0 ? durationText(ms) : RuleTexts::tr("None"), ms};
}

/// The result has an empty uid if the state is unknown.
ListedRuleState knownStateOf(const RuleListEntry &rule, const AlertRuleFacts &facts)
{
    const auto known = facts.states.find(rule.uid);
    return known == facts.states.end() ? ListedRuleState() : known->second;
}

/// Turns `[ var='B' labels={} value=9 ], [ var='C' labels={} value=1 ]` into `B=9, C=1`.
Cell stepValuesCell(const std::string &values)
{
    static const QRegularExpression step(u"var='([^']*)'.*? value=(\\S+) ]"_s);
    const QString whole = QString::fromStdString(values);
    QStringList pairs;
    for (const QRegularExpressionMatch &found : step.globalMatch(whole))
        pairs.append(found.captured(1) + u'=' + measurementText(found.captured(2)));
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

Cell withSuppression(Cell state, const QString &ruleUid, qint64 firing, const SuppressedAlerts &quiet)
{
    if (!quiet || state.state != State::Firing)
        return state;
    QStringList states;
    for (const ListedAlert &alert : *quiet) {
        if (alert.ruleUid == ruleUid)
            states.append(suppressionTextsOf(alert).state);
    }
    if (states.isEmpty())
        return state;
    if (states.size() < firing)
        state.text = RuleTexts::tr("%1 (%2 suppressed)").arg(state.text).arg(states.size());
    else
        state.text = states.count(states.first()) == states.size() ? states.first() : RuleTexts::tr("Suppressed");
    return state;
}

QString listedRuleState(const RuleListEntry &rule)
{
    return rule.notEvaluated && (rule.state == "normal"_L1 || rule.state == "recording"_L1) ? u"unknown"_s : rule.state;
}

QString ruleReadOnlyReason(const QString &provenance)
{
    if (provenance == "file"_L1)
        return RuleTexts::tr("This rule is provisioned from a file. Change it in the file.");
    if (provenance == "dashboard"_L1)
        return RuleTexts::tr("This rule belongs to a panel. Change it in the dashboard. Here you can only pause it.");
    return provenance.isEmpty() ? QString()
                                : RuleTexts::tr("This rule is provisioned through the API. Change it in the tool that created it.");
}

std::vector<Column> alertRuleColumns()
{
    return {{u"state"_s, RuleTexts::tr("State")},
            {u"rule"_s, RuleTexts::tr("Rule")},
            {u"instances"_s, RuleTexts::tr("Firing"), true},
            {.id = u"group"_s, .title = RuleTexts::tr("Group"), .isOptional = true},
            {.id = u"silenced"_s, .title = RuleTexts::tr("Silenced"), .isNumber = true, .isOptional = true},
            {.id = u"evaluated"_s, .title = RuleTexts::tr("Last evaluation"), .isOptional = true},
            {.id = u"node"_s, .title = RuleTexts::tr("Node"), .isOptional = true},
            {.id = u"took"_s, .title = RuleTexts::tr("Duration"), .isNumber = true, .isOptional = true},
            {.id = u"next"_s, .title = RuleTexts::tr("Next evaluation"), .isNumber = true, .isOptional = true},
            {.id = u"for"_s, .title = RuleTexts::tr("Pending period"), .isNumber = true, .isOptional = true},
            {.id = u"origin"_s, .title = RuleTexts::tr("Provisioned"), .isOptional = true}};
}

QString ruleProblem(const RuleListEntry &rule)
{
    QStringList problems{rule.lastError};
    for (const UnknownMetric &metric : rule.unknownMetrics)
        problems.append(serverText(metric.notice));
    problems.removeAll(QString());
    return problems.join(u"; "_s);
}

std::vector<Row> alertRuleRows(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts)
{
    std::vector<Row> rows;
    for (const RuleListEntry &rule : rules) {
        const ListedRuleState state = knownStateOf(rule, facts);
        const Cell next = nextEvaluationCell(rule, alertingTimeOf(state.lastEvaluation));
        Cell active = withSuppression(alertStateCell(listedRuleState(rule)), rule.uid, rule.firing, facts.quiet);
        active.tip = ruleProblem(rule);
        if (active.state == State::Ok && !rule.unknownMetrics.empty())
            active = {RuleTexts::tr("Unknown metric"), active.order, State::Warning, active.tip};
        if (active.state == State::Ok && next.state == State::Warning) // the last result is stale
            active = {next.text, active.order, State::Unknown, RuleTexts::tr("The rule was not evaluated on time.")};
        const Cell silenced = silencedCountCell(rule, facts.quiet);
        Cell title = fullText(rule.title);
        if (silenced.order.toLongLong() > 0) // a narrow window hides that column
            title.icon = u"bell-off"_s;
        rows.push_back({rule.uid,
                        {active,
                         title,
                         instancesCell(rule, state),
                         fullText(rule.folderTitle + u" › "_s + rule.group),
                         silenced,
                         alertTimeCell(alertingTimeOf(state.lastEvaluation)),
                         evaluatorCell(rule, facts),
                         tookCell(rule),
                         next,
                         pendingPeriodCell(state),
                         {alertingOriginText(rule.provenance), {}, State::None, ruleReadOnlyReason(rule.provenance)}}});
    }
    return rows;
}

std::vector<Fact> alertRuleFacts(const RuleListEntry &rule, const AlertRuleFacts &facts)
{
    const ListedRuleState state = knownStateOf(rule, facts);
    const qint64 last = alertingTimeOf(state.lastEvaluation);
    const Cell next = nextEvaluationCell(rule, last);
    QStringList schedule{next.tip};
    if (state.pendingSeconds > 0)
        schedule.append(RuleTexts::tr("pending period %1").arg(pendingPeriodCell(state).text));
    QStringList evaluation{timeText(last), evaluatorCell(rule, facts).text, tookCell(rule).text};
    evaluation.removeAll(u"–"_s);
    if (next.state == State::Warning)
        evaluation.append(next.text);
    return {{RuleTexts::tr("Group"), {rule.folderTitle + u" › "_s + rule.group, {}}},
            {RuleTexts::tr("Labels"), labelsCell(rule.labels)},
            {RuleTexts::tr("Schedule"), {schedule.join(u" · "_s), {}}},
            {RuleTexts::tr("Last evaluation"), {evaluation.join(u" · "_s), {}, next.state}}};
}

std::vector<Column> alertInstanceColumns()
{
    return {{u"state"_s, RuleTexts::tr("State")},
            {u"labels"_s, RuleTexts::tr("Labels")},
            {u"value"_s, RuleTexts::tr("Value"), true},
            {.id = u"silenced"_s, .title = RuleTexts::tr("Suppressed by"), .isOptional = true},
            {.id = u"since"_s, .title = RuleTexts::tr("Since"), .isOptional = true},
            {.id = u"summary"_s, .title = RuleTexts::tr("Summary"), .isOptional = true}};
}

std::vector<Row> alertInstanceRows(const std::vector<ListedInstance> &instances, const SuppressedAlerts &quiet)
{
    QHash<QString, SuppressionTexts> reasons;
    for (std::size_t i = 0; quiet && i < quiet->size(); ++i)
        reasons.insert(alertLabelsText((*quiet)[i].labels), suppressionTextsOf((*quiet)[i]));
    const InstanceLabels shown(instances);
    std::vector<Row> rows;
    QSet<QString> seen;
    for (int position = -1; const ListedInstance &instance : instances) {
        ++position;
        const QString labels = alertLabelsText(instance.labels);
        if (seen.contains(labels)) // the instances differ only in labels that the server does not expose
            continue;
        seen.insert(labels);
        // the server stores no time for Normal instances
        const qint64 since = instance.state == "Normal"_L1 ? 0 : alertingTimeOf(instance.activeAt);
        const auto summary = instance.annotations.find("summary");
        Cell state = alertStateCell(instance.state);
        if (reasons.contains(labels)) // stays visible when the "Suppressed by" column is hidden
            state.text = reasons[labels].state;
        rows.push_back(
            {labels,
             {state, shown.cell(instance.labels), measuredCell(instance),
              quiet ? Cell{reasons.value(labels).cause, {}} : Cell{RuleTexts::tr("Unknown"), {}, State::Unknown}, alertTimeCell(since),
              fullText(summary == instance.annotations.end() ? QString() : QString::fromStdString(summary->second))},
             {},
             position});
    }
    return rows;
}

std::vector<Column> alertChangeColumns()
{
    return {{u"time"_s, RuleTexts::tr("Time")},
            {u"to"_s, RuleTexts::tr("New state")},
            {u"labels"_s, RuleTexts::tr("Labels")},
            {u"values"_s, RuleTexts::tr("Value")},
            {.id = u"from"_s, .title = RuleTexts::tr("Previous state"), .isOptional = true}};
}

std::vector<Row> alertChangeRows(const StateChangeList &changes)
{
    const InstanceLabels shown(changes.transitions);
    std::vector<Row> rows;
    for (const StateChange &change : changes.transitions) {
        rows.push_back({u"%1/%2/%3"_s.arg(QString::number(change.at), QString::fromStdString(change.fingerprint), change.to),
                        {alertTimeCell(change.at), alertStateCell(u"%1 (%2)"_s.arg(change.to, QString::fromStdString(change.reason))),
                         shown.cell(change.labels), stepValuesCell(change.value), alertStateCell(change.from)},
                        {},
                        change.at});
    }
    return rows;
}

std::vector<Column> alertReasonColumns()
{
    return {
        {u"receiver"_s, RuleTexts::tr("Contact point")}, {u"labels"_s, RuleTexts::tr("Labels")}, {u"why"_s, RuleTexts::tr("Explanation")}};
}

std::vector<Row> alertReasonRows(const AlertExplanation &explanation)
{
    const InstanceLabels shown(explanation.alerts);
    std::vector<Row> rows;
    for (const ExplainedAlert &alert : explanation.alerts) {
        for (int position = 0; const ExplainedReceiver &receiver : alert.receivers) {
            const QString reason = serverText(receiver.message);
            rows.push_back(
                {QString::fromStdString(alert.fingerprint) + u'/' + QString::number(position++),
                 {{receiver.receiver, {}}, shown.cell(alert.labels), {reason, {}, receiver.isNotified ? State::Ok : State::Info, reason}},
                 {},
                 receiver.idempotencyKey.value_or(QString())});
        }
    }
    return rows;
}

std::vector<Column> alertQueryColumns()
{
    return {{u"step"_s, RuleTexts::tr("Step")},
            {u"source"_s, RuleTexts::tr("Data source")},
            {.id = u"range"_s, .title = RuleTexts::tr("Time range"), .isNumber = true, .isOptional = true},
            {u"query"_s, RuleTexts::tr("Query")}};
}

std::vector<Row> alertQueryRows(const RawJson &rule, const QHash<QString, QString> &sourceNames)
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
              {isExpression ? RuleTexts::tr("Expression") : sourceNames.value(source, source), {}},
              {isExpression ? u"–"_s : durationText(range), range},
              {text.simplified(), {}, State::None, text}}});
    }
    return rows;
}

} // namespace mdash::console
