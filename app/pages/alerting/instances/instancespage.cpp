#include "pages/alerting/instances/instancespage.h"

#include "models/alertingrows.h"
#include "models/offthread.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "pages/alerting/silences/silenceform.h"
#include "widgets/banner.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

/// What a row stands for.
struct InstanceOfRule
{
    QString ruleUid;
    AlertLabels labels;
    friend bool operator==(const InstanceOfRule &, const InstanceOfRule &) = default;
};

namespace {

constexpr int mostInstancesOfRule = 1'000;

struct AllInstances
{
    std::vector<Row> rows;
    bool isCut = false;
};

std::vector<Column> allInstancesColumns()
{
    std::vector<Column> columns = alertInstanceColumns();
    columns.insert(columns.begin() + 1, {u"rule"_s, InstancesPage::tr("Rule")});
    return columns;
}

AllInstances allInstancesOf(const ListedRuleStates &states, const std::vector<ListedAlert> &quiet)
{
    std::map<QString, std::vector<ListedAlert>> quietByRule;
    for (const ListedAlert &alert : quiet)
        quietByRule[alert.ruleUid].push_back(alert);
    AllInstances all;
    for (const ListedRuleStates::Group &group : states.data.groups) {
        for (const ListedRuleState &rule : group.rules) {
            all.isCut = all.isCut || std::ssize(rule.alerts) == mostInstancesOfRule;
            for (Row &row : alertInstanceRows(rule.alerts, quietByRule[rule.uid])) {
                row.key.prepend(rule.uid + u'\n');
                row.cells.insert(row.cells.begin() + 1, {rule.title, {}, State::None, rule.title});
                row.value = QVariant::fromValue(InstanceOfRule{rule.uid, rule.alerts.at(row.value.toUInt()).labels});
                all.rows.push_back(std::move(row));
            }
        }
    }
    return all;
}

} // namespace

InstancesPage::InstancesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/instances"_s, tr("Instances"), tr("Alerting"), u"layers"_s}, parent), m_client(client),
      m_rows(allInstancesColumns()),
      m_view(alertingTable(m_rows, tr("Instances of all rules"), 2, tr("No alert fires or is pending."), this)),
      m_silence(new SilenceForm(client, jobs, this)), m_cut(new Banner(this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as state:firing team=db"), this);
    makeActs(*bar);
    m_view->sortByColumn(0, Qt::AscendingOrder);
    body().addWidget(bar);
    body().addWidget(m_silence);
    body().addWidget(m_cut);
    body().addWidget(m_view, 1);
    connect(m_view, &RowsView::selectionMoved, this, &InstancesPage::enableActs);
    connect(m_silence, &SilenceForm::made, this, &InstancesPage::refresh);
    enableActs();
}

void InstancesPage::makeActs(FilterBar &bar)
{
    const auto selected = [this] { return m_view->selectedValues().value(0).value<InstanceOfRule>(); };
    QAction *silence =
        addAction(icon(u"bell-off"_s), tr("Silence…"), this, [this, selected] { m_silence->open(matchersOfLabels(selected().labels)); });
    QAction *rule = addAction(icon(u"bell"_s), tr("Show the rule"), this,
                              [this, selected] { Q_EMIT pageWanted(u"alerting/rules"_s, selected().ruleUid); });
    QAction *copy = addAction(icon(u"copy"_s), tr("Copy labels"), this,
                              [selected] { QGuiApplication::clipboard()->setText(alertLabelsText(selected().labels)); });
    m_actsOnOne = {changesCluster(silence), rule, copy};
    for (QAction *act : std::as_const(m_actsOnOne))
        bar.add(act);
    connect(m_view, &RowsView::activated, rule, &QAction::trigger);
}

void InstancesPage::enableActs()
{
    const bool isOne = m_view->selectionModel()->selectedRows().size() == 1;
    for (QAction *act : std::as_const(m_actsOnOne))
        act->setEnabled(isOne);
}

/// One question at a time: in a storm the answer is large.
void InstancesPage::refresh()
{
    m_silence->refresh();
    m_isStale = std::exchange(m_isAsking, true);
    if (m_isStale)
        return;
    const QString path =
        ruleStatesPath + u"?state=firing&state=pending&state=error&state=nodata&limit_alerts=%1"_s.arg(mostInstancesOfRule);
    m_client.ask<ListedRuleStates>({.path = path}, this, [this](const Result<ListedRuleStates> &states) {
        if (!states) {
            m_isAsking = false;
            return setFailed(states.error());
        }
        using Alerts = std::vector<ListedAlert>;
        m_client.ask<Alerts>({.path = quietAlertsPath}, this,
                             [this, listed = *states](const Result<Alerts> &quiet) { showInstances(listed, quiet.value_or(Alerts())); });
    });
}

void InstancesPage::showInstances(const ListedRuleStates &states, const std::vector<ListedAlert> &quiet)
{
    const auto take = [this](const AllInstances &all) {
        m_rows.setRows(all.rows);
        if (all.isCut)
            m_cut->say(State::Info, {}, tr("Of each rule, only the first %1 instances are listed.").arg(mostInstancesOfRule));
        else
            m_cut->clear();
        enableActs();
        setReady();
        m_isAsking = false;
        if (m_isStale)
            refresh();
    };
    offThread(
        this, [states, quiet] { return allInstancesOf(states, quiet); }, take);
}

} // namespace mdash::console

#include "moc_instancespage.cpp"
