#include "pages/alerting/rules/alertrulelist.h"

#include "models/alertingrows.h"
#include "pages/alerting/common/alertingwidgets.h"

#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Returns the key and the title of the group that @p rule belongs to.
std::pair<QString, QString> groupOfRule(const RuleListEntry &rule, const AlertRuleFacts &facts, RuleGrouping grouping)
{
    if (grouping == RuleGrouping::Folder)
        return {rule.folderUid + u'\n' + rule.group, rule.folderTitle + u" › "_s + rule.group};
    if (grouping == RuleGrouping::State)
        return {listedRuleState(rule), alertStateCell(listedRuleState(rule)).text};
    const auto state = facts.states.find(rule.uid);
    const QStringList uids = state == facts.states.end() ? QStringList() : state->second.sources;
    QStringList names;
    for (const QString &uid : uids)
        names.append(facts.sourceNames.value(uid, uid));
    return {uids.join(u'\n'), names.isEmpty() ? u"–"_s : names.join(u", "_s)};
}

/// A group has the worst state of its rules.
std::vector<Row> groupedRuleRows(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts, RuleGrouping grouping)
{
    std::vector<Row> rows = alertRuleRows(rules, facts);
    if (grouping == RuleGrouping::None)
        return rows;
    std::map<std::pair<QString, QString>, std::vector<Row>> groups;
    for (std::size_t i = 0; i < rules.size(); ++i)
        groups[groupOfRule(rules[i], facts, grouping)].push_back(std::move(rows[i]));
    rows.clear();
    for (auto &[group, members] : groups) {
        Cell worst = std::ranges::min(members, {}, [](const Row &row) { return row.cells.at(0).order.toInt(); }).cells.at(0);
        worst.tip.clear();
        if (worst.state == State::Firing) // what suppresses one rule need not suppress the others
            worst = alertStateCell(u"firing"_s);
        const Cell title{u"%1 (%2)"_s.arg(group.second, QString::number(members.size())), {}};
        rows.push_back({u'\n' + group.first, {worst, title}, std::move(members)});
    }
    return rows;
}

} // namespace

AlertRuleList::AlertRuleList(QWidget *parent)
    : QWidget(parent), m_rows(alertRuleColumns()),
      m_view(alertingTable(m_rows, tr("Alert rules"), 1, tr("No alert rules match. Change the search, or create a rule with “New rule”."),
                           this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_view);
    connect(m_view, &RowsView::selectionMoved, this, &AlertRuleList::selectionMoved);
    connect(&m_view->rows(), &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &above, int first, int last) {
        for (int row = first; row <= last && !above.isValid() && m_view->rootIsDecorated(); ++row)
            m_view->expand(m_view->rows().index(row, 0));
    });
}

void AlertRuleList::showRules(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts, RuleGrouping grouping)
{
    const QStringList keys = m_view->selectedKeys();
    const QString current = m_view->currentIndex().data(KeyedModel::KeyRole).toString();
    {
        const QSignalBlocker quiet(this);
        m_view->setAutoScroll(false);
        m_view->setRootIsDecorated(grouping != RuleGrouping::None);
        m_rows.setRows(groupedRuleRows(rules, facts, grouping));
        if (m_view->selectedKeys() != keys)
            selectAgain(keys, current);
        m_view->setAutoScroll(true);
    }
    if (m_view->selectedKeys() != keys)
        Q_EMIT selectionMoved();
}

void AlertRuleList::selectAgain(const QStringList &keys, const QString &current)
{
    const auto shown = [this](const QString &key) { return m_view->rows().mapFromSource(m_rows.find(key)); };
    QItemSelectionModel &selection = *m_view->selectionModel();
    selection.setCurrentIndex(shown(current), QItemSelectionModel::Clear);
    for (const QString &key : keys)
        selection.select(shown(key), QItemSelectionModel::Select | QItemSelectionModel::Rows);
}

} // namespace mdash::console

#include "moc_alertrulelist.cpp"
