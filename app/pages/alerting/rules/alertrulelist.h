#pragma once

#include "pages/alerting/rules/alertrulerows.h"

#include <QWidget>

namespace mdash::console {

class RowsView;

enum class RuleGrouping { None, Folder, State, Source };

/// The table of one page of rules, flat or in groups. A rule stays selected when it comes into another group.
class AlertRuleList final : public QWidget
{
    Q_OBJECT

public:
    explicit AlertRuleList(QWidget *parent);

    void showRules(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts, RuleGrouping grouping);
    /// Its keys are uids, but for those of groups.
    [[nodiscard]] RowsView &view() const { return *m_view; }

Q_SIGNALS:
    void selectionMoved();

private:
    void selectAgain(const QStringList &keys, const QString &current);

    KeyedModel m_rows;
    RowsView *m_view;
};

} // namespace mdash::console
