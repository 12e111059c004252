#include "pages/alerting/rules/alertruledetail.h"

#include "client/servertext.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/rules/alertrulehistory.h"
#include "widgets/banner.h"

#include <QFontDatabase>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AlertRuleDetail::AlertRuleDetail(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_instances(alertInstanceColumns()), m_reasons(alertReasonColumns()),
      m_queries(alertQueryColumns()), m_title(alertingHeading({}, this)), m_note(new Banner(this)), m_tabs(alertingTabs(this)),
      m_instancesView(alertingTable(m_instances, tr("Instances"), 1, tr("Each series that the rule finds is listed here."), this)),
      m_history(new AlertRuleHistory(this)), m_yaml(new QPlainTextEdit(this))
{
    RowsView *reasons = alertingTable(m_reasons, tr("Who was told"), 1, tr("Nothing fires, so there is nothing to tell."), this);
    m_instancesView->setSelectionMode(QAbstractItemView::SingleSelection);
    m_yaml->setReadOnly(true);
    m_yaml->setTabChangesFocus(true);
    m_yaml->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_yaml->setAccessibleName(tr("YAML"));
    for (QWidget *tab :
         std::initializer_list<QWidget *>{m_instancesView, m_history, reasons, alertingTable(m_queries, tr("Query"), 3, {}, this), m_yaml})
        m_tabs->addTab(tab, tab->accessibleName());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 6, 0, 0);
    layout->addWidget(m_title);
    layout->addWidget(m_note);
    layout->addWidget(m_tabs, 1);
    connect(m_tabs, &QTabWidget::currentChanged, this, &AlertRuleDetail::load);
    connect(reasons, &RowsView::activated, this, [this](const QModelIndex &row) {
        if (const QString nkey = row.data(KeyedModel::ValueRole).toString(); !nkey.isEmpty())
            Q_EMIT messageWanted(nkey);
    });
    showRule({}, {});
}

void AlertRuleDetail::showRule(const RuleListEntry &rule, const std::vector<ListedAlert> &quiet)
{
    if (rule.uid != m_rule.uid) {
        for (KeyedModel *model : {&m_instances, &m_reasons, &m_queries})
            model->setRows({});
        m_history->showChanges({});
        m_listed.clear();
        m_yaml->clear();
    }
    m_rule = rule;
    m_quiet = quiet;
    m_title->setText(rule.uid.isEmpty() ? tr("Choose one rule to see its instances.") : rule.title);
    showNote({});
    load();
}

void AlertRuleDetail::showNote(const QString &failure)
{
    const QString problem = failure.isEmpty() ? serverText(m_rule.lastError) : failure, fixed = whyAlertRuleIsFixed(m_rule.provenance);
    if (problem.isEmpty() && fixed.isEmpty())
        m_note->clear();
    else
        m_note->say(problem.isEmpty() ? State::Info : State::Warning, problem.left(1000), fixed);
}

template<class Type>
void AlertRuleDetail::ask(const QString &path, std::function<void(const Type &)> take)
{
    m_client.ask<Type>({.path = path}, this, [this, uid = m_rule.uid, take](const Result<Type> &answer) {
        if (uid == m_rule.uid)
            answer ? take(*answer) : showNote(answer.error().detail);
    });
}

void AlertRuleDetail::load()
{
    if (m_rule.uid.isEmpty())
        return;
    const QString uid = inAlertingPath(m_rule.uid);
    switch (m_tabs->currentIndex()) {
    case Instances:
        return ask<ListedRuleStates>(ruleStatesPath + u"?limit_alerts=1000&rule_uid="_s + uid, [this](const ListedRuleStates &states) {
            const auto &groups = states.data.groups;
            m_listed = groups.empty() || groups.front().rules.empty() ? std::vector<ListedInstance>() : groups.front().rules.front().alerts;
            m_instances.setRows(alertInstanceRows(m_listed, m_quiet));
        });
    case History:
        return ask<StateChangeList>(u"/api/alerting/history?limit=%1&rule="_s.arg(AlertRuleHistory::mostChanges) + uid,
                                    [this](const StateChangeList &changes) { m_history->showChanges(changes); });
    case Reasons:
        return ask<AlertExplanation>(u"/api/alerting/explain?rule="_s + uid,
                                     [this](const AlertExplanation &why) { m_reasons.setRows(alertReasonRows(why)); });
    case Query:
        return ask<RuleForm>(alertRulePath(m_rule.uid), [this](const RuleForm &form) { m_queries.setRows(alertQueryRows(form.rule)); });
    default: return loadYaml();
    }
}

void AlertRuleDetail::loadYaml()
{
    const QString path = u"/api/ruler/grafana/api/v1/export/rules?format=yaml&ruleUid="_s + inAlertingPath(m_rule.uid);
    m_client.send({.path = path}, this, [this, uid = m_rule.uid](const Result<ApiAnswer> &answer) {
        if (uid != m_rule.uid)
            return;
        if (!answer)
            return showNote(answer.error().detail);
        if (const QString text = QString::fromUtf8(answer->body); text != textAsTyped(*m_yaml))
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
    if (!instance())
        return {{u"__alert_rule_uid__"_s, m_rule.uid}};
    return matchersOfLabels(labels());
}

} // namespace mdash::console

#include "moc_alertruledetail.cpp"
