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

/// The word for @p name; one that a later release made up is shown as it is.
template<std::size_t Count>
Cell wordFor(const QString &name, const Word (&words)[Count])
{
    for (const Word &word : words) {
        if (name == word.name)
            return {AlertingTexts::tr(word.text), {}, word.state};
    }
    return {name, {}, State::Unknown};
}

constexpr Word fates[] = {
    {"sent"_L1, QT_TRANSLATE_NOOP("Alerting", "Sent"), State::Ok},
    {"queued"_L1, QT_TRANSLATE_NOOP("Alerting", "Queued"), State::Degraded},
    {"claimed"_L1, QT_TRANSLATE_NOOP("Alerting", "About to be sent"), State::Degraded},
    {"sending"_L1, QT_TRANSLATE_NOOP("Alerting", "Being sent"), State::Degraded},
    {"unknown"_L1, QT_TRANSLATE_NOOP("Alerting", "Delivery unknown"), State::Warning},
    {"dead"_L1, QT_TRANSLATE_NOOP("Alerting", "Dead"), State::Down},
    {"superseded"_L1, QT_TRANSLATE_NOOP("Alerting", "Superseded"), State::Unknown},
};
constexpr Word kinds[] = {
    {"firing"_L1, QT_TRANSLATE_NOOP("Alerting", "Firing"), State::Down},
    {"resolved"_L1, QT_TRANSLATE_NOOP("Alerting", "Resolved"), State::Ok},
    {"repeat"_L1, QT_TRANSLATE_NOOP("Alerting", "Still firing"), State::Down},
    {"test"_L1, QT_TRANSLATE_NOOP("Alerting", "Test"), State::Info},
};
constexpr Word outcomes[] = {
    {"delivered"_L1, QT_TRANSLATE_NOOP("Alerting", "Delivered"), State::Ok},
    {"failed"_L1, QT_TRANSLATE_NOOP("Alerting", "Not delivered"), State::Warning},
    {"rejected"_L1, QT_TRANSLATE_NOOP("Alerting", "Rejected"), State::Down},
    {"unsure"_L1, QT_TRANSLATE_NOOP("Alerting", "No clear answer"), State::Warning},
    {"lost"_L1, QT_TRANSLATE_NOOP("Alerting", "The node fell silent"), State::Warning},
    {"settled"_L1, QT_TRANSLATE_NOOP("Alerting", "Settled by a person"), State::Info},
};

Cell whole(qint64 number)
{
    return {numberText(static_cast<double>(number)), number};
}

} // namespace

std::vector<Column> evaluatorColumns()
{
    return {{u"node"_s, AlertingTexts::tr("Node")},
            {u"state"_s, AlertingTexts::tr("State")},
            {u"rules"_s, AlertingTexts::tr("Rules evaluated"), true},
            {u"shards"_s, AlertingTexts::tr("Shards written"), true},
            {u"heartbeat"_s, AlertingTexts::tr("Heartbeat"), true}};
}

std::vector<Row> evaluatorRows(const ClusterReport &cluster, const AlertShardsAnswer &shards)
{
    std::vector<Row> rows;
    qint64 allRules = 0;
    for (const AlertGroupHolder &group : shards.groups)
        allRules += group.rules;
    for (const MemberReport &node : cluster.nodes) {
        const auto part =
            std::find_if(shards.nodes.begin(), shards.nodes.end(), [&](const AlertEvaluator &each) { return each.id == node.id; });
        const AlertEvaluator evaluator = part == shards.nodes.end() ? AlertEvaluator{} : *part;
        const qint64 age = cluster.now - node.heartbeatAt;
        rows.push_back({node.id,
                        {{node.name, {}},
                         stateCell(node, cluster.now),
                         whole(shards.mode == "all"_L1 && evaluator.shards > 0 ? allRules : evaluator.rules),
                         whole(evaluator.shards),
                         {durationText(age), age}}});
    }
    return rows;
}

std::vector<Column> holderColumns()
{
    return {{u"group"_s, AlertingTexts::tr("Group of rules")},
            {u"rules"_s, AlertingTexts::tr("Rules"), true},
            {u"node"_s, AlertingTexts::tr("States written by")},
            {u"age"_s, AlertingTexts::tr("Evaluated"), true}};
}

std::vector<Row> holderRows(const AlertShardsAnswer &shards, qint64 now)
{
    std::vector<Row> rows;
    for (const AlertGroupHolder &group : shards.groups) {
        const qint64 age = now - group.evaluatedTo;
        const Cell node = group.node.isEmpty() ? Cell{AlertingTexts::tr("nobody yet"), {}, State::Warning} : Cell{group.node, {}};
        rows.push_back({u"%1/%2/%3"_s.arg(group.orgId).arg(group.folderUid, group.group),
                        {{group.group, {}},
                         whole(group.rules),
                         node,
                         group.evaluatedTo > 0 ? Cell{AlertingTexts::tr("%1 ago").arg(durationText(age)), age} : Cell{u"–"_s, 0}}});
    }
    return rows;
}

Cell fateCell(const NotificationEntry &message)
{
    Cell cell = wordFor(message.state, fates);
    cell.tip = message.error;
    if (message.isRepeatPossible) {
        cell.text = AlertingTexts::tr("%1, perhaps twice").arg(cell.text);
        cell.state = State::Warning;
    }
    return cell;
}

std::vector<Column> messageColumns()
{
    return {{u"time"_s, AlertingTexts::tr("Decided")}, {u"group"_s, AlertingTexts::tr("Message")},
            {u"kind"_s, AlertingTexts::tr("Kind")},    {u"receiver"_s, AlertingTexts::tr("Receiver")},
            {u"node"_s, AlertingTexts::tr("Sent by")}, {u"tries"_s, AlertingTexts::tr("Tries"), true},
            {u"result"_s, AlertingTexts::tr("Result")}};
}

std::vector<Row> messageRows(const std::vector<NotificationEntry> &messages)
{
    std::vector<Row> rows;
    for (const NotificationEntry &message : messages) {
        rows.push_back({message.nkey,
                        {{timeText(message.decidedAt), message.decidedAt},
                         {message.title, {}, State::None, message.title},
                         wordFor(message.kind, kinds),
                         {message.receiver, {}},
                         {message.node.isEmpty() ? u"–"_s : message.node, {}},
                         whole(message.attempts),
                         fateCell(message)},
                        {},
                        message.nkey});
    }
    return rows;
}

std::vector<Column> attemptColumns()
{
    return {{u"try"_s, AlertingTexts::tr("Try"), true},
            {u"node"_s, AlertingTexts::tr("Node")},
            {u"time"_s, AlertingTexts::tr("Sent at")},
            {u"outcome"_s, AlertingTexts::tr("Outcome")}};
}

std::vector<Row> attemptRows(const std::vector<NotificationAttempt> &attempts)
{
    std::vector<Row> rows;
    for (const NotificationAttempt &attempt : attempts) {
        Cell outcome = wordFor(attempt.outcome, outcomes);
        outcome.tip = attempt.detail;
        if (!attempt.detail.isEmpty())
            outcome.text += u": "_s + attempt.detail;
        rows.push_back({u"%1/%2"_s.arg(attempt.fence).arg(attempt.attempt),
                        {whole(static_cast<qint64>(rows.size()) + 1),
                         {attempt.node, {}},
                         {timeText(attempt.armedAt.value_or(0)), attempt.armedAt.value_or(0)},
                         outcome}});
    }
    return rows;
}

} // namespace mdash::console
