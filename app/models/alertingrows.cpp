#include "models/alertingrows.h"

#include "models/clusterrows.h"
#include "models/texts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct AlertingTexts
{
    Q_DECLARE_TR_FUNCTIONS(Alerting)
};

struct Word
{
    QLatin1StringView name;
    const char *text;
    State state;
};

/// Returns the cell for @p name. An unknown name from a newer release is shown unchanged.
template<std::size_t Count>
Cell wordFor(const QString &name, const Word (&words)[Count])
{
    for (const Word &word : words) {
        if (name == word.name)
            return {AlertingTexts::tr(word.text), {}, word.state};
    }
    return {name, {}, State::Unknown};
}

constexpr Word deliveryStates[] = {
    {"sent"_L1, QT_TRANSLATE_NOOP("Alerting", "Sent"), State::Ok},
    {"queued"_L1, QT_TRANSLATE_NOOP("Alerting", "Queued"), State::Degraded},
    {"claimed"_L1, QT_TRANSLATE_NOOP("Alerting", "Connecting"), State::Degraded},
    {"sending"_L1, QT_TRANSLATE_NOOP("Alerting", "Sending"), State::Degraded},
    {"unknown"_L1, QT_TRANSLATE_NOOP("Alerting", "Delivery unknown"), State::Warning},
    {"dead"_L1, QT_TRANSLATE_NOOP("Alerting", "Failed"), State::Down},
    {"superseded"_L1, QT_TRANSLATE_NOOP("Alerting", "Superseded"), State::Skipped},
    {"withheld"_L1, QT_TRANSLATE_NOOP("Alerting", "Not sent"), State::Skipped},
};
constexpr Word kinds[] = {
    {"firing"_L1, QT_TRANSLATE_NOOP("Alerting", "Firing"), State::Firing},
    {"resolved"_L1, QT_TRANSLATE_NOOP("Alerting", "Resolved"), State::Ok},
    {"repeat"_L1, QT_TRANSLATE_NOOP("Alerting", "Still firing"), State::Firing},
    {"test"_L1, QT_TRANSLATE_NOOP("Alerting", "Test"), State::Info},
};
constexpr Word outcomes[] = {
    {"delivered"_L1, QT_TRANSLATE_NOOP("Alerting", "Delivered"), State::Ok},
    {"failed"_L1, QT_TRANSLATE_NOOP("Alerting", "Failed"), State::Warning},
    {"rejected"_L1, QT_TRANSLATE_NOOP("Alerting", "Rejected"), State::Down},
    {"unsure"_L1, QT_TRANSLATE_NOOP("Alerting", "Ambiguous response"), State::Warning},
    {"lost"_L1, QT_TRANSLATE_NOOP("Alerting", "Interrupted"), State::Warning},
    {"abandoned"_L1, QT_TRANSLATE_NOOP("Alerting", "Interrupted"), State::Warning},
};

constexpr Word alertStates[] = {
    {"firing"_L1, QT_TRANSLATE_NOOP("Alerting", "Firing"), State::Firing},
    {"alerting"_L1, QT_TRANSLATE_NOOP("Alerting", "Firing"), State::Firing},
    {"error"_L1, QT_TRANSLATE_NOOP("Alerting", "Error"), State::Warning},
    {"nodata"_L1, QT_TRANSLATE_NOOP("Alerting", "No data"), State::Warning},
    {"late"_L1, QT_TRANSLATE_NOOP("Alerting", "Late"), State::Warning},
    {"recovering"_L1, QT_TRANSLATE_NOOP("Alerting", "Recovering"), State::Degraded},
    {"active"_L1, QT_TRANSLATE_NOOP("Alerting", "Active"), State::Info},
    {"scheduled"_L1, QT_TRANSLATE_NOOP("Alerting", "Scheduled"), State::Planned},
    {"pending"_L1, QT_TRANSLATE_NOOP("Alerting", "Pending"), State::Degraded},
    {"unknown"_L1, QT_TRANSLATE_NOOP("Alerting", "Not evaluated yet"), State::Unknown},
    {"normal"_L1, QT_TRANSLATE_NOOP("Alerting", "Normal"), State::Ok},
    {"recording"_L1, QT_TRANSLATE_NOOP("Alerting", "Recording"), State::Info},
    {"paused"_L1, QT_TRANSLATE_NOOP("Alerting", "Paused"), State::Disabled},
    {"expired"_L1, QT_TRANSLATE_NOOP("Alerting", "Expired"), State::Skipped},
};
constexpr Word stateReasons[] = {
    {"NoData"_L1, QT_TRANSLATE_NOOP("Alerting", "No data"), State::None},
    {"Error"_L1, QT_TRANSLATE_NOOP("Alerting", "Error"), State::None},
    {"MissingSeries"_L1, QT_TRANSLATE_NOOP("Alerting", "Series missing"), State::None},
    {"Paused"_L1, QT_TRANSLATE_NOOP("Alerting", "Paused"), State::None},
    {"Updated"_L1, QT_TRANSLATE_NOOP("Alerting", "Rule changed"), State::None},
    {"RuleDeleted"_L1, QT_TRANSLATE_NOOP("Alerting", "Rule deleted"), State::None},
};

} // namespace

QString alertLabelsText(const AlertLabels &labels)
{
    QStringList pairs;
    for (const auto &[name, value] : labels) {
        if (!name.starts_with("__"))
            pairs.append(QString::fromStdString(name + '=' + value));
    }
    return pairs.join(u", "_s);
}

QString alertReasonText(const QString &reason)
{
    return wordFor(reason, stateReasons).text;
}

Cell alertStateCell(const QString &state)
{
    const QString first = state.section(u' ', 0, 0);
    Cell cell = wordFor(first.toLower(), alertStates);
    if (const QString reason = alertReasonText(state.section(u'(', 1).section(u')', 0, 0)); !reason.isEmpty() && reason != cell.text)
        cell.text += u" (%1)"_s.arg(reason);
    const auto isMatch = [&first](const Word &word) { return first.compare(word.name, Qt::CaseInsensitive) == 0; };
    cell.order = static_cast<int>(std::ranges::find_if(alertStates, isMatch) - std::begin(alertStates));
    return cell;
}

Cell alertCountCell(qint64 count)
{
    return {numberText(static_cast<double>(count)), count};
}

Cell alertTimeCell(qint64 epochMs)
{
    return {timeText(epochMs), epochMs};
}

std::vector<Column> evaluatorColumns()
{
    return {{u"node"_s, AlertingTexts::tr("Node")},
            {u"state"_s, AlertingTexts::tr("State")},
            {u"rules"_s, AlertingTexts::tr("Rules evaluated"), true},
            {u"shards"_s, AlertingTexts::tr("Shards owned"), true},
            {u"heartbeat"_s, AlertingTexts::tr("Heartbeat"), true, true},
            {u"holds"_s, AlertingTexts::tr("Sending"), true},
            {u"sent"_s, AlertingTexts::tr("Sent"), true},
            {u"twice"_s, AlertingTexts::tr("Possibly repeated"), true},
            {u"clock"_s, AlertingTexts::tr("Clock"), true, true},
            {u"version"_s, AlertingTexts::tr("Version"), false, true}};
}

std::vector<Row> evaluatorRows(const ClusterReport &cluster, const std::optional<AlertShardsResponse> &shards,
                               const std::optional<DeliveryStatus> &delivery)
{
    const AlertShardsResponse shares = shards.value_or(AlertShardsResponse());
    const std::vector<NodeDeliveryStatus> senders = delivery ? delivery->nodes : std::vector<NodeDeliveryStatus>();
    const auto count = [](const auto &source, qint64 number) { return source ? alertCountCell(number) : Cell{u"–"_s, -1}; };
    std::vector<Row> rows;
    qint64 allRules = 0;
    for (const AlertGroupOwner &group : shares.groups)
        allRules += group.rules;
    for (const MemberReport &node : cluster.nodes) {
        const auto share = std::ranges::find(shares.nodes, node.id, &AlertEvaluator::id);
        const auto sender = std::ranges::find(senders, node.id, &NodeDeliveryStatus::id);
        const AlertEvaluator evaluator = share == shares.nodes.end() ? AlertEvaluator{} : *share;
        const NodeDeliveryStatus totals = sender == senders.end() ? NodeDeliveryStatus{} : *sender;
        const qint64 age = cluster.now - node.heartbeatAt;
        const bool hasHeartbeat = node.state != "unknown"_L1 && node.state != "unready"_L1 && node.state != "outage"_L1;
        const Cell offset{AlertingTexts::tr("%1 ms").arg(signedText(node.clockOffsetMs)), node.clockOffsetMs}, unknown{u"–"_s, -1};
        rows.push_back({node.id,
                        {{node.name, {}},
                         stateCell(node, cluster.now),
                         count(shards, shares.mode == "all"_L1 && evaluator.shards > 0 ? allRules : evaluator.rules),
                         count(shards, evaluator.shards),
                         hasHeartbeat ? Cell{durationText(age), age} : unknown,
                         count(delivery, totals.sending),
                         count(delivery, totals.sent),
                         count(delivery, totals.possibleDuplicates),
                         hasHeartbeat ? offset : unknown,
                         {node.version, {}}}});
    }
    return rows;
}

std::vector<Column> ownerColumns()
{
    return {{u"group"_s, AlertingTexts::tr("Rule group")},
            {u"rules"_s, AlertingTexts::tr("Rules"), true},
            {u"node"_s, AlertingTexts::tr("Owner")},
            {u"age"_s, AlertingTexts::tr("Evaluated"), true}};
}

std::vector<Row> ownerRows(const AlertShardsResponse &shards, qint64 now)
{
    std::vector<Row> rows;
    for (const AlertGroupOwner &group : shards.groups) {
        const qint64 age = now - group.evaluatedTo;
        const Cell node = group.node.isEmpty() ? Cell{AlertingTexts::tr("Unassigned"), {}, State::Warning} : Cell{group.node, {}};
        rows.push_back({u"%1/%2/%3"_s.arg(group.orgId).arg(group.folderUid, group.group),
                        {{group.group, {}},
                         alertCountCell(group.rules),
                         node,
                         group.evaluatedTo > 0 ? Cell{AlertingTexts::tr("%1 ago").arg(durationText(age)), age} : Cell{u"–"_s, 0}}});
    }
    return rows;
}

Cell deliveryStatusCell(const NotificationEntry &message)
{
    Cell cell = wordFor(message.state, deliveryStates);
    if (message.problem == "overdue"_L1)
        cell = {AlertingTexts::tr("Overdue"), {}, State::Warning};
    else if (!message.dismissedBy.isEmpty() && message.state != "sent"_L1)
        cell = {AlertingTexts::tr("%1, dismissed").arg(cell.text), {}, State::Skipped};
    else if (message.isRepeatPossible && message.state == "sent"_L1)
        cell = {AlertingTexts::tr("Possibly repeated"), {}, State::Warning};
    cell.tip = message.error;
    return cell;
}

Cell notificationKindCell(const QString &kind)
{
    return wordFor(kind, kinds);
}

Cell attemptCell(const NotificationAttempt &attempt, int number)
{
    if (attempt.outcome == "settled"_L1)
        return {attempt.detail, {}, State::Info};
    Cell cell = wordFor(attempt.outcome, outcomes);
    cell.text = AlertingTexts::tr("Attempt %1 by %2: %3").arg(QString::number(number), attempt.node, cell.text);
    if (!attempt.detail.isEmpty())
        cell.text += u'\n' + attempt.detail;
    return cell;
}

QString notifiedRulesText(const NotificationEntry &message)
{
    QStringList titles;
    for (const NotifiedRule &rule : message.rules)
        titles.append(rule.title);
    titles.removeAll(QString());
    if (titles.isEmpty())
        return message.title;
    const QString named = titles.join(u", "_s);
    return message.ruleCount > titles.size()
               ? AlertingTexts::tr("%1 and %2 more").arg(named, QString::number(message.ruleCount - titles.size()))
               : named;
}

QString integrationText(const NotificationEntry &message)
{
    return message.integrationName.isEmpty() ? message.integration : message.integrationName;
}

QString deliveryProblemsText(qint64 failed, qint64 overdue)
{
    QStringList parts;
    if (failed > 0)
        parts.append(AlertingTexts::tr("%L1 failed").arg(failed));
    if (overdue > 0)
        parts.append(AlertingTexts::tr("%L1 overdue").arg(overdue));
    return parts.join(u", "_s);
}

std::vector<Column> notificationColumns()
{
    return {{u"time"_s, AlertingTexts::tr("Time")},
            {u"group"_s, AlertingTexts::tr("Rule")},
            {u"receiver"_s, AlertingTexts::tr("Contact point")},
            {u"integration"_s, AlertingTexts::tr("Integration"), false, true},
            {u"result"_s, AlertingTexts::tr("Result")},
            {u"node"_s, AlertingTexts::tr("Node")},
            {u"tries"_s, AlertingTexts::tr("Attempts"), true, true},
            {u"kind"_s, AlertingTexts::tr("Kind"), false, true},
            {u"title"_s, AlertingTexts::tr("Title"), false, true}};
}

std::vector<Row> notificationRows(const std::vector<NotificationEntry> &messages)
{
    std::vector<Row> rows;
    for (const NotificationEntry &message : messages) {
        // The icon distinguishes firing from resolved notifications even when the Kind column does not fit.
        const QString kindIcon = message.kind == "resolved"_L1 ? u"circle-check"_s
                                 : message.kind == "test"_L1   ? u"flask-conical"_s
                                                               : u"flame"_s;
        rows.push_back({message.idempotencyKey,
                        {alertTimeCell(message.decidedAt),
                         {.text = notifiedRulesText(message), .order = {}, .tip = message.title, .icon = kindIcon},
                         {message.receiver, {}},
                         {integrationText(message), {}},
                         deliveryStatusCell(message),
                         {message.node.isEmpty() ? u"–"_s : message.node, {}},
                         alertCountCell(message.attempts),
                         notificationKindCell(message.kind),
                         {message.title, {}}},
                        {},
                        message.idempotencyKey});
    }
    return rows;
}

} // namespace mdash::console
