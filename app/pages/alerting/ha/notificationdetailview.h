#pragma once

#include "models/alertingrows.h"
#include "models/writerequests.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace mdash::console {

class AlertingNotice;
class DetailPane;
class FactList;
class LaneChart;
class RowsView;

/// The details of one notification, with actions to handle a failed delivery.
class NotificationDetailView final : public QWidget
{
    Q_OBJECT

public:
    NotificationDetailView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Fetches and shows the notification. An empty key clears the view.
    void explain(const QString &idempotencyKey);
    /// The displayed notification.
    [[nodiscard]] const NotificationDetails &message() const { return m_message; }
    /// Adds the actions to the context menu of @p list.
    void addActionsIn(RowsView &list);

Q_SIGNALS:
    /// Emitted after each response, including errors.
    void responseReceived();
    /// Emitted after an action finishes.
    void resolved();
    void ruleRequested(const QString &uid);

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
    QLabel *m_messages;
    LaneChart *m_delay;
    FactList *m_steps;
    QPushButton *m_earlier;
    QAction *m_retry = nullptr, *m_dismiss = nullptr, *m_arrived = nullptr, *m_rule = nullptr;
    QString m_pendingSelection; // idempotency key
    NotificationDetails m_message;
    std::size_t m_shownAttempts = 0;
    bool m_isPosting = false;
};

} // namespace mdash::console
