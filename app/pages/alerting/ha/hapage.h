#pragma once

#include "api/alertmanageranswers.h"
#include "client/clusternews.h"
#include "models/alertingrows.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QComboBox;
class QTabWidget;

namespace mdash::console {

class MessageLedgerView;
class OutageView;

/// Who evaluates which alerts, who sent which message and why the others did not, and what would be without a node. Its objects are
/// keys of messages.
class HaPage final : public Page
{
    Q_OBJECT

public:
    HaPage(ClusterClient &client, ClusterNews &news, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void showObject(const QString &nkey) override;

private:
    [[nodiscard]] QWidget *makeTest();
    void makeActs();
    void refreshTab();
    void showContactPoints(const std::vector<ListedContactPoint> &points);
    void showNodes();
    void showSummary();

    ClusterClient &m_client;
    ClusterNews &m_news;
    Jobs &m_jobs;
    Banner *m_summary;
    KeyedModel m_nodes, m_holders;
    QTabWidget *m_tabs;
    MessageLedgerView *m_ledger;
    OutageView *m_outage;
    QComboBox *m_point = nullptr;
    QWidget *m_test;
    AlertShardsAnswer m_shards;
    NotificationList m_newest;
    std::vector<ListedContactPoint> m_points;
};

} // namespace mdash::console
