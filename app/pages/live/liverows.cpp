#include "pages/live/liverows.h"

#include "api/codec/describedjson.h"
#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct LiveRows
{
    Q_DECLARE_TR_FUNCTIONS(LiveRows)
};

Cell countCell(qint64 count)
{
    return {numberText(static_cast<double>(count)), count};
}

Cell socketsCell(const LiveStats &live)
{
    if (!live.maxSockets)
        return countCell(live.sockets);
    const QString text = LiveRows::tr("%1 of %2").arg(countCell(live.sockets).text, countCell(*live.maxSockets).text);
    return {text, live.sockets, live.sockets >= *live.maxSockets ? State::Warning : State::None};
}

Row liveNodeRow(const LiveAtNode &node)
{
    const Cell name{.text = node.name, .order = {}, .icon = u"server"_s}, none{{}, -1};
    if (!node.result)
        return {node.id, {name, {LiveRows::tr("No response"), -1, State::Unknown}, none, none, none, none}};
    const LiveStats &live = *node.result;
    Row row{node.id,
            {name, socketsCell(live), countCell(live.editors), countCell(live.channelCount), countCell(live.subscriptions),
             countCell(live.perMinute)}};
    for (const LiveChannelStats &one : live.channels)
        row.children.push_back({one.channel, {{one.channel, {}}, none, none, none, countCell(one.subscribers), countCell(one.perMinute)}});
    return row;
}

std::vector<Cell> liveEventCells(const QString &kind, const Cell &what, const QString &subject, const QString &node, const QString &details)
{
    return {{timeText(QDateTime::currentMSecsSinceEpoch()), {}}, {kind, {}}, what,
            {subject.left(60), {}, State::None, subject},        {node, {}}, {details.simplified(), {}, State::None, details}};
}

Cell alertStateCell(const QString &state)
{
    const std::pair<QLatin1StringView, Cell> known[] = {
        {"Normal"_L1, {LiveRows::tr("Normal"), {}, State::Ok}},       {"Pending"_L1, {LiveRows::tr("Pending"), {}, State::Degraded}},
        {"Alerting"_L1, {LiveRows::tr("Firing"), {}, State::Firing}}, {"Recovering"_L1, {LiveRows::tr("Recovering"), {}, State::Degraded}},
        {"NoData"_L1, {LiveRows::tr("No data"), {}, State::Unknown}}, {"Error"_L1, {LiveRows::tr("Error"), {}, State::Warning}}};
    for (const auto &[name, cell] : known) {
        if (state == name)
            return cell;
    }
    return {state, {}, State::Unknown};
}

std::vector<LiveEvent> alertLiveEvents(const AlertStateEvent &statusFeed)
{
    std::vector<LiveEvent> all;
    const QStringList link{u"alerting/rules"_s, statusFeed.ruleUid};
    QString name = statusFeed.ruleUid;
    for (const StateChange &change : statusFeed.transitions) {
        QStringList details{LiveRows::tr("Before: %1.").arg(alertStateCell(change.from).text)};
        for (const auto &[label, value] : change.labels) {
            if (label == "alertname")
                name = QString::fromStdString(value);
            else
                details.append(QString::fromStdString(label + '=' + value));
        }
        all.push_back({liveEventCells(LiveRows::tr("Alert"), alertStateCell(change.to), name, statusFeed.node, details.join(u' ')), link});
    }
    if (statusFeed.more > 0)
        all.push_back(
            {liveEventCells(LiveRows::tr("Alert"), {LiveRows::tr("%1 more").arg(statusFeed.more), {}}, name, statusFeed.node, {}), link});
    return all;
}

LiveEvent dashboardLiveEvent(const JsonValue &statusFeed)
{
    const QString action = statusFeed["action"].text(), uid = statusFeed["uid"].text(), who = statusFeed["user"]["login"].text();
    QStringList details{who, statusFeed["message"].text()};
    details.removeAll(QString());
    Cell what{action, {}};
    if (action == "saved"_L1)
        what = {.text = LiveRows::tr("Version %1 saved").arg(statusFeed["version"].integer()), .order = {}, .icon = u"save"_s};
    else if (action == "deleted"_L1)
        what = {.text = LiveRows::tr("Deleted"), .order = {}, .icon = u"trash-2"_s};
    else if (action == "editing-started"_L1)
        what = {.text = LiveRows::tr("Editor opened"), .order = {}, .icon = u"pencil"_s};
    else if (action == "editing-ended"_L1)
        what = {.text = LiveRows::tr("Editor closed"), .order = {}, .icon = u"x"_s};
    return {
        liveEventCells(LiveRows::tr("Dashboard"), what, statusFeed["title"].text(uid), statusFeed["node"].text(), details.join(u": "_s)),
        action == "deleted"_L1 ? QStringList() : QStringList{u"dashboards"_s, uid}};
}

QString sourceTextOf(const QueryReport &query)
{
    return query.sourceName.isEmpty() ? LiveRows::tr("%1 of organisation %2").arg(query.sourceType).arg(query.orgId) : query.sourceName;
}

QString shownTextOf(const QueryReport &query)
{
    return query.sourceName.isEmpty() ? LiveRows::tr("Shown to administrators of that organisation only.") : query.text;
}

Cell queryEndCell(const QueryReport &query)
{
    const QString took = durationText(query.ms);
    if (query.state == "cancelled"_L1)
        return {LiveRows::tr("Cancelled after %1").arg(took), {}, State::Info};
    if (query.state == "abandoned"_L1)
        return {LiveRows::tr("Abandoned after %1").arg(took), {}, State::Info};
    if (query.state == "failed"_L1)
        return {LiveRows::tr("Failed after %1").arg(took), {}, State::Warning};
    return {LiveRows::tr("Took %1").arg(took), {}, State::Degraded};
}

} // namespace

std::vector<Column> runningQueryColumns()
{
    return {{u"running"_s, LiveRows::tr("Running for"), true},
            {u"source"_s, LiveRows::tr("Data source")},
            {u"node"_s, LiveRows::tr("Node")},
            {u"query"_s, LiveRows::tr("Query")}};
}

std::vector<Row> runningQueryRows(const ClusterQueries &queries)
{
    std::vector<Row> rows;
    for (const QueriesAtNode &node : queries.nodes) {
        for (const QueryReport &query : node.result.value_or(NodeQueries()).running) {
            const QString path = u"/api/cluster/nodes/%1/queries/%2/cancel"_s.arg(node.id, QString::number(query.id));
            const QString source = sourceTextOf(query), text = shownTextOf(query);
            rows.push_back({
                path,
                {{durationText(query.ms), query.ms},
                 {source.left(60), {}, State::None, source},
                 {node.name, {}},
                 {text.simplified(), {}, State::None, text}},
            });
        }
    }
    return rows;
}

LiveEvent queryLiveEvent(const QueryReport &query, const QString &node)
{
    auto cells = liveEventCells(LiveRows::tr("Query"), queryEndCell(query), sourceTextOf(query), node, shownTextOf(query));
    cells.front().text = timeText(query.startedAt + query.ms);
    return {std::move(cells), query.sourceUid.isEmpty() ? QStringList() : QStringList{u"data-sources"_s, query.sourceUid}};
}

std::vector<Column> connectionColumns()
{
    return {{u"name"_s, LiveRows::tr("Node")},
            {u"connections"_s, LiveRows::tr("Connections"), true},
            {u"editors"_s, LiveRows::tr("Editors"), true, true},
            {u"channels"_s, LiveRows::tr("Channels"), true, true},
            {u"subscribers"_s, LiveRows::tr("Subscribers"), true},
            {u"rate"_s, LiveRows::tr("Messages/min"), true, true}};
}

std::vector<Row> connectionRows(const ClusterLive &live)
{
    std::vector<Row> rows;
    std::ranges::transform(live.nodes, std::back_inserter(rows), liveNodeRow);
    return rows;
}

std::vector<Column> liveEventColumns()
{
    return {{u"time"_s, LiveRows::tr("Time")}, {u"kind"_s, LiveRows::tr("Kind")}, {u"event"_s, LiveRows::tr("Event")},
            {u"name"_s, LiveRows::tr("Name")}, {u"node"_s, LiveRows::tr("Node")}, {u"details"_s, LiveRows::tr("Details")}};
}

std::vector<LiveEvent> liveEventsIn(const QString &channel, const JsonValue &data)
{
    if (channel != alertStatesChannel)
        return {dashboardLiveEvent(data)};
    return readResponse<AlertStateEvent>(data.json()).map(alertLiveEvents).value_or(std::vector<LiveEvent>());
}

LiveEvent connectionLiveEvent(const Cell &what, const QString &node, const QString &details)
{
    return {liveEventCells(LiveRows::tr("Connection"), what, {}, node, details), {}};
}

} // namespace mdash::console
