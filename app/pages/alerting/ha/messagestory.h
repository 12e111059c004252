#pragma once

#include "models/alertingrows.h"
#include "models/orders.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class AlertingNotice;
class RowsView;

/// Explains one message in sentences and as steps in time, and lets a person settle one whose fate is unknown.
class MessageStory final : public QWidget
{
    Q_OBJECT

public:
    MessageStory(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Asks anew; an empty key shows none.
    void explain(const QString &nkey);
    /// What is shown.
    [[nodiscard]] const NotificationDetails &message() const { return m_message; }

Q_SIGNALS:
    /// Also when the node refused.
    void answered();
    void settled();
    void ruleWanted(const QString &uid);

private:
    void askChanges(const NotificationDetails &message);
    void showMessage(const NotificationDetails &message, const std::vector<StateChange> &changes);
    void settle(const QString &as);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_steps;
    QLabel *m_title, *m_sentences;
    AlertingNotice *m_notice;
    QAction *m_rule, *m_arrived, *m_resend;
    QString m_wanted; // nkey
    NotificationDetails m_message;
};

} // namespace mdash::console
