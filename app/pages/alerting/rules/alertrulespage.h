#pragma once

#include "models/writerequests.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "widgets/page.h"

namespace mdash::console {

class AlertingNotice;
class AlertRuleDetail;
class AlertRuleEditor;
class AlertRuleList;
class AlertRuleSearch;
class NewRuleForm;
class SilenceForm;

/// A paginated list of alert rules with their actions. The page's objects are rule uids.
class AlertRulesPage final : public Page
{
    Q_OBJECT

public:
    AlertRulesPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void showObject(const QString &uid) override;
    void showFiltered(const QString &state) override;
    [[nodiscard]] QStringList unsavedChanges() const override;

private:
    void createActions();
    void fetchFacts();
    void fetchOwners();
    void fetchSourceNames();
    void showRules();
    void showSelected();
    void findRequested();
    void enableActions();
    [[nodiscard]] std::vector<RuleListEntry> selected() const;
    void setPaused(bool isPaused);
    void edit();
    void confirmDelete();
    void remove(const std::vector<RuleListEntry> &rules);
    /// Sends the requests as a job and shows any failure inline.
    void submit(const QString &title, std::vector<WriteRequest> requests, const std::function<void(const BatchResults &)> &then = {});

    ClusterClient &m_client;
    Jobs &m_jobs;
    AlertRuleSearch *m_search;
    AlertingNotice *m_notice;
    Banner *m_incomplete;
    SilenceForm *m_silence;
    NewRuleForm *m_newRule;
    AlertRuleList *m_list;
    AlertRuleDetail *m_detail;
    AlertRuleEditor *m_editor;
    QAction *m_pause = nullptr, *m_resume = nullptr, *m_edit = nullptr, *m_browse = nullptr, *m_delete = nullptr, *m_makeSilence = nullptr,
            *m_dashboard = nullptr, *m_copyLabels = nullptr;
    std::vector<RuleListEntry> m_rules;
    AlertRuleFacts m_facts;
    QString m_pendingSelection; // uid to select once it is listed
    bool m_wasSearched = false; // the search was already set to find m_pendingSelection
};

} // namespace mdash::console
