#pragma once

#include "models/alertingrows.h"
#include "models/orders.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace mdash::console {

class AlertingNotice;
class DetailPane;
class FactList;
class RowsView;

/// The details of one notification, and the actions on it if it has failed.
class MessageStory final : public QWidget
{
    Q_OBJECT

public:
    MessageStory(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Asks anew; an empty key shows none.
    void explain(const QString &nkey);
    /// What is shown.
    [[nodiscard]] const NotificationDetails &message() const { return m_message; }
    /// Puts the actions into the context menu of @p list.
    void offerActionsIn(RowsView &list);

Q_SIGNALS:
    /// Also when the node refused.
    void answered();
    /// After an action.
    void settled();
    void ruleWanted(const QString &uid);

private:
    [[nodiscard]] QAction *addWriteAction(const QString &iconName, const QString &text, const std::function<void()> &run);
    void showMessage(const NotificationDetails &message);
    void enableActions();
    void retry();
    void post(const QString &title, const QString &action, const std::string &body = {});

    ClusterClient &m_client;
    Jobs &m_jobs;
    DetailPane *m_pane;
    AlertingNotice *m_notice;
    QLabel *m_sentences;
    FactList *m_steps;
    QPushButton *m_earlier;
    QAction *m_retry = nullptr, *m_dismiss = nullptr, *m_arrived = nullptr, *m_rule = nullptr;
    QString m_wanted; // nkey
    NotificationDetails m_message;
    std::size_t m_shownAttempts = 0;
    bool m_isPosting = false;
};

} // namespace mdash::console
