#include "pages/alerting/ha/outageview.h"

#include "models/alertingrows.h"
#include "models/texts.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/banner.h"
#include "widgets/freshness.h"

#include <QCheckBox>
#include <QLabel>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

OutageView::OutageView(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_nodes({{u"node"_s, tr("Node")},
                                                  {u"part"_s, tr("After the failure")},
                                                  {u"shards"_s, tr("Shards owned"), true},
                                                  {u"rules"_s, tr("Rules"), true}}),
      m_groups(
          {{u"group"_s, tr("Rule group")}, {u"rules"_s, tr("Rules"), true}, {u"from"_s, tr("Now")}, {u"to"_s, tr("After the failure")}}),
      m_choices(new QHBoxLayout), m_summary(new Banner(this))
{
    auto *prompt = new QHBoxLayout;
    prompt->addWidget(new QLabel(tr("Simulate the failure of:"), this));
    prompt->addLayout(m_choices);
    prompt->addStretch();
    auto *tables = new QHBoxLayout;
    tables->addWidget(alertingTable(m_nodes, tr("Nodes in the simulation"), 0, {}, this));
    tables->addWidget(alertingTable(m_groups, tr("Groups that fail over"), 0, tr("No rule group fails over."), this));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addLayout(prompt);
    layout->addWidget(m_summary);
    layout->addLayout(tables, 1);
}

void OutageView::setCluster(const ClusterReport &cluster)
{
    QStringList live;
    for (const MemberReport &node : cluster.nodes) {
        if (node.state != "gone"_L1)
            live.append(node.name);
    }
    for (auto box = m_boxes.begin(); box != m_boxes.end();) {
        if (live.contains(box->first)) {
            ++box;
            continue;
        }
        delete box->second;
        box = m_boxes.erase(box);
    }
    for (const QString &name : std::as_const(live)) {
        if (m_boxes.contains(name))
            continue;
        auto *box = new QCheckBox(QString(name).replace(u'&', u"&&"_s), this);
        const auto it = m_boxes.emplace(name, box).first;
        m_choices->insertWidget(static_cast<int>(std::distance(m_boxes.begin(), it)), box);
        connect(box, &QCheckBox::toggled, this, &OutageView::refresh);
    }
}

QString OutageView::query() const
{
    QString text;
    for (const auto &[name, box] : m_boxes) {
        if (box->isChecked())
            text += (text.isEmpty() ? u"?down="_s : u"&down="_s) + inAlertingPath(name);
    }
    return text;
}

void OutageView::refresh()
{
    m_client.fetch<AlertOutage>({.path = u"/api/alerting/simulate"_s + query()}, this,
                                [this, requested = query()](const Result<AlertOutage> &outage) {
                                    if (requested != query())
                                        return;
                                    showOutcome(*this, outage);
                                    if (outage) {
                                        showOutage(*outage);
                                        return showSummary(*outage);
                                    }
                                    showOutage({});
                                    if (outage.error().code == ErrorCode::NotFound)
                                        m_summary->showMessage(State::Warning, {}, tr("Not supported by this node's version."));
                                    else
                                        m_summary->showMessage(State::Warning, {}, outage.error().detail);
                                });
}

void OutageView::showOutage(const AlertOutage &outage)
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

void OutageView::showSummary(const AlertOutage &outage)
{
    if (std::ranges::none_of(outage.nodes, &NodeInOutage::isDown))
        return m_summary->showMessage(State::Info, {}, tr("Select a node to see which nodes would take over. Nothing is changed."));
    QStringList senders;
    qint64 shards = 0, moved = 0;
    for (const NodeInOutage &node : outage.nodes) {
        if (node.sends)
            senders.append(node.name);
        shards += node.shardsAfter;
        moved += node.isDown ? node.rulesBefore : 0;
    }
    if (senders.isEmpty())
        return m_summary->showMessage(State::Down, tr("No node would evaluate rules or send notifications."),
                                      tr("Pending notifications would wait in the database."));
    const QString sending = tr("Notifications would be sent by: %1.").arg(senders.join(u", "_s));
    if (shards == 0)
        return m_summary->showMessage(State::Down, tr("No node would evaluate rules."), sending);
    QStringList messages{tr("Rules that fail over: %1, within %2.").arg(moved).arg(durationText(outage.failoverMs))};
    if (moved > 0)
        messages.append(outage.mode == "all"_L1 ? tr("No evaluation is lost, because every node evaluates every rule.")
                                                : tr("Their evaluations during the failover are lost."));
    m_summary->showMessage(senders.size() > 1 ? State::Ok : State::Degraded, tr("Alerting continues."), (messages << sending).join(u' '));
}

} // namespace mdash::console

#include "moc_outageview.cpp"
