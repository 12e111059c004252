#include "pages/alerting/instances/instancespage.h"

#include "api/alerting/clusteralert.h"
#include "models/alertingrows.h"
#include "models/offthread.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/instancelabels.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "pages/alerting/silences/silenceform.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

/// The value of a row. A rule's row has no labels.
struct InstanceOfRule
{
    QString ruleUid, ruleTitle;
    AlertLabels labels, annotations;
    bool isFiring = false;
    friend bool operator==(const InstanceOfRule &, const InstanceOfRule &) = default;
};

namespace {

constexpr int maxInstancesPerRule = 1'000;
constexpr QLatin1StringView ownProblemsName(clusterAlertName.data());

/// The cluster's own alerts have no rule, so the list of rules lacks them.
void addOwnProblems(ListedRuleStates &states, const std::vector<ListedAlert> &alerts)
{
    ListedRuleState rule{.uid = clusterRuleUid, .title = InstancesPage::tr("Problems of the cluster")};
    for (const ListedAlert &alert : alerts) {
        if (alert.ruleUid == clusterRuleUid)
            rule.alerts.push_back({.labels = alert.labels, .state = u"Alerting"_s, .activeAt = alert.startsAt});
    }
    states.data.groups.push_back({{rule}});
}

struct AllInstances
{
    std::vector<Row> rows;
    bool isCut = false;
};

std::vector<Column> allInstancesColumns()
{
    std::vector<Column> columns = alertInstanceColumns();
    std::swap(columns[0], columns[1]);
    columns[0].title = InstancesPage::tr("Rule and labels");
    columns.push_back({u"rule"_s, InstancesPage::tr("Rule")}); // hidden; used only by the filter
    return columns;
}

/// Returns the rule's row, with its instances as children and the worst of their states.
Row ruleWithInstances(const ListedRuleState &rule, const SuppressedAlerts &quiet)
{
    std::vector<Row> instances = alertInstanceRows(rule.alerts, quiet);
    const Cell worst = alertStateCell(
        std::ranges::min(rule.alerts, {}, [](const ListedInstance &each) { return alertStateCell(each.state).order.toInt(); }).state);
    qint64 firing = 0;
    for (Row &row : instances) {
        const ListedInstance &instance = rule.alerts.at(row.value.toUInt());
        const bool isFiring = !instance.state.startsWith("Pending"_L1) && !instance.state.startsWith("Normal"_L1);
        firing += isFiring ? 1 : 0;
        row.key.prepend(rule.uid + u'\n');
        std::swap(row.cells[0], row.cells[1]);
        if (row.cells[0].chips.isEmpty())
            row.cells[0] = labelsCell(instance.labels);
        row.cells.push_back({rule.title, {}});
        row.value = QVariant::fromValue(InstanceOfRule{rule.uid, rule.title, instance.labels, instance.annotations, isFiring});
    }
    const Cell title{
        .text = u"%1 (%2)"_s.arg(rule.title, QString::number(instances.size())), .order = {}, .tip = rule.title, .icon = u"bell"_s};
    return {rule.uid,
            {title, withSuppression(worst, rule.uid, firing, quiet)},
            std::move(instances),
            QVariant::fromValue(InstanceOfRule{rule.uid, rule.title, {}, {}})};
}

AllInstances allInstancesOf(const ListedRuleStates &states, const Result<std::vector<ListedAlert>> &quiet)
{
    std::map<QString, std::vector<ListedAlert>> quietByRule;
    for (std::size_t i = 0; quiet && i < quiet->size(); ++i)
        quietByRule[(*quiet)[i].ruleUid].push_back((*quiet)[i]);
    AllInstances all;
    for (const ListedRuleStates::Group &group : states.data.groups) {
        for (const ListedRuleState &rule : group.rules) {
            all.isCut = all.isCut || std::ssize(rule.alerts) == maxInstancesPerRule;
            if (!rule.alerts.empty())
                all.rows.push_back(ruleWithInstances(rule, quiet ? SuppressedAlerts(quietByRule[rule.uid]) : std::nullopt));
        }
    }
    return all;
}

/// Returns the cells of the instance's row, followed by all labels and the remaining annotations.
std::vector<Fact> factsOfInstance(const InstanceOfRule &instance, const std::vector<Column> &columns, const std::vector<Cell> &cells)
{
    std::vector<Fact> facts;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        if (columns[i].id != "rule"_L1 && columns[i].id != "labels"_L1)
            facts.push_back({columns[i].title, cells[i]});
    }
    facts.push_back({InstancesPage::tr("Labels"), labelsCell(instance.labels)});
    for (const auto &[name, text] : instance.annotations) {
        if (name != "summary" && name != "grafana_state_reason" && !name.starts_with("__"))
            facts.push_back({name == "description" ? InstancesPage::tr("Description") : QString::fromStdString(name),
                             {QString::fromStdString(text), {}}});
    }
    return facts;
}

} // namespace

InstancesPage::InstancesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/instances"_s, tr("Instances"), tr("Alerting"), u"flame"_s, u"alerting/rules"_s}, parent), m_client(client),
      m_rows(allInstancesColumns()),
      m_view(alertingTable(m_rows, tr("Instances of all rules"), 0, tr("No alerts are firing or pending."), this)),
      m_detail(new DetailPane(tr("Select an instance to see its labels and annotations."), this)),
      m_silence(new SilenceForm(client, jobs, this)), m_acknowledgement(new AcknowledgeForm(client, jobs, this)), m_cut(new Banner(this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as state:firing team=db"), this);
    createActions(*bar);
    m_view->sortByColumn(1, Qt::AscendingOrder);
    m_view->setRootIsDecorated(true);
    m_view->setIndentation(14);
    m_view->setExpandsOnDoubleClick(false);
    for (int column = 3; column < m_rows.columnCount(); ++column) // leaves room for the labels; the detail pane shows these columns
        m_view->hideColumn(column);
    connect(&m_view->rows(), &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &above, int first, int last) {
        for (int row = first; row <= last && !above.isValid(); ++row) {
            constexpr int mostUnfolded = 10;
            if (const QModelIndex rule = m_view->rows().index(row, 0); m_view->rows().rowCount(rule) <= mostUnfolded)
                m_view->expand(rule);
        }
    });
    body().addWidget(bar);
    body().addWidget(m_cut);
    body().addWidget(listAndDetail(m_view, detailOrForms(m_detail, {m_silence, m_acknowledgement})), 1);
    connect(m_view, &RowsView::selectionMoved, this, &InstancesPage::showSelected);
    connect(m_silence, &SilenceForm::created, this, &InstancesPage::refresh);
    connect(m_acknowledgement, &AcknowledgeForm::acknowledged, this, [this] {
        m_view->setFocus();
        refresh();
    });
    showSelected();
}

void InstancesPage::createActions(FilterBar &bar)
{
    const auto selected = [this] { return m_view->selectedValues().value(0).value<InstanceOfRule>(); };
    m_acknowledge = addAction(icon(u"check"_s), tr("Acknowledge…"), this, [this] { m_acknowledgement->open(selectedFiring()); });
    m_acknowledge->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_A);
    bar.add(needsPermission(changesCluster(m_acknowledge), u"alert.rules:write"_s));
    QAction *silence = addAction(icon(u"bell-off"_s), tr("Silence…"), this, [this, selected] {
        std::vector<ListedMatcher> matchers = matchersOfInstance(selected().ruleUid, selected().labels);
        if (selected().ruleUid == clusterRuleUid && selected().labels.empty())
            matchers.push_back({u"alertname"_s, ownProblemsName});
        if (selected().ruleUid == clusterRuleUid)
            matchers.erase(matchers.begin());
        m_silence->open(matchers, selected().ruleTitle);
    });
    QAction *rule = addAction(icon(u"bell"_s), tr("Go to rule"), this, [this, selected] {
        const QString uid = selected().ruleUid;
        uid == clusterRuleUid ? Q_EMIT pageRequested(u"overview"_s, {}) : Q_EMIT pageRequested(u"alerting/rules"_s, uid);
    });
    QAction *copy = addAction(icon(u"copy"_s), tr("Copy labels"), this,
                              [selected] { QGuiApplication::clipboard()->setText(alertLabelsText(selected().labels)); });
    m_actionsOnOne = {needsPermission(changesCluster(silence), u"alert.rules:write"_s), rule, copy};
    for (QAction *action : std::as_const(m_actionsOnOne))
        bar.add(action);
    m_view->setDefaultAction(rule);
}

QStringList InstancesPage::unsavedChanges() const
{
    return m_silence->unsavedDraft() + m_acknowledgement->unsavedDraft();
}

AcknowledgeForm::Instances InstancesPage::selectedFiring() const
{
    AcknowledgeForm::Instances instances;
    const auto add = [&instances](const QModelIndex &row) {
        if (const auto instance = row.data(KeyedModel::ValueRole).value<InstanceOfRule>(); instance.isFiring)
            instances.emplace(instance.ruleUid, alertLabelsText(instance.labels));
    };
    for (const QModelIndex &row : m_view->selectionModel()->selectedRows()) {
        add(row);
        for (int child = 0; child < m_view->rows().rowCount(row); ++child) // only those that the filter shows
            add(m_view->rows().index(child, 0, row));
    }
    return instances;
}

void InstancesPage::showSelected()
{
    m_acknowledge->setEnabled(!selectedFiring().empty());
    const bool isOne = m_view->selectionModel()->selectedRows().size() == 1;
    for (QAction *action : std::as_const(m_actionsOnOne))
        action->setEnabled(isOne);
    m_actionsOnOne.last()->setEnabled(isOne &&
                                      m_view->selectionModel()->selectedRows().first().parent().isValid()); // a rule has no labels to copy
    if (!isOne)
        return m_detail->clear();
    const auto instance = m_view->selectedValues().first().value<InstanceOfRule>();
    m_detail->setDetail(instance.ruleTitle,
                        factsOfInstance(instance, m_rows.columns(), m_rows.cells(m_rows.find(m_view->selectedKeys().first()))));
}

/// Sends one request at a time, because the response is large during an alert storm.
void InstancesPage::refresh()
{
    m_silence->refresh();
    m_isStale = std::exchange(m_isFetching, true);
    if (m_isStale)
        return;
    const QString path =
        ruleStatesPath + u"?state=firing&state=pending&state=error&state=nodata&limit_alerts=%1"_s.arg(maxInstancesPerRule);
    m_client.fetch<ListedRuleStates>({.path = path}, this, [this](const Result<ListedRuleStates> &states) {
        if (!states) {
            m_isFetching = false;
            return setFailed(states.error());
        }
        using Alerts = std::vector<ListedAlert>;
        const QString ownPath = alertmanagerPath + "/alerts?details=true&filter=alertname%3D"_L1 + ownProblemsName;
        m_client.fetch<Alerts>({.path = ownPath}, this, [this, listed = *states](const Result<Alerts> &own) mutable {
            if (!own)
                return showInstances(listed, own);
            addOwnProblems(listed, *own);
            m_client.fetch<Alerts>({.path = quietAlertsPath}, this,
                                   [this, listed](const Result<Alerts> &quiet) { showInstances(listed, quiet); });
        });
    });
}

void InstancesPage::showInstances(const ListedRuleStates &states, const Result<std::vector<ListedAlert>> &quiet)
{
    const auto take = [this, problem = quiet ? UserText() : quiet.error().detail](const AllInstances &all) {
        m_rows.setRows(all.rows);
        if (!problem.isEmpty())
            m_cut->showMessage(State::Warning, tr("It is unknown which alerts are silenced."), problem);
        else if (all.isCut)
            m_cut->showMessage(State::Info, {}, tr("Only the first %1 instances of each rule are listed.").arg(maxInstancesPerRule));
        else
            m_cut->clear();
        showSelected();
        setReady();
        m_isFetching = false;
        if (m_isStale)
            refresh();
    };
    offThread(this, [states, quiet] { return allInstancesOf(states, quiet); }, take);
}

} // namespace mdash::console

#include "moc_instancespage.cpp"
