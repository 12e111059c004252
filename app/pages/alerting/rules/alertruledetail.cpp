#include "pages/alerting/rules/alertruledetail.h"

#include "models/texts.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/rules/alertrulehistory.h"
#include "pages/alerting/rules/rulegraph.h"
#include "widgets/banner.h"
#include "widgets/freshness.h"

#include <QFontDatabase>
#include <QPlainTextEdit>
#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QPlainTextEdit *ruleTextView(const QString &name, QWidget *parent)
{
    auto *view = new QPlainTextEdit(parent);
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    view->setAccessibleName(name);
    return view;
}

QString ruleVersionsText(const RuleVersionList &list)
{
    QStringList lines;
    for (const RuleVersion &each : list.versions) {
        lines << AlertRuleDetail::tr("%1 saved version %2 at %3.")
                     .arg(each.updatedBy, QString::number(each.version), timeText(each.updatedAt));
        for (const RuleChange &change : each.changes) {
            lines << u"  "_s + QString::fromStdString(change.path);
            for (const auto &[sign, value] : {std::pair(u"  - "_s, change.before.text), std::pair(u"  + "_s, change.after.text)}) {
                if (value != "null")
                    lines << sign + QString::fromStdString(value);
            }
        }
        lines << QString();
    }
    return lines.join(u'\n');
}

} // namespace

AlertRuleDetail::AlertRuleDetail(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_instances(alertInstanceColumns()), m_reasons(alertReasonColumns()),
      m_queries(alertQueryColumns()), m_pane(new DetailPane(tr("Select one rule to see its instances and history."), this)),
      m_note(new Banner(this)), m_cut(new Banner(this)), m_tabs(alertingTabs(this)),
      m_instancesView(alertingTable(m_instances, tr("Instances"), 1, tr("The rule has no instances."), this)),
      m_history(new AlertRuleHistory(this)), m_versions(ruleTextView(tr("Versions"), this)), m_yaml(ruleTextView(tr("YAML"), this)),
      m_graph(new RuleGraph(client, this))
{
    RowsView *reasons = alertingTable(m_reasons, tr("Notifications"), 2, tr("No alert of this rule is firing."), this);
    m_instancesView->setSelectionMode(QAbstractItemView::SingleSelection);
    for (QWidget *tab : std::initializer_list<QWidget *>{m_instancesView, m_history, reasons,
                                                         alertingTable(m_queries, tr("Query"), 3, {}, this), m_versions, m_yaml})
        m_tabs->addTab(tab, tab->accessibleName());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_pane);
    m_tabs->setMinimumHeight(240);
    m_tabs->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_pane->addAboveFacts(m_graph);
    m_pane->addSection(m_note);
    m_pane->addSection(m_tabs, 1);
    m_pane->addSection(m_cut);
    connect(m_tabs, &QTabWidget::currentChanged, this, &AlertRuleDetail::load);
    connect(reasons, &RowsView::activated, this, [this](const QModelIndex &row) {
        if (const QString idempotencyKey = row.data(KeyedModel::ValueRole).toString(); !idempotencyKey.isEmpty())
            Q_EMIT messageRequested(idempotencyKey);
    });
    showRule({}, {});
}

void AlertRuleDetail::showRule(const RuleListEntry &rule, const AlertRuleFacts &facts)
{
    if (rule.uid != m_rule.uid) {
        for (KeyedModel *model : {&m_instances, &m_reasons, &m_queries})
            model->setRows({});
        m_history->showChanges({});
        m_listed.clear();
        m_versions->clear();
        m_yaml->clear();
        m_cut->clear();
        for (int tab = 0; tab < m_tabs->count(); ++tab)
            setFreshness(*m_tabs->widget(tab), Freshness::Loading);
    }
    m_rule = rule;
    m_suppressed = facts.quiet;
    if (m_suppressed)
        std::erase_if(*m_suppressed, [&rule](const ListedAlert &alert) { return alert.ruleUid != rule.uid; });
    m_sourceNames = facts.sourceNames;
    rule.uid.isEmpty() ? m_pane->clear() : m_pane->setDetail(rule.title, alertRuleFacts(rule, facts));
    m_graph->showRule(rule);
    showNote({});
    load();
}

void AlertRuleDetail::showNote(const QString &failure)
{
    const QString problem = failure.isEmpty() ? ruleProblem(m_rule) : failure, fixed = ruleReadOnlyReason(m_rule.provenance);
    if (problem.isEmpty() && fixed.isEmpty())
        m_note->clear();
    else
        m_note->showMessage(problem.isEmpty() ? State::Info : State::Warning, problem.left(1000), fixed);
}

template<class Type>
void AlertRuleDetail::fetch(const QString &path, std::function<void(const Type &)> take)
{
    m_client.fetch<Type>({.path = path}, this, [this, uid = m_rule.uid, tab = m_tabs->currentWidget(), take](const Result<Type> &response) {
        if (uid != m_rule.uid)
            return;
        showOutcome(*tab, response);
        response ? take(*response) : showNote(response.error().detail);
    });
}

void AlertRuleDetail::load()
{
    if (m_rule.uid.isEmpty())
        return;
    const QString uid = inAlertingPath(m_rule.uid);
    switch (m_tabs->currentIndex()) {
    case Instances:
        return fetch<ListedRuleStates>(ruleStatesPath + u"?limit_alerts=1000&rule_uid="_s + uid,
                                       [this](const ListedRuleStates &states) { showInstances(states); });
    case History:
        return fetch<StateChangeList>(u"/api/alerting/history?limit=%1&rule="_s.arg(AlertRuleHistory::maxChanges) + uid,
                                      [this](const StateChangeList &changes) { m_history->showChanges(changes); });
    case Reasons:
        return fetch<AlertExplanation>(u"/api/alerting/explain?rule="_s + uid,
                                       [this](const AlertExplanation &reason) { m_reasons.setRows(alertReasonRows(reason)); });
    case Query:
        return fetch<RuleForm>(alertRulePath(m_rule.uid),
                               [this](const RuleForm &form) { m_queries.setRows(alertQueryRows(form.rule, m_sourceNames)); });
    case Versions:
        return fetch<RuleVersionList>(alertRulePath(m_rule.uid) + "/versions"_L1, [this](const RuleVersionList &list) {
            if (const QString text = ruleVersionsText(list); text != textAsTyped(*m_versions))
                m_versions->setPlainText(text);
        });
    default: return loadYaml();
    }
}

void AlertRuleDetail::showInstances(const ListedRuleStates &states)
{
    const auto &groups = states.data.groups;
    const ListedRuleState state = groups.empty() || groups.front().rules.empty() ? ListedRuleState() : groups.front().rules.front();
    m_listed = state.alerts;
    m_instances.setRows(alertInstanceRows(m_listed, m_suppressed));
    qint64 all = 0;
    for (const auto &[name, count] : state.totals)
        all += count;
    all > std::ssize(m_listed) ? m_cut->showMessage(State::Info, {}, tr("%1 of %2 instances are listed.").arg(m_listed.size()).arg(all))
                               : m_cut->clear();
}

void AlertRuleDetail::loadYaml()
{
    const QString path = u"/api/ruler/grafana/api/v1/export/rules?format=yaml&ruleUid="_s + inAlertingPath(m_rule.uid);
    m_client.send({.path = path}, this, [this, uid = m_rule.uid](const Result<ApiResponse> &response) {
        if (uid != m_rule.uid)
            return;
        if (!response)
            return showNote(response.error().detail);
        if (const QString text = QString::fromUtf8(response->body); text != textAsTyped(*m_yaml))
            m_yaml->setPlainText(text);
    });
}

const ListedInstance *AlertRuleDetail::instance() const
{
    const QVariantList selected = m_instancesView->selectedValues();
    return selected.isEmpty() || m_tabs->currentIndex() != Instances ? nullptr : &m_listed.at(selected.first().toUInt());
}

AlertLabels AlertRuleDetail::labels() const
{
    const ListedInstance *selected = instance();
    return selected ? selected->labels : m_rule.labels;
}

std::vector<ListedMatcher> AlertRuleDetail::matchers() const
{
    return matchersOfInstance(m_rule.uid, instance() ? labels() : AlertLabels());
}

} // namespace mdash::console

#include "moc_alertruledetail.cpp"
