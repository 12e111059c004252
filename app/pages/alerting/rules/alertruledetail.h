#pragma once

#include "client/clusterclient.h"
#include "models/alertingrows.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "widgets/detailpane.h"

class QPlainTextEdit;
class QTabWidget;

namespace mdash::console {

class AlertRuleHistory;
class Banner;
class RowsView;
class RuleGraph;

/// Details of one rule: its instances, state history, notifications, queries, versions and YAML. Loads only the visible tab.
class AlertRuleDetail final : public QWidget
{
    Q_OBJECT

public:
    AlertRuleDetail(ClusterClient &client, QWidget *parent);

    /// Shows @p rule and reloads its data. An empty uid clears the view.
    void showRule(const RuleListEntry &rule, const AlertRuleFacts &facts);
    /// Returns matchers for the rule and for the labels of the selected instance, if there is one.
    [[nodiscard]] std::vector<ListedMatcher> matchers() const;
    /// Returns the labels of the selected instance, or the rule's labels if none is selected.
    [[nodiscard]] AlertLabels labels() const;

Q_SIGNALS:
    void messageRequested(const QString &idempotencyKey);

private:
    enum Tab { Instances, History, Reasons, Query, Versions, Yaml };

    /// Returns null unless one instance is selected and its tab is visible.
    [[nodiscard]] const ListedInstance *instance() const;
    void load();
    void loadYaml();
    void showInstances(const ListedRuleStates &states);
    /// Passes the response to the callback, unless a different rule is shown by then.
    template<class Type>
    void fetch(const QString &path, std::function<void(const Type &)> take);
    void showNote(const QString &failure);

    ClusterClient &m_client;
    RuleListEntry m_rule;
    SuppressedAlerts m_suppressed;
    QHash<QString, QString> m_sourceNames;
    std::vector<ListedInstance> m_listed;
    KeyedModel m_instances, m_reasons, m_queries;
    DetailPane *m_pane;
    Banner *m_note, *m_cut;
    QTabWidget *m_tabs;
    RowsView *m_instancesView;
    AlertRuleHistory *m_history;
    QPlainTextEdit *m_versions, *m_yaml;
    RuleGraph *m_graph;
};

} // namespace mdash::console
