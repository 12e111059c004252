#include "pages/overview/alertingfigures.h"

#include "models/texts.h"
#include "widgets/card.h"
#include "widgets/freshness.h"
#include "widgets/rowsview.h"

#include <QGridLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

RowsView *figuresTable(KeyedModel &model, const QString &name, QWidget *parent)
{
    auto *view = new RowsView(model, parent);
    view->setAccessibleName(name);
    view->setWideColumn(0);
    view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    return view;
}

QString ruleFailoverText(const AlertOutage &outage)
{
    qint64 shards = 0, moved = 0;
    for (const NodeInOutage &node : outage.nodes) {
        shards += node.shardsAfter;
        moved += node.isDown ? node.rulesBefore : 0;
    }
    if (shards == 0)
        return {};
    const QString text = AlertingFigures::tr("Rules that fail over: %1, within %2.").arg(moved).arg(durationText(outage.failoverMs));
    if (moved == 0)
        return text;
    return text + u' ' +
           (outage.mode == "all"_L1 ? AlertingFigures::tr("No evaluation is lost, because another node already evaluates them.")
                                    : AlertingFigures::tr("Their evaluations during the failover are lost."));
}

} // namespace

AlertingFigures::AlertingFigures(ClusterClient &client, const ClusterStatusFeed &statusFeed, QWidget *parent)
    : QWidget(parent), m_client(client), m_statusFeed(statusFeed), m_evaluators(evaluatorColumns()),
      m_nodes({{u"node"_s, tr("Node")},
               {u"part"_s, tr("After the failure")},
               {u"shards"_s, tr("Shards owned"), true},
               {u"rules"_s, tr("Rules"), true}}),
      m_groups(
          {{u"group"_s, tr("Rule group")}, {u"rules"_s, tr("Rules"), true}, {u"from"_s, tr("Now")}, {u"to"_s, tr("After the failure")}}),
      m_mode(hintLabel({}, this)), m_summary(hintLabel({}, this)),
      m_evaluatorsView(figuresTable(m_evaluators, tr("Alerting by node"), this)), m_simulation(new QWidget(this))
{
    RowsView *groups = figuresTable(m_groups, tr("Groups that fail over"), this);
    groups->setEmptyText(tr("No rule group fails over."));
    auto *simulation = new QGridLayout(m_simulation);
    simulation->setContentsMargins({});
    simulation->addWidget(m_summary, 0, 0, 1, 2);
    simulation->addWidget(figuresTable(m_nodes, tr("Nodes in the simulation"), this), 1, 0, Qt::AlignTop);
    simulation->addWidget(groups, 1, 1, Qt::AlignTop);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    for (QWidget *part : std::initializer_list<QWidget *>{m_simulation, m_mode, m_evaluatorsView})
        layout->addWidget(part);
    m_simulation->hide();
}

void AlertingFigures::refresh(const QStringList &down)
{
    m_client.fetch<AlertShardsResponse>({.path = u"/api/alerting/shards"_s}, this, [this](const Result<AlertShardsResponse> &shards) {
        showOutcome(*m_evaluatorsView, shards);
        m_shards = shards ? std::optional(*shards) : std::nullopt;
        showNodes();
    });
    m_client.fetch<DeliveryStatus>({.path = u"/api/alerting/delivery-status"_s}, this, [this](const Result<DeliveryStatus> &totals) {
        m_totals = totals ? std::optional(*totals) : std::nullopt;
        showNodes();
    });
    if (std::exchange(m_down, down) != down)
        m_simulation->hide();
    if (down.isEmpty())
        return;
    m_client.fetch<AlertOutage>({.path = u"/api/alerting/simulate"_s + repeatedParameter(u"down"_s, down)}, this,
                                [this, down](const Result<AlertOutage> &outage) {
                                    if (down != m_down)
                                        return;
                                    showOutcome(*m_simulation, outage);
                                    showOutage(outage.value_or(AlertOutage()));
                                    m_summary->setText(outage ? ruleFailoverText(*outage) : QString(outage.error().detail));
                                    m_simulation->show();
                                });
}

void AlertingFigures::showNodes()
{
    if (m_statusFeed.cluster())
        m_evaluators.setRows(evaluatorRows(*m_statusFeed.cluster(), m_shards, m_totals));
    const QString mode = m_shards ? m_shards->mode : QString();
    m_mode->setText(mode == "all"_L1
                        ? tr("Each node that evaluates rules evaluates all of them, and the owner of a rule's shard stores its result.")
                    : mode == "shard"_L1 ? tr("Each node evaluates the rules of the shards that it owns.")
                                         : QString());
}

void AlertingFigures::showOutage(const AlertOutage &outage)
{
    const auto change = [](qint64 before, qint64 after) {
        return Cell{before == after ? QString::number(after) : u"%1 → %2"_s.arg(before).arg(after), after};
    };
    std::vector<Row> nodes, groups;
    for (const NodeInOutage &node : outage.nodes) {
        const Cell part = node.isDown            ? Cell{tr("Down"), {}, State::Down}
                          : !node.sends          ? Cell{tr("Not ready"), {}, State::Warning}
                          : node.shardsAfter > 0 ? Cell{tr("Evaluates and sends"), {}, State::Ok}
                                                 : Cell{tr("Sends"), {}, State::Ok};
        nodes.push_back(
            {node.name, {{node.name, {}}, part, change(node.shardsBefore, node.shardsAfter), change(node.rulesBefore, node.rulesAfter)}});
    }
    for (const GroupInOutage &group : outage.groups) {
        groups.push_back({u"%1/%2/%3"_s.arg(QString::number(group.orgId), group.folderUid, group.group),
                          {{group.group, {}},
                           alertCountCell(group.rules),
                           {group.from.isEmpty() ? u"–"_s : group.from, {}},
                           group.to.isEmpty() ? Cell{tr("Unassigned"), {}, State::Down} : Cell{group.to, {}}}});
    }
    m_nodes.setRows(nodes);
    m_groups.setRows(groups);
}

QString repeatedParameter(const QString &name, const QStringList &values)
{
    QString query;
    for (const QString &value : values)
        query += (query.isEmpty() ? u'?' : u'&') + name + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value));
    return query;
}

} // namespace mdash::console

#include "moc_alertingfigures.cpp"
