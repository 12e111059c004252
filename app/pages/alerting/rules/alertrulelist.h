#pragma once

#include "pages/alerting/rules/alertrulerows.h"

#include <QWidget>

namespace mdash::console {

class RowsView;

enum class RuleGrouping { None, Folder, State, Source };

/// One page of rules as a flat or grouped table. A rule stays selected when it moves to another group.
class AlertRuleList final : public QWidget
{
    Q_OBJECT

public:
    explicit AlertRuleList(QWidget *parent);

    void showRules(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts, RuleGrouping grouping);
    /// The row keys are rule uids, except for group rows.
    [[nodiscard]] RowsView &view() const { return *m_view; }

Q_SIGNALS:
    void selectionMoved();

private:
    void selectAgain(const QStringList &keys, const QString &current);

    KeyedModel m_rows;
    RowsView *m_view;
};

} // namespace mdash::console
