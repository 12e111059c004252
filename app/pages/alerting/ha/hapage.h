#pragma once

#include "api/alertmanagerresponses.h"
#include "client/clusterstatusfeed.h"
#include "models/alertingrows.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QComboBox;
class QLabel;
class QTabWidget;

namespace mdash::console {

class AlertingNotice;
class NotificationHistoryView;
class OutageView;
class RowsView;

/// Shows whether notifications are delivered, which node evaluates and sends what, and the effect of a node failure. The page's objects are
/// idempotency keys of notifications.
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
    [[nodiscard]] QWidget *createNodes();
    void createActions();
    void confirmDismissAll();
    void refreshShards();
    void refreshTab();
    void showContactPoints(const std::vector<ListedContactPoint> &points);
    void showNodes();
    void showTotals(const Result<DeliveryStatus> &totals);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    Banner *m_summary;
    QString m_lastProblems; // stays in the summary while the status is unknown
    AlertingNotice *m_notice;
    KeyedModel m_nodes, m_owners;
    RowsView *m_nodesView, *m_ownersView;
    QLabel *m_mode;
    QAction *m_dismissAll = nullptr;
    QTabWidget *m_tabs;
    NotificationHistoryView *m_history;
    OutageView *m_outage;
    QComboBox *m_point = nullptr;
    QWidget *m_test;
    std::optional<AlertShardsResponse> m_shards; // each is empty unless its last request succeeded
    std::optional<DeliveryStatus> m_totals;
    std::vector<ListedContactPoint> m_points;
};

} // namespace mdash::console
