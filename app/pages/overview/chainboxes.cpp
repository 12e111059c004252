#include "pages/overview/chainboxes.h"

#include "client/clusterstatusfeed.h"
#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/hostdiagnosis.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

using PartKind = ChainPart::Kind;

struct ChainTexts
{
    Q_DECLARE_TR_FUNCTIONS(Chain)
};

ChainBox boxOfPart(const ChainPart &part, bool isCurrent)
{
    if (!isCurrent)
        return {part.id, part.kind, part.name, {ChainTexts::tr("Unknown"), {}, State::Unknown}, part.object};
    return {part.id, part.kind, part.name, chainPartCell(part), part.object, part.isSinglePoint, part.ifLost};
}

ChainBox boxWithId(const ChainReport &chain, const QString &id, PartKind kind, bool isCurrent)
{
    const auto part = std::ranges::find(chain.parts, id, &ChainPart::id);
    return part == chain.parts.end() ? ChainBox{id, kind} : boxOfPart(*part, isCurrent);
}

ChainBox balancerBoxOf(const Cell &seen, const ChainReport &chain, bool isCurrent)
{
    ChainBox box = boxWithId(chain, u"load-balancer"_s, PartKind::LoadBalancer, isCurrent);
    const Cell byNodes = std::exchange(box.state, seen);
    box.title = chainKindText(PartKind::LoadBalancer);
    if (box.ifLost)
        box.state.tip = byNodes.text + u'\n' + seen.tip;
    if (seen.state == State::Ok && byNodes.state == State::Warning)
        box.state = {byNodes.text, {}, State::Warning, seen.tip};
    if (seen.state == State::Unknown && byNodes.state == State::Ok) // such as with a certificate that only the nodes trust
        box.state = {ChainTexts::tr("The nodes reach it."), {}, State::Ok, box.state.tip};
    return box;
}

ChainBox nodeBoxOf(const ClusterStatusFeed &statusFeed, const MemberReport &node, const ChainReport &chain, bool isCurrent)
{
    ChainBox box = boxWithId(chain, u"node:"_s + node.id, PartKind::Node, isCurrent);
    const Cell work = std::exchange(box.state, stateCell(node, statusFeed.cluster()->now));
    const std::optional<OutageReport> outage = statusFeed.outage();
    box.title = box.object = node.name;
    if (outage && outage->sender == node.name)
        box.state = {ChainTexts::tr("Sends in outage mode."), {}, State::Warning, box.state.text};
    else if (box.state.state == State::Ok && work.state == State::Ok && !outage)
        box.state.tip = std::exchange(box.state.text, work.text);
    if (node.self && box.state.state != State::Down)
        box.state.tip = QString(box.state.tip + u'\n' + ChainTexts::tr("The console is connected to this node.")).trimmed();
    return box;
}

/// In an outage, the hosts are as the nodes find them. If no host is known, one box stands for the whole database.
void addDatabaseBoxes(std::vector<ChainBox> &boxes, const ClusterStatusFeed &statusFeed, const ChainReport &chain, bool isCurrent)
{
    const Cell seen = databaseCell(statusFeed);
    const DatabaseReport &database = statusFeed.cluster()->database;
    const std::size_t first = boxes.size();
    for (const HostDiagnosis diagnosis = diagnoseHosts(statusFeed.findings()); const auto &[address, state] : diagnosis.hosts)
        boxes.push_back({u"database:"_s + address, PartKind::Database, address, state});
    if (boxes.size() > first)
        return;
    for (const ChainPart &part : chain.parts) {
        if (part.kind == PartKind::Database)
            boxes.push_back(boxOfPart(part, isCurrent));
    }
    if (boxes.size() == first)
        boxes.push_back({u"database:"_s, PartKind::Database});
    for (ChainBox &box : std::span(boxes).subspan(first)) {
        const bool isOnlyHost = boxes.size() == first + 1;
        if (box.title.isEmpty() || (isOnlyHost && !isCurrent && seen.state != State::Ok))
            box.state = seen;
        if (box.title.isEmpty())
            box.title = database.kind.isEmpty() ? chainKindText(PartKind::Database) : databaseProductText(database.kind, database.version);
    }
}

} // namespace

std::vector<ChainBox> chainBoxesOf(const ClusterStatusFeed &statusFeed, const ChainReport &chain, bool isCurrent)
{
    std::vector<ChainBox> boxes;
    if (!statusFeed.cluster())
        return boxes;
    if (const Cell balancer = balancerCell(statusFeed); !balancer.text.isEmpty())
        boxes.push_back(balancerBoxOf(balancer, chain, isCurrent));
    for (const MemberReport &node : statusFeed.cluster()->nodes)
        boxes.push_back(nodeBoxOf(statusFeed, node, chain, isCurrent));
    addDatabaseBoxes(boxes, statusFeed, chain, isCurrent);
    for (const ChainPart &part : chain.parts) {
        if (part.kind > PartKind::Database)
            boxes.push_back(boxOfPart(part, isCurrent));
    }
    return boxes;
}

QString chainKindText(PartKind kind)
{
    switch (kind) {
    case PartKind::LoadBalancer: return ChainTexts::tr("Load balancer");
    case PartKind::Node: return ChainTexts::tr("Node");
    case PartKind::Database: return ChainTexts::tr("Database");
    case PartKind::Source: return ChainTexts::tr("Data source");
    case PartKind::Replica: return ChainTexts::tr("Replica");
    case PartKind::Receiver: break;
    }
    return ChainTexts::tr("Contact point");
}

Cell outcomeCell(const LossOutcome &outcome)
{
    const auto byLevel = [](ServiceLevel level, const QStringList &texts) { return texts.at(static_cast<qsizetype>(level)); };
    QStringList sentences{
        byLevel(outcome.users,
                {ChainTexts::tr("Users are served."), ChainTexts::tr("Users are served in part."), ChainTexts::tr("No user is served.")}),
        byLevel(outcome.rules,
                {ChainTexts::tr("Rules are evaluated."), ChainTexts::tr("Some rules fail."), ChainTexts::tr("No rule is evaluated.")}),
        byLevel(outcome.notifications, {ChainTexts::tr("Notifications are sent."), ChainTexts::tr("Some notifications wait."),
                                        ChainTexts::tr("No notification is sent.")})};
    std::ranges::transform(outcome.effects, std::back_inserter(sentences), serverText);
    for (const UserText &assumption : outcome.assumptions)
        sentences.append(ChainTexts::tr("Assumed: %1").arg(serverText(assumption)));
    const ServiceLevel worst = std::max({outcome.users, outcome.rules, outcome.notifications});
    return {sentences.join(u' '),
            {},
            worst == ServiceLevel::None      ? State::Down
            : worst == ServiceLevel::Limited ? State::Warning
                                             : State::Ok};
}

std::vector<Column> chainColumns()
{
    return {{u"kind"_s, ChainTexts::tr("Kind")},
            {u"name"_s, ChainTexts::tr("Name")},
            {u"state"_s, ChainTexts::tr("State")},
            {u"single"_s, ChainTexts::tr("Single point of failure")},
            {u"lost"_s, ChainTexts::tr("Without it")}};
}

std::vector<Row> chainRows(const std::vector<ChainBox> &boxes)
{
    std::vector<Row> rows;
    for (const ChainBox &box : boxes) {
        const Cell single{!box.ifLost ? u"–"_s : box.isSinglePoint ? ChainTexts::tr("Yes") : ChainTexts::tr("No")};
        rows.push_back({box.id,
                        {{chainKindText(box.kind), static_cast<int>(rows.size())},
                         {box.title},
                         box.state,
                         single,
                         box.ifLost ? outcomeCell(*box.ifLost) : Cell{u"–"_s}}});
    }
    return rows;
}

} // namespace mdash::console
