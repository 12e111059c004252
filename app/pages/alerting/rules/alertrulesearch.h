#pragma once

#include "pages/alerting/rules/alertrulelist.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace mdash::console {

class ActionBar;

/// Search controls of the rule list: text, labels, state, pagination and grouping.
class AlertRuleSearch final : public QWidget
{
    Q_OBJECT

public:
    explicit AlertRuleSearch(QWidget *parent);

    /// Returns the query string for GET /api/alerting/rules, including the leading `?`.
    [[nodiscard]] QString query() const;
    [[nodiscard]] RuleGrouping grouping() const;
    /// Holds the actions on the selected rules.
    [[nodiscard]] ActionBar &actionBar() const { return *m_actions; }
    void showCounts(const RuleListPage &page);
    /// Starts a search on the first page. An empty @p state matches all states.
    void searchFor(const QString &words, const QString &state = {});

Q_SIGNALS:
    void changed();

private:
    void layOut();
    void turnTo(qint64 offset);

    QLineEdit *m_words;
    QComboBox *m_state, *m_grouping;
    QLabel *m_place;
    QToolButton *m_previous, *m_next;
    ActionBar *m_actions;
    QTimer m_typing;
    qint64 m_offset = 0;
};

} // namespace mdash::console
