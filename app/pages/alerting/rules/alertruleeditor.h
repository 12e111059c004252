#pragma once

#include "api/alerting/alertrules.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QWidget>

class QLabel;
class QPlainTextEdit;

namespace mdash::console {

class AlertingNotice;

/// Edits one rule definition as JSON. A save includes the version that the edit started from, so it never overwrites a concurrent change
/// without confirmation and can be retried after a node failure.
class AlertRuleEditor final : public QWidget
{
    Q_OBJECT

public:
    AlertRuleEditor(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void open(const RuleListEntry &rule, const RuleForm &form);
    /// Returns the rule's title if its text has unsaved changes, otherwise an empty string.
    [[nodiscard]] QString unsavedRule() const;

Q_SIGNALS:
    void closed();

private:
    void save();
    void send(const std::string &rule);
    void explainConflict(const Error &conflict);
    void end(const Result<void> &result);
    void leave();

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_title;
    AlertingNotice *m_notice;
    QPlainTextEdit *m_text;
    RuleListEntry m_rule;
    int m_version = 0;
    ChangeJob m_job; // the save in progress
};

} // namespace mdash::console
