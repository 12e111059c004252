#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "client/clusterstatusfeed.h"
#include "models/alertingrows.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QComboBox;
class QTabWidget;

namespace mdash::console {

class AlertingNotice;
class NotificationHistoryView;
class RowsView;

/// Shows whether notifications are delivered, and which node stores the states of each rule group. The page's objects are idempotency keys
/// of notifications.
class HaPage final : public Page
{
    Q_OBJECT

public:
    HaPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void markStale() override;
    void showObject(const QString &idempotencyKey) override;
    void showFiltered(const QString &filter) override;

private:
    [[nodiscard]] QWidget *createTest();
    void createActions();
    void confirmDismissAll();
    void refreshTab();
    void showContactPoints(const std::vector<ListedContactPoint> &points);
    void showTotals(const Result<DeliveryStatus> &totals);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    Banner *m_summary;
    QString m_lastProblems; // stays in the summary while the status is unknown
    AlertingNotice *m_notice;
    KeyedModel m_owners;
    RowsView *m_ownersView;
    QAction *m_dismissAll = nullptr;
    QTabWidget *m_tabs;
    NotificationHistoryView *m_history;
    QComboBox *m_point = nullptr;
    QWidget *m_test;
    std::optional<DeliveryStatus> m_totals; // empty unless its last request succeeded
    std::vector<ListedContactPoint> m_points;
};

} // namespace mdash::console
